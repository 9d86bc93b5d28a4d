/**
 * Generates valid modules of many small functions, each module in one style. They are only metered and never run.
 * The same seed gives the same bytes forever, so any change here means recording `recorded.test.ts` again.
 */
import { craft, signed, text } from "../support/assembler.ts";
import { bytesOf, CONSTANT, int, typesOf } from "./instructions.ts";

/** The types of every module here, by index. */
export const SIGNATURES = [">", "i>i", "iild>i", "il>il", "i>", "fd>d", "v>v"].map((each) => each.split(">"));
const IMPORTED_TYPES = [1, 5];
export const FIRST_FUNCTION = IMPORTED_TYPES.length;
export const [BLOCK, LOOP, IF, ELSE, TRY, CATCH, END, BR, BR_IF] = [2, 3, 4, 5, 6, 7, 0x0b, 0x0c, 0x0d];
export const [CALL, DROP, GET, SET, TEE, EMPTY] = [0x10, 0x1a, 0x20, 0x21, 0x22, 0x40];
const [CATCH_ALL, DELEGATE, TRY_TABLE] = [0x19, 0x18, 0x1f];

/** Code may be nested at will. The first function is exported, and the second is in the table. */
export function moduleWith(functions, more = {}) {
  return craft({
    types: SIGNATURES.map((lists) => lists.map(typesOf)),
    imports: IMPORTED_TYPES.map((type, index) => [`host${index}`, type]),
    functions: functions.map(({ code, ...rest }) => ({ ...rest, code: code.flat(Infinity) })),
    table: [1, 0x70, 0, 4],
    tags: [[0, 4]],
    globals: [[0x7f, 1, ...int(0), END]],
    exports: [[...text("host"), 0, 0]],
    elements: [[0, ...int(0), END, 1, FIRST_FUNCTION + Math.min(1, functions.length - 1)]],
    data: [[1, 0]],
    countsData: true,
    ...more,
  });
}

/** Both sides of the bounds for small indices, shifts and null pointers, and of the lengths of an encoded number. */
const INTEGERS = [0, 1, 2, 8, 19, 20, 51, 52, 63, 64, -1, -65, 255, 4095, 4096, 4097, 8191, 8192, 100_000];

class Generator {
  #state;
  /** The types that a branch to each enclosing label takes, innermost first. */
  labels = [];

  constructor(style) {
    this.style = style;
    this.#state = style.seed;
    this.pool = Map.groupBy(style.instructions, ({ gives }) => gives);
  }

  below(bound) {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((this.#state / 2 ** 32) * bound);
  }

  pick(list) {
    return list[this.below(list.length)];
  }

  local(type) {
    return this.pick(this.locals.flatMap((each, index) => (each === type ? [index] : [])));
  }

  values(types, depth = this.style.depth) {
    return types.split("").map((type) => this.value(type, depth));
  }

  value(type, depth = this.style.depth) {
    const choice = this.below(20);
    const local = this.local(type);
    if (depth === 0 || choice < 5) return local !== undefined && this.below(3) > 0 ? [GET, local] : this.constant(type);
    if (choice === 5 && local !== undefined) return [this.value(type, depth - 1), TEE, local];
    if (choice === 6 && this.style.hasBlockValues) return this.blockValue(type, depth - 1);
    return this.pool.has(type) ? this.apply(this.pick(this.pool.get(type)), depth - 1) : this.constant(type);
  }

  constant(type) {
    if (type === "i") return int(this.pick(INTEGERS));
    return type === "l" ? [0x42, signed(this.pick(INTEGERS))] : CONSTANT[type];
  }

  apply(instruction, depth) {
    const operands = this.values(instruction.takes, depth);
    const hints = instruction.isAccess && instruction.takes === "i" ? this.hints(this.style.marksMax) : [];
    return [operands, hints, bytesOf(instruction, this.pick(this.style.offsets))];
  }

  hints(most) {
    return this.style.hasHints ? Array(this.below(most + 1)).fill(0x01) : [];
  }

  blockValue(type, depth) {
    const arm = () => this.value(type, depth);
    return this.pick([
      () => [this.value("i", 0), IF, typesOf(type), arm(), ELSE, arm(), END],
      () => [this.pick([BLOCK, LOOP]), typesOf(type), arm(), END],
      () => [BLOCK, typesOf(type), arm(), this.value("i", 0), BR_IF, 0, DROP, arm(), BR, 0, END],
      () => (type === "i" ? [arm(), this.pick([BLOCK, LOOP]), 1, END] : arm()),
      () => (type === "i" ? [arm(), this.value("i", 0), IF, 1, ELSE, int(1), int(2), 0x6a, 0x6a, END] : arm()),
      () => (type === "i" ? [arm(), CALL, 0] : arm()),
      () => (type === "i" ? [arm(), this.value("i", 0), 0x11, 1, 0] : arm()),
    ])();
  }

  /** Statements inside one more label. */
  inside(depth, types = "") {
    this.labels.unshift(types);
    const code = this.statements(depth - 1);
    this.labels.shift();
    return code;
  }

  statements(depth, count = this.below(this.style.length + 1)) {
    return Array.from({ length: count }, () => {
      const nests = depth > 0 && this.below(3) === 0;
      return STATEMENTS[this.pick(nests ? this.style.nested : this.style.simple)](this, depth);
    });
  }

  /** Calls mostly go to later functions, so that some functions need a bounded stack. */
  callee() {
    if (this.style.recurses && this.below(4) > 0) return this.index;
    return this.below(5) === 0
      ? this.below(this.types.length)
      : Math.min(this.index + 1 + this.below(3), this.types.length - 1);
  }

  module() {
    this.types = [
      ...IMPORTED_TYPES,
      ...Array.from({ length: this.style.functions }, () => this.pick(this.style.types)),
    ];
    const functions = this.types.slice(FIRST_FUNCTION).map((type, position) => {
      const [takes, gives] = SIGNATURES[type];
      const declared = this.pick(this.style.locals);
      this.index = FIRST_FUNCTION + position;
      this.locals = (takes + declared).split("");
      this.labels = [gives];
      const code = [this.statements(this.style.nesting, 1 + this.below(this.style.length)), this.values(gives, 1)];
      return { type, locals: [declared.length, ...typesOf(declared).flatMap((each) => [1, each])], code };
    });
    return moduleWith(functions, this.style.module);
  }
}

const dropAll = (types) => Array(types.length).fill(DROP);
const resultsOf = (g) => g.labels.at(-1);

/** `i += step; br_if (i != bound)`, in each form that the meter knows, and with one part wrong. */
function loopTail(g) {
  const counter = g.local("i");
  const rarely = (usual, other) => (g.below(8) === 0 ? other : usual);
  const advance = [
    rarely([GET, counter], g.pick([[GET, g.local("i")], int(counter), [GET, counter, TEE, counter]])),
    rarely(int(g.pick([1, 1, 2, 4, -1, -8, 2 ** 30])), g.pick([int(0), int(3), int(-(2 ** 31)), [GET, 0]])),
    rarely(g.pick([0x6a, 0x6a, 0x6b]), g.pick([0x47, 0x6c])),
    rarely([TEE, counter], g.pick([[], [TEE, g.local("i")]])),
  ];
  const bound = rarely(g.pick([[GET, g.local("i")], int(100)]), [GET, 0, g.pick([[0x45], [TEE, g.local("i")]])]);
  const compare = rarely(0x47, g.pick([0x48, 0x6a]));
  return g.pick([advance, [advance, bound, compare], [bound, advance, compare]]);
}

const STATEMENTS = {
  set(g) {
    const local = g.below(g.locals.length);
    return [g.value(g.locals[local]), SET, local];
  },
  advance(g) {
    const [from, to] = [g.local("i"), g.local("i")];
    const step = g.pick([[int(4)], [int(4)], [int(4), int(4), 0x6c], [GET, to], [int(4), 0x45]]);
    return [GET, from, step, g.pick([0x6a, 0x6b, 0x6c]), SET, g.pick([from, from, to])];
  },
  advanceLong: (g) => [GET, g.local("l"), CONSTANT.l, g.pick([0x7c, 0x7d]), SET, g.local("l")],
  effect: (g) => g.apply(g.pick(g.pool.get("")), g.style.depth),
  drop: (g) => [g.value("i"), DROP],
  brIf(g) {
    const label = g.below(g.labels.length);
    return [g.values(g.labels[label], 0), g.value("i", 1), g.hints(1), BR_IF, label, dropAll(g.labels[label])];
  },
  br(g) {
    const label = g.below(g.labels.length);
    return [g.values(g.labels[label], 0), BR, label];
  },
  brTable(g) {
    const types = g.pick(g.labels);
    const alike = g.labels.flatMap((each, label) => (each === types ? [label] : []));
    return [g.values(`${types}i`, 0), 0x0e, 1, g.pick(alike), g.pick(alike)];
  },
  return: (g) => [g.values(resultsOf(g), 0), 0x0f],
  trap: () => [0x00],
  call(g) {
    const callee = g.callee();
    const [takes, gives] = SIGNATURES[g.types[callee]];
    return [g.values(takes, 1), CALL, wide(callee), dropAll(gives)];
  },
  callIndirect(g) {
    const type = g.pick(g.style.types);
    return [g.values(`${SIGNATURES[type][0]}i`, 0), 0x11, type, 0, dropAll(SIGNATURES[type][1])];
  },
  tailCall(g) {
    const callee = g.callee();
    const [takes, gives] = SIGNATURES[g.types[callee]];
    if (gives !== resultsOf(g)) return [];
    return [g.values(takes, 0), g.below(2) === 0 ? [0x12, wide(callee)] : [int(0), 0x13, g.types[callee], 0]];
  },
  throw: (g) => [g.value("i", 0), 0x08, 0],
  throwRef: () => [0xd0, 0x69, 0x0a],
  block: (g, depth) => [BLOCK, EMPTY, g.inside(depth), END],
  blockWithValues: (g, depth) => [g.values("il", 0), BLOCK, 3, g.inside(depth, "il"), END, DROP, DROP],
  if: (g, depth) => [g.value("i", 1), g.hints(1), IF, EMPTY, g.inside(depth), END],
  ifElse: (g, depth) => [g.value("i", 1), g.hints(1), IF, EMPTY, g.inside(depth), ELSE, g.inside(depth), END],
  loop: (g, depth) => [LOOP, EMPTY, g.inside(depth), g.pick([[BR, 0], [g.value("i", 1), BR_IF, 0], []]), END],
  counted: (g, depth) => [LOOP, EMPTY, g.inside(depth), loopTail(g), BR_IF, 0, g.below(10) === 0 ? [0x01] : [], END],
  try(g, depth) {
    const handlers = [
      () => [CATCH, 0, g.values("ii", 0), DROP, DROP, SET, g.local("i"), g.inside(depth), END],
      () => [CATCH_ALL, g.inside(depth), g.pick([[], [0x09, 0]]), END],
      () => [CATCH, 0, DROP, g.inside(depth), CATCH_ALL, g.inside(depth), END],
      () => [DELEGATE, 0],
    ];
    return [TRY, EMPTY, g.inside(depth), g.pick(handlers)()];
  },
  tryTable(g, depth) {
    const clauses = g.labels.flatMap((types, label) => ({ "": [[2, label]], i: [[0, 0, label]] })[types] ?? []);
    return [TRY_TABLE, EMPTY, Math.min(2, clauses.length), clauses.slice(-2), g.inside(depth), END];
  },
  catchRef: () => [BLOCK, 0x69, TRY_TABLE, EMPTY, 1, 3, 0, END, 0x00, END, DROP],
};

/** An index in two bytes, as linkers leave them. */
function wide(index) {
  return [(index & 0x7f) | 0x80, index >> 7];
}

const USUAL = {
  seed: 1,
  functions: 100,
  types: [0, 1, 2, 3],
  locals: ["iiil"],
  offsets: [0, 0, 8],
  depth: 2,
  nesting: 2,
  length: 3,
  marksMax: 4,
  simple: ["set", "effect"],
  nested: ["block", "if", "ifElse", "loop"],
};

export function generate(style) {
  return new Generator({ ...USUAL, ...style }).module();
}
