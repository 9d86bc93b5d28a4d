/** `npm test -- --watch`. Node's own watch mode does not see the modules that the test processes load. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { readdirSync, watch } from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { ROOT } from "./costs.ts";
import { print } from "./progress.ts";

const GENERATED = /^(\.|node_modules$|dist(-|$)|results$)/;
const SOURCE = /\.(tsx?|[cm]?js|json|css|md|ya?ml)$/;
/** An editor or a formatter writes several times for one save. */
const SETTLE_MS = 150;
const STARTED_IN = process.cwd();

/** Runs until it is interrupted. A change stops a run that is still under way. */
export async function watchTests(runner: string, args: readonly string[]): Promise<never> {
  process.on("disconnect", () => process.exit(130));
  const forOneRun = args.filter((arg) => arg !== "--watch");
  for (;;) {
    const change = nextChange();
    const run = fork(runner, forOneRun, { cwd: STARTED_IN });
    const ended = once(run, "exit");
    run.on("exit", () => {
      if (!run.killed) print("Waiting for a change. Press Ctrl-C to stop.");
    });
    const file = await change;
    run.kill();
    await Promise.all([ended, setTimeout(SETTLE_MS)]);
    print(`\n${file} has changed.`);
  }
}

/** It watches folders, because many editors save by replacing the file. */
async function nextChange(): Promise<string> {
  const { promise, resolve } = Promise.withResolvers<string>();
  const watchers = foldersIn(ROOT).map((folder) =>
    watch(folder, (_, name) => {
      if (name !== null && SOURCE.test(name)) resolve(path.relative(ROOT, path.join(folder, name)));
    }).on("error", () => resolve(path.relative(ROOT, folder))),
  );
  const file = await promise;
  for (const watcher of watchers) watcher.close();
  return file;
}

function foldersIn(folder: string): string[] {
  const children = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .filter(({ name }) => (folder === ROOT ? !GENERATED.test(name) : name !== "node_modules"));
  return [folder, ...children.flatMap(({ name }) => foldersIn(path.join(folder, name)))];
}
