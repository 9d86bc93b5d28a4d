import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { test, type TestContext } from "node:test";
import { setFlagsFromString } from "node:v8";
import { RUN_PROCESS_FLAGS } from "../../../../sandbox/wasm/evaluator/process-flags.ts";
import { DiskCache } from "../../../../sandbox/wasm/interpreter/disk-cache.ts";
import { LearningModule } from "../../../../sandbox/wasm/interpreter/native-code.ts";
import { craft, I32, signed, text } from "../support/assembler.ts";

/** `(func (export "answer") (result i32) (i32.const 42))` */
const WIRE = Uint8Array.from([
  0, 0x61, 0x73, 0x6d, 1, 0, 0, 0, 1, 5, 1, 0x60, 0, 1, 0x7f, 3, 2, 1, 0, 7, 10, 1, 6, 0x61, 0x6e, 0x73, 0x77, 0x65,
  0x72, 0, 0, 10, 6, 1, 4, 0, 0x41, 42, 0x0b,
]);

function bench(t: TestContext) {
  const directory = mkdtempSync(path.join(tmpdir(), "dikast-native-code-"));
  t.after(() => rmSync(directory, { recursive: true }));
  const open = (wireHash = "answer") => {
    const learning = { cache: new DiskCache(directory), kind: "answer-code", wireHash, keptAfter: new Set([2, 4]) };
    const code = new LearningModule(WIRE, learning);
    const use = (): number => {
      const instance = new WebAssembly.Instance(code.module);
      code.learn(instance);
      return (instance.exports["answer"] as () => number)();
    };
    return { code, use };
  };
  return { directory, open, entries: () => readdirSync(directory).map((name) => path.join(directory, name)) };
}

test("machine code: used often enough: later processes start with it and keep counting", (t) => {
  const { open, entries } = bench(t);
  const first = open();
  first.use();
  assert.deepEqual(entries(), []);
  first.use();
  assert.equal(entries().length, 1);
  const second = open();
  assert.equal(second.code.uses, 2);
  assert.equal(second.use(), 42);
  second.use();
  assert.equal(open().code.uses, 4);
});

test("machine code: learnt during a quick start in a run process: the next run process starts with it", (t) => {
  const { directory } = bench(t);
  const folder = new URL("../../../../sandbox/wasm/interpreter/", import.meta.url).href;
  const script = `
    import { DiskCache } from "${folder}disk-cache.ts";
    import { LearningModule } from "${folder}native-code.ts";
    import { withQuickStart } from "${folder}tiering.ts";
    const learning = { cache: new DiskCache(process.argv[1]), kind: "answer-code", wireHash: "", keptAfter: new Set([1]) };
    const code = new LearningModule(Uint8Array.of(${WIRE.join()}), learning);
    process.stdout.write(String(code.uses));
    withQuickStart(() => code.learn(new WebAssembly.Instance(code.module)));`;
  const args = [...RUN_PROCESS_FLAGS, "--input-type=module", "--eval", script, directory];
  const usesAtStart = (): string => execFileSync(process.execPath, args, { encoding: "utf8" });
  assert.deepEqual([usesAtStart(), usesAtStart()], ["0", "1"]);
});

test("machine code: optimized after it was kept: kept again a while after a use, and only if it has grown", (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  // V8 optimizes what has run for long: at once instead of in the background.
  setFlagsFromString("--wasm-sync-tier-up");
  t.after(() => setFlagsFromString("--no-wasm-sync-tier-up"));
  const { directory } = bench(t);
  // for (i = 100,000,000; --i != 0; );
  const hot = [0x41, ...signed(1e8), 0x21, 0, 0x03, 0x40, 0x20, 0, 0x41, 1, 0x6b, 0x22, 0, 0x0d, 0, 0x0b];
  const functions = [{ code: [] }, { locals: [1, 1, I32], code: hot }];
  const wire = craft({ functions, exports: [[...text("hot"), 0, 1]] });
  const cache = new DiskCache(directory);
  const write = t.mock.method(cache, "write");
  const code = new LearningModule(wire, {
    cache,
    kind: "hot-code",
    wireHash: "",
    keptAfter: new Set([1]),
    lookAgainMs: 100,
  });
  const instance = new WebAssembly.Instance(code.module);
  code.learn(instance);
  t.mock.timers.tick(100);
  assert.equal(write.mock.callCount(), 1);
  (instance.exports["hot"] as () => void)();
  code.learn(instance);
  t.mock.timers.tick(200);
  assert.equal(write.mock.callCount(), 2);
});

test("machine code: of another module, or damaged: compiled again", (t) => {
  const { open, entries } = bench(t);
  const first = open();
  first.use();
  first.use();
  assert.equal(open("question").code.uses, 0);
  const [entry = ""] = entries();
  const bytes = readFileSync(entry);
  bytes[bytes.length >> 1]! ^= 1;
  writeFileSync(entry, bytes);
  const again = open();
  assert.equal(again.code.uses, 0);
  assert.equal(again.use(), 42);
});

test("machine code: it warms up four times on a cold cache, otherwise once", (t) => {
  const { open } = bench(t);
  const runs = (): number => {
    const { code, use } = open();
    let count = 0;
    code.warm(4, () => {
      use();
      count++;
    });
    return count;
  };
  assert.equal(runs(), 4);
  assert.equal(runs(), 1);
});
