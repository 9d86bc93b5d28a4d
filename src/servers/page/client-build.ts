import { existsSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { BuildOptions, Metafile, Plugin } from "esbuild";
import { browserHost, loadBundler } from "../../../sandbox/browser/bundling/index.ts";
import { cachedBuild } from "../../../system/files/build-cache/index.ts";
import { move } from "../../../system/files/index.ts";
import { copyPdfAssets } from "./pdf-assets.ts";
import { groupedChunks, staticImports, useScriptLoader } from "./client-chunks.ts";

export interface ClientFiles {
  readonly directory: string;
  /** All names are relative to `directory`. */
  readonly script: string;
  /** The static imports of `script`, for preloading. */
  readonly imports: readonly string[];
  readonly styles: readonly string[];
  /** The extra chunks of each view, by the name of its source file: `board`. */
  readonly views?: Readonly<Record<string, readonly string[]>>;
  /** Every file that may be served. */
  readonly files: readonly string[];
  /** Only for a static website: the files that a visitor's browser keeps from the first visit on. */
  readonly offline?: readonly string[];
}

/** A static website is the same page with another entry. A separate build keeps it out of a node's page. */
export type ClientKind = "node" | "site";

const ENTRIES = { node: "web/main.tsx", site: "web/site/main.ts" } as const;
/** Visitors never see these parts of the page, or need them only sometimes. */
const NOT_OFFLINE = /^web\/(?:organizer\/|views\/(?:guest|first-page|network)|problem\/pdf|texts\/)/;

/** Nothing uses these modules in a node's page, but esbuild would still give them an empty chunk. */
const WITHOUT_SITE: Plugin = {
  name: "without-site",
  setup: (bundler) =>
    bundler.onResolve({ filter: /^\.\.?\/site\// }, ({ path: file }) => ({
      path: file,
      external: true,
      sideEffects: false,
    })),
};

const MANIFEST = "client.json";
/** These decide how the page is built, so esbuild does not list them. */
const RECIPE = [
  "web/tsconfig.json",
  "sandbox/browser/bundling/index.ts",
  "src/servers/page/client-build.ts",
  "src/servers/page/client-chunks.ts",
  "src/servers/page/pdf-assets.ts",
];
const LOADERS = { ".svg": "file", ".png": "file", ".woff2": "file", ".ico": "file", ".webmanifest": "file" } as const;

/** Builds the page in `ROOT/web` into `directory`, and returns its inputs. @throws esbuild's failure */
export async function buildClient(root: string, directory: string, kind: ClientKind = "node"): Promise<string[]> {
  // The published package does not have esbuild, and never gets here.
  const { build } = await loadBundler();
  const options = clientBuildOptions(root, directory, kind);
  // A website's service worker fetches and keeps its files.
  if (kind === "node") {
    const trial = await build({ ...options, write: false, minify: false });
    options.plugins.push(groupedChunks(root, trial.metafile));
  }
  const { metafile } = await build(options);
  if (kind === "node") useScriptLoader(root, metafile);
  const built = describeBuild(root, directory, metafile, kind);
  const files = [...built.files, ...copyPdfAssets(root, directory)];

  // A service worker keeps its name, and cannot be a module in every browser.
  const worker =
    kind === "site" &&
    (await build({
      absWorkingDir: root,
      entryPoints: ["web/site/service-worker.ts"],
      outdir: directory,
      bundle: true,
      minify: true,
      metafile: true,
      logLevel: "silent",
    }));
  await writeClientManifest(directory, { ...built, files });
  return [...Object.keys({ ...metafile.inputs, ...(worker && worker.metafile.inputs) }), ...RECIPE];
}

type ClientBuildOptions = BuildOptions & { metafile: true; plugins: Plugin[] };
type ClientManifest = Omit<ClientFiles, "directory">;

export function clientBuildOptions(root: string, directory: string, kind: ClientKind): ClientBuildOptions {
  return {
    absWorkingDir: root,
    entryPoints: [ENTRIES[kind]],
    define: { "import.meta.site": String(kind === "site") },
    outdir: directory,
    entryNames: "[name]-[hash]",
    chunkNames: "[name]-[hash]",
    assetNames: "[name]-[hash]",
    bundle: true,
    splitting: true,
    minify: true,
    format: "esm",
    platform: "browser",
    target: ["es2022", "safari16.4", "chrome111", "firefox121"],
    jsx: "automatic",
    jsxImportSource: "preact",
    loader: LOADERS,
    plugins: [browserHost(), ...(kind === "node" ? [WITHOUT_SITE] : [])],
    legalComments: "none",
    metafile: true,
    logLevel: "silent",
  };
}

/** The roles of the files that esbuild has written. */
export function describeBuild(root: string, directory: string, metafile: Metafile, kind: ClientKind): ClientManifest {
  const files = Object.keys(metafile.outputs).map((file) => path.relative(directory, path.resolve(root, file)));
  const [entry] = Object.entries(metafile.outputs).filter(([, { entryPoint }]) => entryPoint === ENTRIES[kind]);
  const name = (file: string): string => path.relative(directory, path.resolve(root, file));
  const script = name(entry?.[0] ?? "");
  const imports = [...staticImports(metafile.outputs, entry?.[0] ?? "")].map(name);
  const styles = entry?.[1].cssBundle === undefined ? [] : [name(entry[1].cssBundle)];
  const views = Object.fromEntries(
    Object.entries(metafile.outputs).flatMap(([file, { entryPoint = "" }]) => {
      const [, view] = /^web\/views\/([\w-]+)\.tsx$/.exec(entryPoint) ?? [];
      if (view === undefined) return [];
      const wanted = [file, ...staticImports(metafile.outputs, file)].map(name);
      return [[view, wanted.filter((each) => each !== script && !imports.includes(each))]];
    }),
  );
  const offline =
    kind === "site" ? [...styles, ...[...offlineFiles(metafile.outputs, entry?.[0] ?? "")].map(name)] : undefined;
  return { script, imports, styles, views, files, ...(offline && { offline }) };
}

export async function writeClientManifest(directory: string, manifest: ClientManifest): Promise<void> {
  // `npm run dev` writes it while servers read it.
  const file = path.join(directory, MANIFEST);
  writeFileSync(`${file}.partial`, JSON.stringify(manifest));
  await move(`${file}.partial`, file);
}

function offlineFiles(outputs: Metafile["outputs"], file: string, known = new Set<string>()): ReadonlySet<string> {
  const output = outputs[file];
  if (output === undefined || known.has(file) || NOT_OFFLINE.test(output.entryPoint ?? "")) return known;
  known.add(file);
  for (const { path: imported } of output.imports) offlineFiles(outputs, imported, known);
  return known;
}

/** Builds the page of the checkout or package at `root`. @throws when the sources cannot be built. */
export class Client {
  readonly #root: string;
  readonly #kind: ClientKind;
  readonly #isCheckout: boolean;
  /** Requests that arrive during a build share it. */
  #building: Promise<string> | undefined;

  constructor(root: string, kind: ClientKind = "node") {
    this.#kind = kind;
    this.#root = root;
    this.#isCheckout = existsSync(path.join(root, "web", "main.tsx"));
  }

  /** Builds again if a source has changed. */
  async files(): Promise<ClientFiles> {
    const [root, isSite] = [this.#root, this.#kind === "site"];
    if (!this.#isCheckout) return readClient(path.join(root, "web", isSite ? "static" : ""));
    // `npm run dev` keeps a build of its own current.
    const watched = isSite ? undefined : process.env["DIKAST_DEV_PAGE"];
    if (watched !== undefined) return readClient(watched);
    this.#building ??= cachedBuild(root, isSite ? "site" : "page", (into) => buildClient(root, into, this.#kind));
    return readClient(await this.#building.finally(() => (this.#building = undefined)));
  }
}

function readClient(directory: string): ClientFiles {
  const text = readFileSync(path.join(directory, MANIFEST), "utf8");
  return { directory, ...(JSON.parse(text) as ClientManifest) };
}
