/**
 * Everything that people wait for, each figure as a ratio to something that is measured in the same run.
 *
 *   node bench/waiting.ts [--rows start,run,…|all] [--node BINARY]… [--package DIRECTORY]
 *
 * Each `--node` is a Node that starts the command; the default is the one that runs this script. `--package` also
 * measures a built or installed package. bench/first-run.ts measures a fresh clone.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { parseArgs } from "node:util";
import { runRows, startRows } from "./waiting/commands.ts";
import type { Setup, Subject } from "./waiting/setup.ts";

const { values } = parseArgs({
  options: {
    rows: { type: "string", default: "start,run" },
    node: { type: "string", multiple: true, default: [process.execPath] },
    package: { type: "string" },
    rounds: { type: "string", default: "9" },
  },
});

const ROWS: Readonly<Record<string, (setup: Setup) => Promise<void>>> = {
  start: startRows,
  run: runRows,
};

const chosen = values.rows === "all" ? Object.keys(ROWS) : values.rows.split(",");
if (!chosen.every((name) => name in ROWS)) throw new RangeError(`--rows takes all, or ${Object.keys(ROWS).join()}`);

const launchers = [
  ["checkout", path.resolve(import.meta.dirname, "../bin/dikast")],
  ...(values.package === undefined ? [] : [["package", path.resolve(values.package, "bin/launch/start.cjs")]]),
];
const subjects = launchers.flatMap(([kind, launcher = ""]) =>
  values.node.map((node) => {
    const label = `${kind}, Node ${execFileSync(node, ["--version"], { encoding: "utf8" }).trim()}`;
    return { label, node, launcher, cacheHome: undefined };
  }),
);
const here = subjects[0] as Subject;

const directory = mkdtempSync(path.join(tmpdir(), "dikast-waiting-"));
try {
  for (const name of chosen) {
    console.log(`\n== ${name}`);
    await ROWS[name]?.({ directory, here, subjects, rounds: Number(values.rounds) });
  }
} finally {
  rmSync(directory, { recursive: true, force: true });
}
