/**
 * The page's client: built by esbuild from `web/`, with an editor and others in pieces of their own that are loaded when they are needed.
 * The published package holds it built (`npm run build`); a checkout builds it at the first use, and anew when a source has changed.
 */
import { createHash } from "node:crypto";
import { existsSync, globSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import type { Metafile } from "esbuild";
import { replaceFileSync } from "../../files/index.ts";

export interface ClientFiles {
  readonly directory: string;
  /** By name below `directory`. */
  readonly script: string;
  /** What `script` imports at once: the browser need not read it first to know. */
  readonly imports: readonly string[];
  readonly styles: readonly string[];
  /** What each view loads beside them, by the name of its source: `board`. */
  readonly views?: Readonly<Record<string, readonly string[]>>;
  /** Everything that may be asked for. */
  readonly files: readonly string[];
}

const MANIFEST = "client.json";
/** What the client is made of. */
const SOURCES = [
  "web/**/*",
  "src/{model,contest,ledger}/**/*.ts",
  "src/api/operations/**/*.ts",
  "src/servers/page/client-build.ts",
  "package-lock.json",
];
const LOADERS = { ".svg": "file", ".png": "file", ".woff2": "file", ".ico": "file", ".webmanifest": "file" } as const;

/** Builds `ROOT/web/main.tsx` into `directory`. @throws esbuild's failure, which names file and line. */
export async function buildClient(root: string, directory: string): Promise<void> {
  // Absent in the published package, which never comes here.
  const { build } = await import("esbuild");
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: ["web/main.tsx"],
    outdir: directory,
    entryNames: "[name]-[hash]",
    chunkNames: "[name]-[hash]",
    assetNames: "[name]-[hash]",
    publicPath: "/assets",
    bundle: true,
    splitting: true,
    minify: true,
    format: "esm",
    platform: "browser",
    target: ["es2022", "safari16.4"],
    jsx: "automatic",
    jsxImportSource: "preact",
    loader: LOADERS,
    legalComments: "none",
    metafile: true,
    logLevel: "silent",
  });
  const files = Object.keys(metafile.outputs).map((file) => path.relative(directory, path.resolve(root, file)));
  const [entry] = Object.entries(metafile.outputs).filter(([, { entryPoint }]) => entryPoint === "web/main.tsx");
  const name = (file: string): string => path.relative(directory, path.resolve(root, file));
  const script = name(entry?.[0] ?? "");
  const imports = [...importsOf(metafile.outputs, entry?.[0] ?? "")].map(name);
  const styles = entry?.[1].cssBundle === undefined ? [] : [name(entry[1].cssBundle)];
  const views = Object.fromEntries(
    Object.entries(metafile.outputs).flatMap(([file, { entryPoint = "" }]) => {
      const [, view] = /^web\/views\/([\w-]+)\.tsx$/.exec(entryPoint) ?? [];
      if (view === undefined) return [];
      const wanted = [file, ...importsOf(metafile.outputs, file)].map(name);
      return [[view, wanted.filter((each) => each !== script && !imports.includes(each))]];
    }),
  );
  writeFileSync(path.join(directory, MANIFEST), JSON.stringify({ script, imports, styles, views, files }));
}

/** All that a file imports when it is loaded, and what these import. */
function importsOf(outputs: Metafile["outputs"], file: string, known = new Set<string>()): ReadonlySet<string> {
  for (const { path: imported, kind } of outputs[file]?.imports ?? []) {
    if (kind !== "import-statement" || known.has(imported)) continue;
    known.add(imported);
    importsOf(outputs, imported, known);
  }
  return known;
}

/** Builds the page of the checkout or package at `root`. @throws when the sources cannot be built. */
export class Client {
  readonly #root: string;
  readonly #isCheckout: boolean;
  #built: { readonly stamp: string; readonly files: Promise<ClientFiles> } | undefined;

  constructor(root: string) {
    this.#root = root;
    this.#isCheckout = existsSync(path.join(root, "web", "main.tsx"));
  }

  /** As the sources are now. */
  async files(): Promise<ClientFiles> {
    const stamp = this.#isCheckout ? stampOf(this.#root) : "built";
    if (this.#built?.stamp !== stamp) {
      const files = this.#isCheckout ? buildInto(this.#root, stamp) : readClient(path.join(this.#root, "web"));
      this.#built = { stamp, files };
      // Tried again at the next request.
      files.catch(() => (this.#built = undefined));
    }
    return await this.#built.files;
  }
}

const KEPT = 3;

async function buildInto(root: string, stamp: string): Promise<ClientFiles> {
  const folder = path.join(root, ".tools", "page");
  const directory = path.join(folder, stamp);
  if (!existsSync(path.join(directory, MANIFEST))) {
    const made = `${directory}.${process.pid}`;
    try {
      await buildClient(root, made);
      replaceFileSync(made, directory);
    } catch (error) {
      rmSync(made, { recursive: true, force: true });
      // Another process was faster.
      if (!existsSync(path.join(directory, MANIFEST))) throw error;
    }
    removeOld(folder);
  }
  return await readClient(directory);
}

async function readClient(directory: string): Promise<ClientFiles> {
  const text = readFileSync(path.join(directory, MANIFEST), "utf8");
  return { directory, ...(JSON.parse(text) as Omit<ClientFiles, "directory">) };
}

/** A page that is open may still load pieces of an earlier one. */
function removeOld(folder: string): void {
  const aged = readdirSync(folder).map((name) => ({ name, madeMs: statSync(path.join(folder, name)).mtimeMs }));
  aged.sort((one, other) => other.madeMs - one.madeMs);
  for (const { name } of aged.slice(KEPT)) rmSync(path.join(folder, name), { recursive: true, force: true });
}

function stampOf(root: string): string {
  const hash = createHash("sha256");
  for (const file of globSync(SOURCES, { cwd: root }).sort()) {
    const { mtimeMs, size } = statSync(path.join(root, file));
    hash.update(`${file}\0${mtimeMs}\0${size}\n`);
  }
  return hash.digest("hex").slice(0, 16);
}
