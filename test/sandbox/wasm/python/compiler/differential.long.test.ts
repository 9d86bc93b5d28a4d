import assert from "node:assert/strict";
import { after, test } from "node:test";
import { InterpreterWorker } from "../../interpreter/harness.ts";
import { generateProgram } from "./generator.ts";

const python = new InterpreterWorker();
after(() => python.close());

/** `DIKAST_PYTHON_SEEDS=2000` looks further. */
const SEEDS = Number(process.env["DIKAST_PYTHON_SEEDS"] ?? 40);

for (let seed = 0; seed < SEEDS; seed++) {
  test(`python compiler: generated program ${seed} behaves as in the interpreter`, async () => {
    const source = generateProgram(seed);
    const expected = await python.run({ source, compiling: "never" });
    const { status, stdout, stderr, cost } = await python.run({ source, compiling: "eagerly" });
    assert.deepEqual([status, stdout, stderr], [expected.status, expected.stdout, expected.stderr]);
    assert.ok(cost > expected.cost, "compiling is charged");
  });
}
