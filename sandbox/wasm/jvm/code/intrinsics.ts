/** Methods whose calls become instructions: the raw memory of `dikast.vm.VM`, and arithmetic that WebAssembly has. */
import { type Kind, KIND, kindOf, PRIMITIVES, signatureOf } from "../classes/descriptors.ts";
import { ARRAY_ELEMENTS } from "../layout.ts";
import { HEAP, VM } from "../link/loader.ts";
import { findField, JavaClass, type Method } from "../link/model.ts";
import { isLess, negated, widened } from "./arithmetic.ts";
import type { Frame } from "./frame.ts";
import {
  constant,
  fixedWord,
  intOperation,
  load,
  LOADS,
  long,
  operation,
  PROBE,
  RAW,
  select,
  statement,
  STORES,
  type Value,
  WASM,
  ZERO,
} from "./ir.ts";

type Intrinsic = (frame: Frame, args: readonly Value[], method: Method) => Value | undefined;

const INTRINSICS = new Map<string, Map<string, Intrinsic>>();

function define(classNames: readonly string[], methods: Readonly<Record<string, Intrinsic>>): void {
  for (const name of classNames)
    INTRINSICS.set(name, new Map([...(INTRINSICS.get(name) ?? []), ...Object.entries(methods)]));
}

export function intrinsicOf(method: Method): Intrinsic | undefined {
  return INTRINSICS.get(method.owner.name)?.get(method.name);
}

const instruction =
  (op: number): Intrinsic =>
  (_, args, method) =>
    operation(method.resultKind, op, ...args);
const sameKind =
  (op: number): Intrinsic =>
  (_, args) =>
    operation(args[0]!.kind, widened(op, args[0]!.kind), ...args);

function bitCounter(op: number): Intrinsic {
  return (_, [value]) => {
    const count = operation(value!.kind, widened(op, value!.kind), value!);
    return value!.kind === KIND.long ? operation(KIND.int, WASM.wrap, count) : count;
  };
}

function rotation(op: number): Intrinsic {
  return (_, [value, distance]) => {
    const { kind } = value!;
    return operation(
      kind,
      widened(op, kind),
      value!,
      kind === KIND.long ? operation(kind, WASM.extendU, distance!) : distance!,
    );
  };
}

function extremum(floatOp: number): Intrinsic {
  return (frame, args, method) => {
    if (method.resultKind >= KIND.float) return sameKind(floatOp)(frame, args, method);
    const [a, b] = [frame.atom(args[0]!), frame.atom(args[1]!)];
    return select(a, b, floatOp === WASM.minF32 ? isLess(a, b) : isLess(b, a));
  };
}

define(["java/lang/Math", "java/lang/StrictMath"], {
  sqrt: sameKind(WASM.sqrtF32),
  floor: sameKind(WASM.floorF32),
  ceil: sameKind(WASM.ceilF32),
  rint: sameKind(WASM.nearestF32),
  min: extremum(WASM.minF32),
  max: extremum(WASM.maxF32),
  abs: (frame, args, method) => {
    if (method.resultKind >= KIND.float) return sameKind(WASM.absF32)(frame, args, method);
    const value = frame.atom(args[0]!);
    return select(negated(value), value, isLess(value, constant(value.kind, 0)));
  },
});
define(["java/lang/Integer", "java/lang/Long"], {
  bitCount: bitCounter(WASM.popcnt),
  numberOfLeadingZeros: bitCounter(WASM.clz),
  numberOfTrailingZeros: bitCounter(WASM.ctz),
  rotateLeft: rotation(WASM.rotl),
  rotateRight: rotation(WASM.rotr),
});
define(["java/lang/Float"], {
  floatToRawIntBits: instruction(WASM.bitsOfF32),
  intBitsToFloat: instruction(WASM.f32OfBits),
});
define(["java/lang/Double"], {
  doubleToRawLongBits: instruction(WASM.bitsOfF64),
  longBitsToDouble: instruction(WASM.f64OfBits),
});
define(["java/lang/Object"], {
  getClass: (_, [object]) => Object.assign(fixedWord(object!, 0, KIND.reference), { nonNull: true }),
});

/** An address as a base and an offset, which costs no instruction. */
function split(address: Value): [Value, number] {
  if (address.type === "constant" && address.number >= 0) return [ZERO, address.number];
  const [base, offset] = address.operands;
  const isSum = address.type === "operation" && address.op === WASM.add;
  // No address of the runtime is a negative number plus an offset.
  return isSum && offset!.type === "constant" && offset!.number >= 0 ? [base!, offset!.number] : [address, 0];
}

const get: Intrinsic = (_, [address], method) => {
  const { result } = signatureOf(method.descriptor);
  return load(kindOf(result), LOADS[result[0]!]!, ...split(address!));
};

/** The allocator writes only its own words and the headers of new objects. Other code may write any field. */
const put: Intrinsic = (frame, [address, value], method) => {
  frame.store(
    STORES[signatureOf(method.descriptor).parameters[1]![0]!]!,
    ...split(address!),
    value!,
    frame.method.owner.name === HEAP ? RAW : undefined,
  );
  return undefined;
};

/** Unlike raw memory, a view of a byte array is known to change nothing else, and may wait for memory. */
const getViewed: Intrinsic = (_, [bytes, index], method) => {
  const { result } = signatureOf(method.descriptor);
  const value = load(kindOf(result), LOADS[result]!, intOperation(WASM.add, bytes!, index!), ARRAY_ELEMENTS, "B");
  if (!index!.steady) value.probe = PROBE.element;
  return value;
};

const putViewed: Intrinsic = (frame, [bytes, index, value], method) => {
  const op = STORES[signatureOf(method.descriptor).parameters[2]!]!;
  frame.store(op, intOperation(WASM.add, bytes!, index!), ARRAY_ELEMENTS, value!, "B");
  return undefined;
};

function bulk(op: number): Intrinsic {
  return (frame, args) => {
    frame.settleLoads();
    frame.graph.add(statement("bulk", args, { op }));
    return undefined;
  };
}

/** The first parameter is an index into the function table, and the others are passed on. */
const callEntry: Intrinsic = (frame, [entry, ...args], method) => {
  const results: Kind[] = method.resultKind === KIND.void ? [] : [method.resultKind];
  const type = frame.unit.functions.typeIndex(method.parameterKinds.slice(1), results);
  return frame.callTable(type, method.resultKind, args, entry!);
};

/** Ends the current block. What follows is translated into a block that nothing leads to. */
export function trap({ graph }: Frame): undefined {
  graph.block.end("unreachable");
  graph.block = graph.newBlock();
  return undefined;
}

for (const type of ["Byte", "Short", "Char", "Int", "Long", "Float", "Double", "Object"])
  define([VM], { [`get${type}`]: get, [`put${type}`]: put });
for (const type of ["Short", "Int", "Long"])
  define([VM], { [`${type.toLowerCase()}At`]: getViewed, [`put${type}At`]: putViewed });
define([VM], {
  address: (frame, [object]) => {
    frame.usesAddresses = true;
    return operation(KIND.int, WASM.none, object!);
  },
  object: instruction(WASM.none),
  getWritten: (frame, args, method) => Object.assign(get(frame, args, method)!, { probe: PROBE.written }),
  isOutside: instruction(WASM.geU),
  copy: bulk(WASM.copy),
  fill: bulk(WASM.fill),
  call: callEntry,
  callObject: callEntry,
  callLong: callEntry,
  trap,
  rare: ({ graph }) => {
    graph.block.cold = true;
    return undefined;
  },
});

/** The result of a call of the library that only reflection could answer, if its arguments are constants. */
export function foldedCall({ unit }: Frame, method: Method, args: readonly Value[]): Value | undefined {
  const name = args.at(-1)?.meaning;
  if (typeof name !== "string") return undefined;
  if (method.fullName === "java/lang/Class.getPrimitiveClass") {
    const descriptor = Object.keys(PRIMITIVES).find((key) => PRIMITIVES[key]!.keyword === name);
    if (descriptor !== undefined)
      return constant(KIND.reference, unit.data.recordOf(unit.loader.load(`#${descriptor}`)));
  }
  const owner = args[1]?.meaning;
  if (method.fullName !== "jdk/internal/misc/Unsafe.objectFieldOffset" || !(owner instanceof JavaClass))
    return undefined;
  const field = findField(owner, name);
  return field && long(BigInt(field.offset));
}
