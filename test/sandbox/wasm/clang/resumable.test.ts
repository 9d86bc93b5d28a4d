/** Pausing and resuming, on a module small enough to follow by hand. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeCompilerSnapshot, encodeCompilerSnapshot } from "../../../../sandbox/wasm/clang/snapshot-format.ts";
import { type OpenCall, openCalls, PAUSED_EXPORT, resumable } from "../../../../sandbox/wasm/clang/resumable.ts";
import { resetToSnapshot, takeSnapshot } from "../../../../sandbox/wasm/interpreter/snapshot.ts";
import { craft, F64, I32, I64, signed, text } from "../support/assembler.ts";

const [ASK, TELL, MIDDLE, INNER] = [0, 1, 3, 4];
const [PROCEDURE, ASKING, TELLING, MIXED] = [0, 1, 2, 3];
const constant = (value: number): number[] => [0x41, ...signed(value)];
const get = (local: number): number[] => [0x20, local];
const call = (index: number): number[] => [0x10, index];
const [ADD, MULTIPLY, LESS, END] = [0x6a, 0x6c, 0x48, 0x0b];
const ROUNDS = 4;

/** for (i = 0; i < 4; i++) { tell(-i); tell(1000 + middle(i, 7)); } */
const START = [
  [0x03, 0x40],
  [...constant(0), ...get(0), 0x6b, ...call(TELL)],
  // 1000 waits on the stack, and so does the table's index.
  [...constant(1000), ...get(0), 0x42, 7, ...constant(0), 0x11, MIXED, 0, ADD, ...call(TELL)],
  [...get(0), ...constant(1), ADD, 0x22, 0, ...constant(ROUNDS), LESS, 0x0d, 0, END],
].flat();

/**
 * (i, wide): half = wide / 2.0; switch (i) { case 0: return 0; case 3: return 3; } return 100 * i + (i < 2 ? 1 :
 * inner(i) * (half + half))
 */
const MIDDLE_CODE = [
  [...get(1), 0xb9, 0x44, 0, 0, 0, 0, 0, 0, 0, 0x40, 0xa3, 0x21, 2],
  [0x02, 0x40],
  // Branches of code that is skipped lead past the call.
  [0x02, 0x40, ...get(0), 0x0e, 3, 1, 0, 0, 1, END],
  [...get(0), ...constant(100), MULTIPLY, ...get(0), ...constant(2), LESS],
  [0x04, I32, ...constant(1), 0x05, ...get(0), ...call(INNER), ...get(2), ...get(2), 0xa0, 0xaa, MULTIPLY, END],
  [ADD, 0x0f, END],
  get(0),
].flat();

const MODULE = craft({
  types: [
    [[], []],
    [[I32], [I32]],
    [[I32], []],
    [[I32, I64], [I32]],
  ],
  imports: [
    ["ask", ASKING],
    ["tell", TELLING],
  ],
  functions: [
    { type: PROCEDURE, locals: [1, 1, I32], code: START },
    { type: MIXED, locals: [1, 1, F64], code: MIDDLE_CODE },
    { type: ASKING, code: [...get(0), ...call(ASK), ...get(0), ADD] },
  ],
  table: [1, 0x70, 0, 1],
  elements: [[0, ...constant(0), END, 1, MIDDLE]],
  globals: [[I32, 1, ...constant(0), END]],
  exports: [[...text("own"), 3, 0]],
});

interface Running {
  /** What the module passes to the host until it returns. */
  readonly start: (ask: (question: number) => number) => readonly number[];
  readonly globals: readonly WebAssembly.Global[];
  readonly pause: () => void;
}

function instantiate(module: Uint8Array): Running {
  let asked: ((question: number) => number) | undefined;
  let told: number[] = [];
  const host = { ask: (question: number) => asked?.(question), tell: (value: number) => told.push(value) };
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(Uint8Array.from(module)), {
    wasi_snapshot_preview1: host,
  });
  return {
    start: (ask) => {
      [asked, told] = [ask, []];
      (exports["_start"] as () => void)();
      return told;
    },
    globals: Object.values(exports).filter((each) => each instanceof WebAssembly.Global),
    pause: () => void ((exports[PAUSED_EXPORT] as WebAssembly.Global).value = 1),
  };
}

function callsAtQuestion(): readonly OpenCall[] {
  let calls: readonly OpenCall[] = [];
  instantiate(MODULE).start(() => (calls = openCalls()).length);
  return calls;
}

const BEFORE = [0, 1000, -1, 1101, -2];
const after = (answer: number): readonly number[] => [1200 + (answer + 2) * 7, -3, 1003];

test("clang: a resumable module that is not paused: does what it did", () => {
  const expected = [...BEFORE, ...after(5)];
  assert.deepEqual(
    instantiate(MODULE).start(() => 5),
    expected,
  );
  assert.deepEqual(
    instantiate(resumable(MODULE, callsAtQuestion())).start(() => 5),
    expected,
  );
});

test("clang: a snapshot: continues from its globals as often as wanted, also in another instance, and repeats nothing but the question", () => {
  const module = resumable(MODULE, callsAtQuestion());
  const first = instantiate(module);
  const told = first.start(() => {
    first.pause();
    return 0;
  });
  assert.deepEqual(told, BEFORE);
  const saved = first.globals.map(({ value }) => value as unknown);
  for (const [answer, running] of [first, first, instantiate(module)].entries()) {
    running.globals.forEach((global, i) => (global.value = saved[i]));
    assert.deepEqual(
      running.start((question) => question * answer),
      after(2 * answer),
    );
  }
});

test("clang: calls that the module does not have, or of a function that is open twice: refused", () => {
  const [[index, offset] = [0, 0]] = callsAtQuestion();
  assert.throws(() => resumable(MODULE, [[index, offset + 1]]), /no call at/);
  assert.throws(
    () =>
      resumable(MODULE, [
        [index, offset],
        [index, offset],
      ]),
    /open twice/,
  );
});

test("clang: a snapshot on disk: the same memory and globals, without a second copy of the header", () => {
  const header = Uint8Array.from({ length: 400_000 }, (_, i) => (i % 9_000 < 4_500 ? 0 : 1 + (i % 251)));
  const memory = new Uint8Array(10 * 65_536).fill(7, 0, 70_001).fill(9, 470_001, 480_000);
  memory.set(header, 70_001);
  const globals = [1, -5, 2n ** 62n + 1n];
  const encoded = encodeCompilerSnapshot(
    { state: { memory: takeSnapshot(memory, {}), globals }, outputDescriptor: 6 },
    header,
  );
  const { state, outputDescriptor } = decodeCompilerSnapshot(encoded, header);
  const used = new Uint8Array(memory.length).fill(0xff);
  resetToSnapshot(used, state.memory);
  assert.equal(Buffer.compare(used, memory), 0);
  assert.deepEqual([state.globals, outputDescriptor], [globals, 6]);
  assert.ok(encoded.length < 160_000, `${encoded.length} bytes`);
});
