/** What the tests of Java and Kotlin share. Each `programs/NAME.out` is what the program prints on a real JVM. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { sharedSandbox } from "../../support/sandbox.ts";
import { createWasmSandbox } from "../../../sandbox/index.ts";
import { testPack } from "../packs/test-pack.ts";

const LIMITS = { timeLimitMs: 200, memoryLimitMiB: 128, outputLimitMiB: 1 };
const fixture = (name) => readFileSync(new URL(`programs/${name}`, import.meta.url));

/** Opens a sandbox for the enclosing `describe`. Returns a function that runs a text, or files by name. */
export function useLanguage(language, file) {
  let sandbox;
  const open = async (create) => await create({ workers: 1, lazy: true, packs: [(await testPack(language)).path] });
  before(async () => (sandbox = await open(sharedSandbox)));
  after(() => sandbox.close());

  async function run(program, options = {}, where = sandbox) {
    const files = typeof program === "string" || program instanceof Uint8Array ? { [file]: program } : program;
    const sources = Object.entries(files).map(([name, text]) => ({ name, bytes: Buffer.from(text) }));
    const result = await where.run({ language, sources, stdin: fixture("input.txt"), ...LIMITS, ...options });
    return { ...result, stdout: Buffer.from(result.stdout).toString(), stderr: Buffer.from(result.stderr).toString() };
  }

  run.inNewSandbox = async (program) => {
    const other = await open(createWasmSandbox);
    try {
      return await run(program, {}, other);
    } finally {
      await other.close();
    }
  };
  return run;
}

export function testPrograms(run, names) {
  for (const name of names)
    test(`${name} prints what it prints on a JVM`, async () => {
      const result = await run({ [name]: fixture(name) }, { timeLimitMs: 10_000 });
      assert.equal(result.verdict, "AC", result.compileLog + result.stderr);
      assert.equal(result.stdout, fixture(name.replace(/\.\w+$/, ".out")).toString());
    });
}

/** Each row has a name, the verdicts that are right, a source, and a pattern for what the user is told. */
export function testHostile(run, fine, rows) {
  for (const [name, verdicts, source, message] of rows)
    test(`hostile: ${name}: ${verdicts}, the same again, and the next program is not affected`, async () => {
      const clean = await run(fine);
      const first = await run(source);
      const said = first.compileLog + first.stderr;
      assert.ok(verdicts.split(" or ").includes(first.verdict), `${first.verdict}: ${said.slice(0, 500)}`);
      if (message !== undefined) assert.match(said, message);
      assert.ok(first.memoryBytes <= LIMITS.memoryLimitMiB * 2 ** 20);
      assert.deepEqual(await run(source), first);
      assert.deepEqual(await run(fine), clean);
      assert.equal(clean.verdict, "AC");
    });
}

/** `source` prints everything that varies on a JVM. */
export function testDeterminism(run, source, other) {
  test("output, time and memory are the same after another program and in a new sandbox", async () => {
    const first = await run(source);
    assert.equal(first.verdict, "AC", first.compileLog + first.stderr);
    await run(other);
    assert.deepEqual(await run(source), first);
    assert.deepEqual(await run.inNewSandbox(source), first);
  });
}
