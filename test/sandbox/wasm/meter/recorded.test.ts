/**
 * Judges agree on a verdict only if they meter a module alike, and so do a contest and its later audit. These tests
 * pin the meter's output for modules that use each of its rules. If a digest changes on purpose, raise `METER_VERSION`
 * or `COST_TABLE_VERSION`, unless the change cannot affect any cost, and record the new digest.
 */
import assert from "node:assert/strict";
import { createHash, hash } from "node:crypto";
import { test } from "node:test";
import {
  C_COST_TABLE,
  COST_TABLE,
  INTERPRETER_COST_TABLE,
  meterModule,
  PYTHON_COST_TABLE,
} from "../../../../sandbox/wasm/meter/index.ts";
import { combined, converted, fetched, Origin } from "../../../../sandbox/wasm/meter/provenance.ts";
import { safeAccesses } from "../../../../sandbox/wasm/runner/safe-accesses.ts";
import { craft, fromSections, I32, text, unsigned, vector } from "../support/assembler.ts";
import {
  BLOCK,
  BR,
  BR_IF,
  CALL,
  DROP,
  ELSE,
  EMPTY,
  END,
  FIRST_FUNCTION,
  generate,
  GET,
  IF,
  LOOP,
  moduleWith,
  SET,
  TEE,
} from "./corpus.ts";
import {
  ALL,
  ARITHMETIC,
  bytesOf,
  CONSTANT,
  int,
  LOADS,
  OTHERS,
  range,
  SELECTS,
  STORES,
  typesOf,
  VECTORS,
} from "./instructions.ts";

const NULL_BYTES = 4096;
const OPTIONS = {
  plain: {},
  /** As contestants' C and C++ programs are run. */
  predicted: { costs: C_COST_TABLE, nullBytes: NULL_BYTES, fillMap: 0, safeAccesses, idleLoops: {} },
  /** The same in contests that began with 0.10.0 or earlier. */
  judged: { nullBytes: NULL_BYTES, safeAccesses, idleLoops: {} },
  explained: {
    nullBytes: NULL_BYTES,
    testsNull: true,
    traces: true,
    idleLoops: {},
    profile: { accounts: 3, accountAt: (offset) => (offset % 1024 < 200 ? 0 : (offset >> 2) % 3) },
  },
  unprepaid: { prepays: false, copies: false, caches: false, costs: INTERPRETER_COST_TABLE },
  managed: { managed: { unlikelyBranchCost: 3, unwindingCost: 5 } },
  managedWithoutMarks: { managed: { unlikelyBranchCost: 3, findsLoads: true } },
  managedWithoutCaches: { managed: { unlikelyBranchCost: 3 }, caches: false },
  hinted: {
    costs: PYTHON_COST_TABLE,
    hints: { unlikelyBranchCost: 4, markedFunction: FIRST_FUNCTION + 1 },
    discount: { bodyBytesMin: 60, instructions: COST_TABLE.instructions },
  },
};

/** Meters the module, has the engine validate the result, and returns a digest of all that the meter returned. */
function digestOf(module, options) {
  const { bytes, origins, ...facts } = meterModule(module, options);
  assert.ok(WebAssembly.validate(bytes), "the metered module is valid");
  const sources = origins?.starts.flatMap((start) => [start, origins.sourceOf(start), origins.sourceOf(start + 1)]);
  return createHash("sha256")
    .update(bytes)
    .update(JSON.stringify([facts, sources]))
    .digest("hex")
    .slice(0, 10);
}

function testModule(name, makeModule, optionNames, expected) {
  test(`meter: recorded output: ${name}`, () => {
    const module = makeModule();
    assert.deepEqual(Object.fromEntries(optionNames.map((each) => [each, digestOf(module, OPTIONS[each])])), expected);
  });
}

const LOAD = [0x28, 2, 0];
const LOCALS = "ilfdr";
const locals = (letters) => [letters.length, ...typesOf(letters).flatMap((type) => [1, type])];
const manyInts = (count) => [1, ...unsigned(count), I32];
const nops = (count) => Array(count).fill(0x01);

/** Makes a result matter to the meter: as an address, or as a float whose bits are seen. */
const USES = { "": [], i: LOAD, l: [0xa7, LOAD], f: [0xbc], d: [0xbd], v: [0xfd, 27, 0, LOAD], r: [] };

/** The call makes the function count its frame, whose size shows the height of the stack after the instruction. */
function aroundInstruction(instruction) {
  const operands = instruction.takes.split("").map((type) => (type === "v" ? CONSTANT.v : [GET, LOCALS.indexOf(type)]));
  const higher = [range(1, 4).map(int), CALL, 0, Array(4).fill(DROP)];
  const code = [operands, bytesOf(instruction), USES[instruction.gives], higher, instruction.gives ? [DROP] : []];
  return { type: 4, locals: locals(LOCALS.slice(1)), code };
}

testModule(
  "each instruction in a function of its own",
  () => moduleWith(ALL.map(aroundInstruction)),
  ["judged", "explained"],
  { judged: "ec82e4120f", explained: "0f21b65063" },
);

testModule(
  "each instruction in code that is never reached",
  () => moduleWith([{ code: ALL.map((each) => [BLOCK, EMPTY, 0x00, bytesOf(each), 0x00, END]) }]),
  ["judged"],
  { judged: "802a8896ee" },
);

const among = (list, types) =>
  list.filter(({ takes, gives }) => (takes + gives).split("").every((type) => types.includes(type)));
const withOpcodes = (...opcodes) =>
  [...LOADS, ...STORES, ...ARITHMETIC].filter(({ code }) => opcodes.includes(code[0]));
const times = (count, list) => Array(count).fill(list).flat();
const FEW = withOpcodes(0x28, 0x36, 0x45, 0x6a, 0x6b, 0x7c, 0xac);
const FLOW = [
  "set",
  "set",
  "effect",
  "brIf",
  "brIf",
  "br",
  "brTable",
  "return",
  "trap",
  "call",
  "call",
  "callIndirect",
];
const HINTED = {
  instructions: [...times(3, FEW), ...among([...LOADS, ...STORES], "ild"), ...withOpcodes(0x6d, 0xa0, 0xbd)],
  simple: [...times(3, ["set", "effect", "brIf"]), "call", "callIndirect", "return"],
  nested: ["if", "ifElse", "loop", "counted"],
  locals: ["iild"],
  hasHints: true,
};

/** The style of the generated functions, the options to meter them with, and the digests. */
const STYLES = {
  "addresses that are computed in loops": [
    {
      instructions: among(
        [...times(4, [...LOADS, ...STORES]), ...ARITHMETIC, ...times(3, SELECTS), ...times(12, FEW)],
        "il",
      ),
      simple: ["set", "set", "set", "advance", "effect", "drop", "drop", "brIf"],
      nested: ["loop", "loop", "loop", "block", "if", "ifElse"],
      hasBlockValues: true,
      length: 4,
      functions: 200,
    },
    ["plain", "explained"],
    { plain: "d3c6da4ced", explained: "05133252d9" },
  ],
  "pointers that may be null": [
    {
      instructions: [...times(5, FEW), ...withOpcodes(0x35, 0x3e, 0x6c, 0xa7), ...OTHERS.slice(2, 4)],
      simple: ["set", "set", "advance", "effect", "drop"],
      nested: ["loop", "loop", "block", "if", "ifElse", "try"],
      offsets: [0, 0, 4, NULL_BYTES - 1, NULL_BYTES],
      locals: ["ii"],
      types: [0, 1],
      length: 5,
      functions: 150,
    },
    ["judged"],
    { judged: "8a9eb6f8c4" },
  ],
  "branches, calls and dead code": [
    {
      instructions: FEW,
      simple: [...FLOW, "tailCall"],
      nested: ["block", "blockWithValues", "if", "ifElse", "loop"],
      depth: 1,
      nesting: 3,
      types: [0, 1, 2, 3, 5],
      hasBlockValues: true,
      functions: 250,
    },
    ["judged", "explained"],
    { judged: "e1ab0e8af3", explained: "2a6e839289" },
  ],
  "counted loops, and loops that nearly are": [
    {
      instructions: [...times(4, FEW), ...withOpcodes(0x6d, 0x7f), OTHERS[7]],
      simple: [...times(3, ["set", "advance", "advance", "effect", "advanceLong"]), "brIf", "call", "trap", "throw"],
      nested: [...times(6, ["counted"]), "if", "block", "try"],
      locals: ["iiiil"],
      depth: 1,
      functions: 500,
    },
    ["plain", "unprepaid"],
    { plain: "d56cfd96be", unprepaid: "1f8acfa4ea" },
  ],
  ...Object.fromEntries(
    (
      [
        ["single floats", "if", { judged: "b9f892157d" }],
        ["double floats", "id", { judged: "c32e55b18c" }],
        ["floats of both widths", "ilfd", { judged: "e0849d4c75" }],
      ] as const
    ).map(([name, types, digests]) => [
      `${name} that are stored in a row`,
      [
        {
          instructions: among(
            [
              ...times(8, withOpcodes(0x2a, 0x2b, 0x38, 0x39, 0x92, 0xa0)),
              ...withOpcodes(0x28, 0x36, 0x3e, 0x98, 0xa6, 0xb2, 0xb7, 0xbc, 0xbd),
              OTHERS[13],
            ],
            types,
          ),
          simple: [...times(6, ["effect"]), "set"],
          locals: [`i${types}`],
          offsets: [0, 0, 0, 8, 8, 16, 24, 4, 2],
          types: [0],
          nesting: 0,
          length: 8,
          functions: 60,
        },
        ["judged"],
        digests,
      ],
    ]),
  ),
  "all instructions together": [
    {
      instructions: [...ALL, ...times(6, FEW)],
      locals: ["ilfdv", "ilfd"],
      types: [0, 2, 5, 6],
      simple: ["set", "effect", "drop"],
      nested: ["loop", "if"],
      hasBlockValues: true,
      depth: 3,
    },
    ["judged", "explained"],
    { judged: "63cb2b527d", explained: "c946f24b00" },
  ],
  "vector arithmetic, whose NaNs may be seen": [
    {
      instructions: VECTORS.filter(
        ({ code, gives }) => gives === "v" && (code[1] > 226 || [94, 95, 103, 116].includes(code[1])),
      ),
      locals: ["v"],
      types: [6],
      simple: ["set"],
      nesting: 0,
      depth: 3,
      functions: 30,
    },
    ["plain"],
    { plain: "67d924fb36" },
  ],
  "exceptions with try and catch": [
    {
      instructions: FEW,
      simple: [...FLOW, "throw", "throw"],
      nested: ["try", "try", "if", "loop", "counted"],
      depth: 1,
      hasHints: true,
    },
    ["judged", "explained", "managed"],
    { judged: "2799785bb0", explained: "8ca1f9c1d0", managed: "bef417b39a" },
  ],
  "exceptions with try_table": [
    {
      instructions: FEW,
      simple: [...FLOW, "throw", "throwRef", "catchRef"],
      nested: ["tryTable", "tryTable", "block", "loop", "counted"],
      depth: 1,
    },
    ["judged"],
    { judged: "e3d90beb69" },
  ],
  "recursive functions": [
    {
      instructions: FEW,
      simple: ["call", "call", "call", "set", "return", "brIf"],
      nested: ["if", "ifElse", "block", "loop"],
      locals: ["i", "ilfdv", "ir"],
      types: [0, 1, 2, 3, 5, 6],
      recurses: true,
      depth: 1,
      functions: 60,
    },
    ["plain", "explained", "unprepaid"],
    { plain: "644b6a2d6d", explained: "77854160fb", unprepaid: "a9f1a5b37b" },
  ],
  "managed code with hints about branches and loads": [
    HINTED,
    ["managed", "managedWithoutCaches"],
    { managed: "3caa1ea1d9", managedWithoutCaches: "e132d1a4ea" },
  ],
  // Only managed code that marks all its loads may use three marks.
  "other code with such hints": [
    { ...HINTED, marksMax: 2, functions: 50 },
    ["managedWithoutMarks", "hinted"],
    { managedWithoutMarks: "4d2109a5b0", hinted: "1c6dc60666" },
  ],
};

for (const [name, [style, optionNames, digests]] of Object.entries(STYLES))
  testModule(name, () => generate(style), optionNames, digests);

testModule(
  "all instructions with the table for C and C++",
  () => moduleWith(ALL.map(aroundInstruction)),
  ["predicted"],
  { predicted: "f874132a1f" },
);
testModule(
  "branches and loops with the table for C and C++",
  () => generate(Object.values(STYLES)[0][0]),
  ["predicted"],
  { predicted: "ef7e628196" },
);

const recursive = (index, padding, declared = [0], calls = 1) => ({
  locals: declared,
  code: [nops(padding), times(calls, [CALL, unsigned(FIRST_FUNCTION + index)])],
});
const NAN_STORE = [GET, 0, CONSTANT.d, 0x9f, 0x39, 3, 0];
const countDown = (...body) => [LOOP, EMPTY, body, GET, 0, int(1), 0x6b, TEE, 0, BR_IF, 0, END];
const chase = (local) => [GET, local, LOAD, SET, local];

/** Functions on both sides of each of the meter's bounds. */
const BOUNDS = {
  "the length of a function that is inlined into itself": [
    () => [
      ...range(315, 318).map((padding, index) => recursive(index, padding)),
      ...range(135, 139).map((padding, index) => recursive(4 + index, padding, [0], 2)),
      ...range(190, 194).map((padding, index) => recursive(9 + index, padding, [0], 4)),
      ...range(240, 245).map((padding, index) => recursive(14 + index, padding, [0], 3)),
    ],
    { judged: "a355b5ff50" },
  ],
  "the locals of a function that is inlined into itself": [
    () =>
      range(58, 61).map((count, index) => ({
        type: 4,
        locals: [2, 1, I32, count - 1, I32],
        code: [GET, 0, CALL, FIRST_FUNCTION + index],
      })),
    { judged: "a395c708ad" },
  ],
  "instructions that keep a function from being inlined": [
    () =>
      [
        [0x06, EMPTY, END],
        [0x06, EMPTY, 0x18, 0],
        [0x12, FIRST_FUNCTION],
        [int(0), 0x13, 0, 0],
      ].map((code, index) => ({ code: [CALL, FIRST_FUNCTION + index, code] })),
    { judged: "386e059074" },
  ],
  "the frame of a function that does not count the stack": [
    () =>
      range(2026, 2040).flatMap((count, index) => [
        { code: [CALL, FIRST_FUNCTION + 2 * index + 1] },
        { locals: manyInts(count), code: [] },
      ]),
    { judged: "7304313e51" },
  ],
  "the stores in one group": [
    () => range(19, 22).map((count) => ({ type: 4, code: times(count, NAN_STORE) })),
    { judged: "3b47c412bc" },
  ],
  "the cost of the branches in a prepaid loop": [
    () =>
      range(0, 16).map((count) => ({
        type: 4,
        code: countDown(
          GET,
          0,
          IF,
          EMPTY,
          times(4, [GET, 0, GET, 0, 0x6d, DROP]),
          times(56 + count, [GET, 0, DROP]),
          END,
        ),
      })),
    { judged: "4816fbfde0" },
  ],
  "the length of an idle loop": [
    () =>
      range(126, 130).map((bytes) => ({
        type: 4,
        code: [LOOP, EMPTY, GET, 0, Array(bytes - 2).fill(0x45), BR_IF, 0, END],
      })),
    { judged: "6bc3cb3389" },
  ],
  "the instructions of an idle loop": [
    () =>
      [
        [int(1)],
        [CONSTANT.l, 0xc4, 0x50],
        [0x3f, 0],
        [CONSTANT.r, 0xd1],
        [GET, 0, BR_IF, 1, GET, 0],
        [GET, 0, TEE, 0],
      ].flatMap((condition) => [
        { type: 4, code: [LOOP, EMPTY, condition, BR_IF, 0, END] },
        { type: 4, code: [LOOP, EMPTY, condition, BR_IF, 1, BR, 0, END] },
        { type: 4, code: [GET, 0, LOOP, 1, condition, BR_IF, 0, END, DROP] },
        { type: 4, code: [BLOCK, EMPTY, condition, BR_IF, 0, END] },
      ]),
    { judged: "9b03993dd8" },
  ],
  "the depth of loops": [
    () =>
      range(63, 66).map((depth) => ({
        type: 4,
        locals: manyInts(1),
        code: [
          times(depth - 1, [LOOP, EMPTY]),
          GET,
          0,
          LOAD,
          SET,
          1,
          countDown(GET, 1, LOAD, DROP),
          Array(depth - 1).fill(END),
        ],
      })),
    { judged: "602f1732ff" },
  ],
  "the height of the operand stack": [
    () =>
      [62, 63, 64, 65, 255, 256, 257].map((height) => ({
        type: 4,
        code: [
          GET,
          0,
          int(8192),
          times(height - 2, int(1)),
          times(height - 2, [0x6a]),
          LOAD,
          DROP,
          LOAD,
          GET,
          0,
          LOAD,
          DROP,
          DROP,
        ],
      })),
    { judged: "25bbb96343" },
  ],
  "the locals that are known not to be null": [
    () => [
      {
        locals: manyInts(66),
        code: [
          range(0, 65).map((local) => [int(8192), SET, local]),
          range(62, 65).map((local) => [GET, local, LOAD, DROP]),
        ],
      },
    ],
    { judged: "271c131a29" },
  ],
  "the passes over a loop that hands a pointer from local to local": [
    () =>
      range(1, 6).map((count) => ({
        locals: manyInts(8),
        code: [
          range(0, 7).map((local) => [int(8192), SET, local]),
          LOOP,
          EMPTY,
          range(0, count - 1).map((local) => [GET, local, LOAD, DROP, GET, local + 1, SET, local]),
          chase(count),
          GET,
          7,
          LOAD,
          BR_IF,
          0,
          END,
        ],
      })),
    { judged: "14f88c3133" },
  ],
  "a pointer that is used before, in and after a branch": [
    () =>
      [
        [BLOCK, EMPTY],
        [BLOCK, EMPTY, GET, 0, BR_IF, 0],
        [LOOP, EMPTY],
        [GET, 0, IF, EMPTY],
        [GET, 0, IF, EMPTY, GET, 0, LOAD, DROP, ELSE],
      ].map((opening) => ({ type: 4, code: [opening, GET, 0, LOAD, DROP, END, chase(0), chase(0)] })),
    { judged: "94f33a9187" },
  ],
};

for (const [name, [functions, digests]] of Object.entries(BOUNDS))
  testModule(`at the bound for ${name}`, () => moduleWith(functions()), ["judged"], digests);

/** Every pair of steps between two stores of a float that may be a NaN. */
function rowsOfStores(type, [load, store, root], [otherLoad, otherStore]) {
  const doubtful = (offset) => [GET, 0, CONSTANT[type], root, store, 0, offset];
  const steps = [
    [],
    doubtful(8),
    doubtful(2),
    [GET, 1, CONSTANT[type], store, 0, 0],
    [GET, 1, load, 0, 0, root, DROP],
    [int(8), TEE, 1, load, 0, 0, DROP],
    [int(8), load, 0, 4, DROP],
    [GET, 0, GET, 1, load, 0, 0, store, 0, 0],
    [GET, 1, GET, 1, otherLoad, 0, 0, otherStore, 0, 0],
    [GET, 1, 0x2f, 0, 0, DROP],
    [CONSTANT.v, DROP],
  ];
  const rows = steps.flatMap((first) => steps.map((second) => [doubtful(0), first, second, doubtful(16), second]));
  return rows.map((row) => ({ type: 4, locals: manyInts(1), code: [row, int(0), CALL, 0, DROP] }));
}

testModule(
  "loads and stores between two stores of floats",
  () =>
    moduleWith([
      ...rowsOfStores("f", [0x2a, 0x38, 0x91], [0x2b, 0x39]),
      ...rowsOfStores("d", [0x2b, 0x39, 0x9f], [0x2a, 0x38]),
    ]),
  ["plain"],
  { plain: "5674e4af93" },
);

testModule(
  "a direct call of a function that is also in a table",
  () => moduleWith([{ code: [CALL, FIRST_FUNCTION + 1, 0x06, EMPTY, 0x19, END] }, { code: [] }]),
  ["plain", "managedWithoutMarks"],
  { plain: "b085502583", managedWithoutMarks: "9e57896655" },
);

testModule(
  "at the bound for the length of a signature that carries the fuel",
  () => {
    const types = [900, 901].flatMap((count) => [
      [Array(count).fill(I32), []],
      [[], Array(count).fill(I32)],
    ]);
    return craft({ types: [[[], []], ...types], functions: range(0, 4).map((type) => ({ type, code: [0x00] })) });
  },
  ["plain"],
  { plain: "6405c15d49" },
);

const named = (...names) => names.map(text);
const FUNCTION = [
  [1, 1, 0x60, 0, 0],
  [3, 1, 0],
];
const bodyOf = (...code) => [10, 1, code.flat(Infinity).length + 2, 0, code, END];
const IMPORTED_FUNCTION = [0xd2, 0, END];

/** Every kind of import, constant expression and element segment. References to the import must go to its wrapper. */
function moduleWithEverySection() {
  const imports = [
    [0, 0],
    [1, 0x70, 0, 1],
    [2, 1, 1, 9],
    [3, I32, 0],
    [4, 0, 0],
  ];
  const globals = [
    ...Object.entries(CONSTANT).map(([type, constant]) => [typesOf(type), 0, constant, END]),
    [I32, 0, 0x23, 0, [0x6a, 0x6b, 0x6c].map((opcode) => [int(300), opcode]), END],
    [0x7e, 0, CONSTANT.l, [0x7c, 0x7d, 0x7e].map((opcode) => [CONSTANT.l, opcode]), END],
    [0x64, 0x70, 0, IMPORTED_FUNCTION],
    ...[0x6f, 0x69, 0x73, 0x72, 0x74, 0].map((heapType) => [0x63, heapType, 0, 0xd0, heapType, END]),
    [0x6f, 0, 0xd0, 0x6f, END],
  ];
  const [offset, indices, expressions] = [
    [int(0), END],
    [2, 0, 1],
    [2, IMPORTED_FUNCTION, 0xd0, 0x70, END],
  ];
  const elements = [
    [0, offset, indices],
    [1, 0, indices],
    [2, 1, offset, 0, indices],
    [3, 0, indices],
    [4, offset, expressions],
    [5, 0x63, 0x70, expressions],
    [6, 1, offset, 0x70, expressions],
    [7, 0x70, expressions],
  ];
  return fromSections(
    FUNCTION[0],
    [2, vector(imports.map((each) => [named("host", "item"), each]))],
    FUNCTION[1],
    [4, 3, [0x70, 0, 2], [0x70, 1, 2, 5], [0x70, 1, 2, unsigned(2_000_000)]],
    [6, vector(globals)],
    [7, 3, [text("f"), 0, 0], [text("g"), 0, 1], [text("t"), 1, 0]],
    [8, 0],
    [9, vector(elements)],
    bodyOf(0x23, globals.length, DROP, int(1), 0x40, 0, LOAD, DROP),
    [0, text("notes"), 1, 2, 3],
  );
}

testModule("every kind of section", moduleWithEverySection, ["judged", "explained", "managed"], {
  judged: "3d028b2bf4",
  explained: "c9fa6a47dd",
  managed: "a6c4bfc84f",
});
testModule("an empty module", fromSections, ["judged", "managed"], { judged: "3ff0ff3334", managed: "3ff0ff3334" });
testModule("a memory without code", () => fromSections([5, 1, 0, 1]), ["judged"], { judged: "7d986fbbeb" });
testModule("a start function that nothing else names", () => fromSections(...FUNCTION, [8, 0], bodyOf()), ["judged"], {
  judged: "a5e26ec8f8",
});

test("meter: recorded output: a module that shares its account imports it, and the cache model if it has no memory", () => {
  const options = { managed: { unlikelyBranchCost: 1, stateFrom: "runtime" } };
  const [marked, unmarked] = [[0x01], []].map((hint) => bodyOf(int(0), hint, LOAD, DROP));
  const importing = [FUNCTION[0], [2, 1, named("runtime", "memory"), 2, 0, 1], FUNCTION[1]];
  const modules = [
    [...importing, marked],
    [...importing, unmarked],
    [...FUNCTION, [5, 1, 0, 1], marked],
  ];
  assert.deepEqual(
    modules.map((sections) => digestOf(fromSections(...sections), options)),
    ["46540c4f4b", "ecbfe3346a", "c47af89eb1"],
  );
});

const priceOf = (code, cost) => ({
  bytes: code.length + 2,
  hash: hash("sha256", Uint8Array.of(0, ...code, END)),
  cost,
});

test("meter: recorded output: a fixed price applies to the function with that length and hash, and to no other", () => {
  const bodies = [[int(1), DROP], [int(2), DROP], countDown(chase(0))].map((code) => code.flat(Infinity));
  const module = moduleWith(bodies.map((code) => ({ type: 4, code })));
  assert.equal(digestOf(module, { fixedPrices: [priceOf(bodies[2], 777), priceOf(bodies[0], 55)] }), "1dae557838");
});

const add = (to, from, opcode) => [int(to), int(from), 0x29, 0, 0, 0x42, 9, opcode, 0x37, 0, 0];

test("meter: recorded output: adding to the tally does not keep a loop from being idle, but other stores do", () => {
  const loops = [add(64, 64, 0x7c), add(64, 72, 0x7c), add(72, 72, 0x7c), add(64, 64, 0x7d), [add(64, 64, 0x7c), 0x01]];
  const module = moduleWith(loops.map((body) => ({ code: [LOOP, EMPTY, body, BR, 0, END] })));
  assert.equal(digestOf(module, { idleLoops: { tally: 64 } }), "80093a1905");
});

test("meter: recorded output: a memory no larger than the null guard has no guard", () => {
  const module = moduleWith([{ type: 4, code: chase(0) }]);
  const [below, equal] = [65_535, 65_536].map((nullBytes) => digestOf(module, { nullBytes }));
  assert.notEqual(below, equal);
  assert.equal(equal, digestOf(module, {}));
});

const opcodesOf = (operands) =>
  ARITHMETIC.filter(({ takes, code }) => takes.length === operands && code.length === 1).map(({ code }) => code[0]);

test("meter: recorded output: how regular the result of each instruction is, for all origins of its operands", () => {
  const origins = Object.values(Origin);
  const constants = [undefined, 19, 20, 51, 52, 63, 64, 4096, 4097];
  const digest = (opcodes, result) =>
    hash("sha256", opcodes.map((opcode) => origins.map((made) => result(opcode, made))).join()).slice(0, 10);
  const withEachRight = (opcode, left) =>
    origins.map((right) => constants.map((constant) => combined(opcode, left, right, constant)));
  assert.deepEqual(
    [digest(range(0x28, 0x35), fetched), digest(opcodesOf(1), converted), digest(opcodesOf(2), withEachRight)],
    ["4f56a8ff81", "6da284790d", "f3df41de41"],
  );
});
