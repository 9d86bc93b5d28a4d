import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { builtinModules } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { after, test } from "node:test";
import { runInNewContext } from "node:vm";
import { COST_PER_VIRTUAL_MS } from "../../../../sandbox/wasm/meter/index.ts";
import { InterpreterWorker } from "../interpreter/harness.ts";
import { PRELUDE, PROGRAMS } from "./node-programs.ts";

const worker = new InterpreterWorker();
const folder = realpathSync(mkdtempSync(path.join(tmpdir(), "dikast-node-")));
after(() => worker.close());
after(() => rmSync(folder, { recursive: true }));

const INPUT = "1 2\n20\n300";
const MODULES = builtinModules.filter((name) => !name.startsWith("_"));
const MEMBERS = runInNewContext(`
  const names = (object) => Object.getOwnPropertyNames(object ?? {});
  names(globalThis).filter((name) => !/Intl|Atomics|WebAssembly|console|globalThis/.test(name)).flatMap((name) => [
    [name],
    ...names(globalThis[name]).map((key) => [name, key]),
    ...names(globalThis[name]?.prototype).map((key) => [name, "prototype", key]),
  ])`);
const isReference = process.versions.node.startsWith("24.") && process.arch === "x64";
const skip = !isReference && "the sandbox follows Node 24 on x86-64";

for (const [name, program] of Object.entries(PROGRAMS)) {
  test(`javascript: as in Node: ${name}`, { skip }, async () => {
    const source = PRELUDE + program.replace(/MEMBERS|MODULES/g, (list) => JSON.stringify({ MEMBERS, MODULES }[list]));
    const file = path.join(folder, "main.js");
    writeFileSync(file, source);
    const options = { input: INPUT, env: { TZ: "UTC", LANG: "en_US" }, stdio: "pipe", maxBuffer: 2 ** 24 };
    const expected = String(execFileSync(process.execPath, ["--stack-size=6000", file], options)).split("\n");
    const ran = await worker.run({ name: "main.js", source, stdin: INPUT });
    assert.deepEqual([ran.status, ran.stderr], [{ type: "exited", code: 0 }, ""]);
    const lines = ran.stdout.split("\n");
    const different = lines.flatMap((line, i) => (line === expected[i] ? [] : [`here: ${line}\nNode: ${expected[i]}`]));
    assert.ok(different.length === 0, `${different.length} lines differ:\n${different.slice(0, 8).join("\n")}`);
    assert.equal(lines.length, expected.length);
  });
}

const AS_WITH_TSC = {
  "export beside require.main": "export const n: number = 42; if (require.main === module) console.log(n);",
  "an imported file is not the main one": "import { n, Pair } from './lib.js'; const p: Pair = [n]; console.log(p[0]);",
  "an unused package": "import * as std from 'tstl'; import { ReadLine } from 'readline'; console.log(42);",
  "a type from a built-in module": "import { ReadLine } from 'readline'; let r: ReadLine; console.log(42);",
  "import with require": "import fs = require('fs'); fs.writeSync(1, '42\\n');",
  "a cast in angle brackets": "const enum E { A = 42 } console.log(<number>E.A); export {};",
  "a fork of a module":
    "export {}; if (!process.send) require('child_process').fork(__filename, { execArgv: [] }); else if (!module.parent) console.log(42);",
};
for (const [name, source] of Object.entries(AS_WITH_TSC)) {
  test(`typescript: as with tsc: ${name}`, async () => {
    const library = "export type Pair = number[]; export const n = 42; if (require.main === module) console.log(0);";
    const ran = await worker.run({ name: "main.ts", source, more: { "lib.ts": library } });
    assert.deepEqual([ran.stdout, ran.stderr], ["42\n", ""]);
  });
}

test("javascript: a difference that remains is reported once, and a missing function is named", async () => {
  const source =
    "for (const n of [1, 2]) n.toLocaleString('de'); 'ア'.localeCompare('あ'); require('zlib').gzipSync('')";
  const { stderr } = await worker.run({ name: "main.js", source });
  assert.match(stderr, /^warning: .*"de".*\nwarning: localeCompare .*\nUncaught Error: zlib.gzipSync is not available/);
});

const VIRTUAL_MS_MAX = {
  "ten million steps of a knapsack": [
    1300,
    "const d = new Array(1e5).fill(0); for (let i = 1; i <= 100; i++) for (let j = 99999; j >= i; j--) d[j] = Math.max(d[j], d[j - i] + i);",
  ],
  "a long queue": [200, "const q = []; for (let i = 0; i < 2e5; i++) q.unshift(i); while (q.length) q.shift();"],
  "a line of 4 MB by readline": [
    400,
    "require('readline').createInterface(process.stdin).on('line', () => {})",
    "1".repeat(4e6),
  ],
  "a set of integers": [200, "const s = new Set(); for (let i = 0; i < 1e5; i++) s.add(i).add(i * 2 ** 32);"],
  "a BigInt of 100,000 digits": [400, "String(BigInt('9'.repeat(1e5)))"],
};
for (const [name, [limitMs, source, stdin]] of Object.entries(VIRTUAL_MS_MAX)) {
  test(`javascript: ${name}: takes under ${limitMs} virtual ms`, async () => {
    const ran = await worker.run({
      name: "main.js",
      source,
      stdin,
      limits: { costMax: limitMs * COST_PER_VIRTUAL_MS },
    });
    assert.deepEqual(ran.status, { type: "exited", code: 0 });
  });
}
