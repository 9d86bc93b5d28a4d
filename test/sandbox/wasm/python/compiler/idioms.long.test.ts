import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { COST_PER_VIRTUAL_MS } from "../../../../../sandbox/wasm/meter/index.ts";
import { InterpreterWorker } from "../../interpreter/harness.ts";

const python = new InterpreterWorker();
after(() => python.close());

/** PyPy 7.3's output, and its processor time in milliseconds. Virtual time is the same on every machine. */
const PYPY = {
  array_table: ["143269701", 80],
  maxsize: ["623337", 260],
  mersenne: ["144028028466963405", 140],
  mersenne_halves: ["1826042289487981548", 58],
  operators: ["429550859", 76],
  operators_in_place: ["981850800 -162603985214", 83],
  tuples: ["2413308", 95],
  xorshift: ["7290476056423008982", 150],
};

for (const [name, [output, ms]] of Object.entries(PYPY)) {
  test(`python compiler: ${name} takes at most three times PyPy's time`, async () => {
    const source = readFileSync(
      new URL(`../../../../../bench/corpus/python-idioms/${name}.py`, import.meta.url),
      "utf8",
    );
    const { status, stdout } = await python.run({ source, limits: { costMax: 3 * ms * COST_PER_VIRTUAL_MS } });
    assert.deepEqual([status, stdout], [{ type: "exited", code: 0 }, `${output}\n`]);
  });
}
