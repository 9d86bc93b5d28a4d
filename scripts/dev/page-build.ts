/** Keeps a readable build of the page current while its sources change. */
import { mkdirSync, watch, writeFileSync } from "node:fs";
import path from "node:path";
import { context, formatMessages, type Plugin } from "esbuild";
import { clientBuildOptions, describeBuild, writeClientManifest } from "../../src/servers/page/client-build.ts";
import { copyPdfAssets } from "../../src/servers/page/pdf-assets.ts";
import { LAYERS } from "../sources.ts";

/** Lists the current script and styles. Open pages poll it. */
const VERSION_FILE = "version.txt";
const POLL_MS = 300;
/** An editor saves a file in several steps. */
const SAVE_MS = 30;

/** A server learns of a build when it is asked for one of its files, so the page fetches them before it reloads. */
const RELOADER = `globalThis.dikastReloader ??= (async () => {
  const get = (name) => fetch(new URL(name, import.meta.url), { cache: "no-store" });
  for (let first; ; await new Promise((resolve) => setTimeout(resolve, ${POLL_MS}))) {
    const response = await get("${VERSION_FILE}").catch(() => undefined);
    if (!response?.ok) continue;
    const version = await response.text();
    if (version === (first ??= version)) continue;
    await Promise.all(version.split(" ").map(get));
    return location.reload();
  }
})();`;

export interface Watching {
  /** Resolves after the first build without errors. */
  readonly firstBuild: Promise<void>;
  readonly stop: () => Promise<void>;
}

/** A build that fails prints its errors, and the last good one stays. */
export async function watchPage(root: string, directory: string): Promise<Watching> {
  mkdirSync(directory, { recursive: true });
  const pdfFiles = copyPdfAssets(root, directory);
  const firstBuild = Promise.withResolvers<void>();

  const publish: Plugin = {
    name: "publish",
    setup(bundler): void {
      let startedMs = 0;
      bundler.onStart(() => void (startedMs = performance.now()));
      bundler.onEnd(async ({ errors, metafile }) => {
        if (errors.length > 0 || metafile === undefined)
          return console.error((await formatMessages(errors, { kind: "error" })).join(""));

        const built = describeBuild(root, directory, metafile, "node");
        await writeClientManifest(directory, { ...built, files: [...built.files, ...pdfFiles, VERSION_FILE] });
        writeFileSync(path.join(directory, VERSION_FILE), [built.script, ...built.styles].join(" "));
        console.log(`The page was built in ${Math.round(performance.now() - startedMs)} ms.`);
        firstBuild.resolve();
      });
    },
  };

  const options = clientBuildOptions(root, directory, "node");
  const build = await context({
    ...options,
    minify: false,
    sourcemap: "linked",
    banner: { js: RELOADER },
    plugins: [...options.plugins, publish],
  });
  // esbuild's own watcher polls, and can take two seconds to notice a change.
  let building: Promise<unknown> = Promise.resolve();
  let timer: NodeJS.Timeout | undefined;
  const rebuild = (): void => {
    clearTimeout(timer);
    // The plugin reports a failure. A build that is under way may have read the file already, so another follows it.
    timer = setTimeout(() => {
      building = building.then(async () => await Promise.allSettled([build.rebuild()]));
    }, SAVE_MS);
  };
  const watchers = LAYERS.map((folder) => watch(path.join(root, folder), { recursive: true }, rebuild));
  rebuild();

  const stop = async (): Promise<void> => {
    for (const watcher of watchers) watcher.close();
    clearTimeout(timer);
    await build.dispose();
  };
  return { firstBuild: firstBuild.promise, stop };
}
