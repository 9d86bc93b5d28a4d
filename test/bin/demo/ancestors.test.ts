/** However `npm start` is ended, its demo ends: the chain of processes from npm down to it. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { chainToNpm, factsOf, type ProcessFacts } from "../../../bin/demo/ancestors.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";

test("ancestors: the chain goes up to npm, and is empty where npm is not in it", () => {
  const processes = new Map<number, ProcessFacts>([
    [40, { parent: 30, started: "4", command: "node bin/main.ts demo" }],
    [30, { parent: 20, started: "3", command: "node bin/dikast demo" }],
    [20, { parent: 10, started: "2", command: "npm start" }],
    [10, { parent: 1, started: "1", command: "-bash" }],
    [31, { parent: 10, started: "5", command: "node /home/ann/npm-tools/dikast demo" }],
  ]);
  const look = (pid: number): ProcessFacts | undefined => processes.get(pid);
  assert.deepEqual([...chainToNpm(40, look).keys()], [30, 20]);
  assert.equal(chainToNpm(31, look).size, 0);
  assert.equal(chainToNpm(99, look).size, 0);
});

function start(file: string): string {
  return `import { spawn } from "node:child_process"; spawn(process.execPath, [${JSON.stringify(file)}], { stdio: "inherit" });`;
}

for (const killed of ["npm", "between"] as const) {
  test(`ancestors: SIGKILL of ${killed}: the last process ends on its own`, {
    skip: process.platform === "win32" && "kills by signal",
  }, async (t) => {
    const directory = await temporaryDirectory(t);
    const module = import.meta.resolve("../../../bin/demo/ancestors.ts");
    const script = async (name: string, text: string): Promise<string> => {
      const file = path.join(directory, name);
      await writeFile(file, text);
      return file;
    };
    const last = await script(
      "last.mjs",
      `import { watchNpm } from ${JSON.stringify(module)};
watchNpm(() => process.exit());
setInterval(() => {}, 1000);
console.log(JSON.stringify({ last: process.pid, between: process.ppid }));`,
    );
    const between = await script("between.mjs", start(last));
    const npm = await script(
      "npm-cli.js",
      `require("node:child_process").spawn(process.execPath, [${JSON.stringify(between)}], { stdio: "inherit" });`,
    );
    const child = spawn(process.execPath, [npm], {
      stdio: ["ignore", "pipe", "inherit"],
      env: { ...process.env, npm_lifecycle_event: "start" },
    });
    t.after(() => child.kill("SIGKILL"));
    for await (const line of createInterface({ input: child.stdout })) {
      const pids = JSON.parse(line) as { readonly last: number; readonly between: number };
      t.after(() => {
        for (const pid of [pids.last, pids.between]) if (factsOf(pid) !== undefined) process.kill(pid, "SIGKILL");
      });
      process.kill(killed === "npm" ? (child.pid ?? 0) : pids.between, "SIGKILL");
      await eventually("the last process has ended", () => factsOf(pids.last) === undefined, 20_000);
      break;
    }
  });
}
