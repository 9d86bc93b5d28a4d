import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { stdinOf } from "../../../../bench/support/interpreter-bench.ts";
import { COST_PER_VIRTUAL_MS } from "../../../../sandbox/wasm/meter/index.ts";
import { thinned } from "../../../support/forms.ts";
import { InterpreterWorker } from "../interpreter/harness.ts";

const CORPUS = join(import.meta.dirname, "../../../../bench/corpus/python");
/** Native CPU time in ms on the reference machine: `node bench/python.ts --record`. */
const REFERENCE = JSON.parse(readFileSync(join(CORPUS, "reference.json"), "utf8")) as {
  readonly times: Readonly<Record<string, number>>;
};
/** That machine is twice as fast as the one that virtual time stands for. */
const SCALE = 2;

const python = new InterpreterWorker();
after(() => python.close());

const programs = readdirSync(CORPUS).filter((name) => name.endsWith(".py"));

test("python: the corpus: at least forty programs, each with a time of the reference machine", () => {
  assert.ok(programs.length >= 40);
  assert.deepEqual(Object.keys(REFERENCE.times).sort(), programs.sort());
});

for (const name of thinned(programs, 15)) {
  test(`python: virtual time of ${name}, interpreted: from a third to 1.25 times CPython's`, async () => {
    const source = readFileSync(join(CORPUS, name), "utf8");
    const ran = await python.run({
      source,
      stdin: stdinOf(name),
      limits: { memoryBytesMax: 2 ** 30 },
      compiling: "never",
    });
    assert.deepEqual(ran.status, { type: "exited", code: 0 }, ran.stderr);
    const ratio = ran.cost / COST_PER_VIRTUAL_MS / (SCALE * (REFERENCE.times[name] ?? Number.NaN));
    assert.ok(ratio > 1 / 3 && ratio <= 1.25, `${ratio.toFixed(2)} times as long`);
  });
}
