/** The instructions for constants, fields, arrays, new objects and tests of types. */
import { ACCESS } from "../classes/class-file.ts";
import type { Constant } from "../classes/constant-pool.ts";
import { descriptorOf, KIND, kindOf, OBJECT, shiftOf } from "../classes/descriptors.ts";
import { Unavailable } from "../errors.ts";
import { aligned, ARRAY_ELEMENTS, ARRAY_LENGTH, RECORD, typeMark } from "../layout.ts";
import { HEAP } from "../link/loader.ts";
import type { Field, JavaClass } from "../link/model.ts";
import { initialize, invoke, isInitialized } from "./calls.ts";
import type { Frame } from "./frame.ts";
import {
  constant,
  fixedWord,
  int,
  intOperation,
  load,
  LOADS,
  long,
  not,
  PROBE,
  RAW,
  STORES,
  type Value,
  variable,
  WASM,
  ZERO,
} from "./ir.ts";
import type { Unit } from "./unit.ts";

/** @throws Unavailable */
export function constantValue({ data, loader }: Unit, value: Constant): Value {
  if (value.tag === "int" || value.tag === "float" || value.tag === "double")
    return constant(KIND[value.tag], value.value);
  if (value.tag === "long") return long(value.value);
  if (value.tag === "string") return constant(KIND.reference, data.stringOf(value.value), value.value);
  if (value.tag !== "class") throw new Unavailable("java/lang/invoke/MethodHandle");
  const type = loader.load(value.name);
  return constant(KIND.reference, data.recordOf(type), type);
}

export function getStatic(frame: Frame, field: Field): Value {
  const { unit } = frame;
  if (field.constant !== undefined) return constantValue(unit, field.constant);
  const kind = kindOf(field.descriptor);
  const isFinal = (field.access & ACCESS.final) !== 0;
  // `System.setOut` and its like change final fields.
  if (isFinal && field.owner.inImage && field.offset !== 0 && field.owner.name !== "java/lang/System") {
    const known = isInitialized(unit, field.owner) && unit.image!.holds(field.offset);
    if (known && shiftOf(field.descriptor) === 2 && kind !== KIND.float)
      return constant(kind, unit.image!.word(field.offset));
  }
  initialize(frame, field.owner);
  const value = load(kind, LOADS[field.descriptor[0]!]!, ZERO, unit.data.addressOf(field), field);
  value.steady = true;
  return value;
}

export function putStatic(frame: Frame, field: Field): void {
  if (field.constant !== undefined) return void frame.pop();
  initialize(frame, field.owner);
  frame.store(STORES[field.descriptor[0]!]!, ZERO, frame.unit.data.addressOf(field), frame.pop(), field);
}

export function getField(frame: Frame, field: Field): Value {
  const object = frame.nonNull(frame.pop());
  const value = load(kindOf(field.descriptor), LOADS[field.descriptor[0]!]!, object, field.offset, field);
  if (frame.graph.isFirstTouch(object)) value.probe = PROBE.object;
  value.steady = object.steady && (field.descriptor === "I" || field.descriptor.startsWith("["));
  return value;
}

export function putField(frame: Frame, field: Field): void {
  const value = frame.pop();
  frame.store(STORES[field.descriptor[0]!]!, frame.nonNull(frame.pop()), field.offset, value, field);
}

/** Checks an index, and returns the element's address as a base and an offset. Null fails as an empty array does. */
function element(frame: Frame, array: Value, index: Value, shift: number): [Value, number] {
  const { graph } = frame;
  const i = frame.atom(index);
  const variables = array.type === "variable" && i.type === "variable";
  if (!variables || !graph.knows(array.number, i.number)) {
    const length = fixedWord(array, ARRAY_LENGTH);
    // A short array that is indexed by constants is used like an object.
    if (i.type === "constant" && graph.isFirstTouch(array)) length.probe = PROBE.object;
    frame.check("throwIndex", intOperation(WASM.geU, i, length), array, i);
    if (array.type === "variable") graph.learn(array.number, variables ? i.number : -1);
  }
  if (i.type === "constant" && i.number >= 0 && i.number < 2 ** 24)
    return [array, ARRAY_ELEMENTS + (i.number << shift)];
  return [intOperation(WASM.add, array, shift === 0 ? i : intOperation(WASM.shl, i, int(shift))), ARRAY_ELEMENTS];
}

export function loadElement(frame: Frame, descriptor: string): Value {
  const index = frame.pop();
  const [address, offset] = element(frame, frame.atom(frame.pop()), index, shiftOf(descriptor));
  const value = load(kindOf(descriptor), LOADS[descriptor]!, address, offset, descriptor);
  if (!index.steady && frame.unit.role !== "tool") value.probe = PROBE.element;
  return value;
}

export function storeElement(frame: Frame, descriptor: string): void {
  const { data, loader, role } = frame.unit;
  let value = frame.pop();
  const index = frame.pop();
  const array = frame.atom(frame.pop());
  const [address, offset] = element(frame, array, index, shiftOf(descriptor));
  const isNull = value.type === "constant" && value.number === 0;
  if (descriptor === "L" && role !== "tool" && !isNull) {
    value = frame.atom(value);
    const component = frame.atom(fixedWord(fixedWord(array, 0), RECORD.component));
    const differs = (record: Value): Value => intOperation(WASM.ne, component, record);
    const guard = intOperation(
      WASM.and,
      differs(int(data.recordOf(loader.load(OBJECT)))),
      differs(fixedWord(value, 0)),
    );
    frame.call(loader.helper("checkStore"), [component, value], { guard, collects: false });
  }
  frame.store(STORES[descriptor]!, address, offset, value, descriptor);
}

function allocate(frame: Frame, helper: string, args: readonly Value[]): Value {
  const object = frame.atom(invoke(frame, frame.unit.loader.helper(helper, HEAP), args)!);
  return object.type === "variable" ? variable(KIND.reference, object.number, true, true) : object;
}

export function newObject(frame: Frame, type: JavaClass): Value {
  initialize(frame, type);
  return allocate(frame, "newObject", [int(frame.unit.data.recordOf(type)), int(aligned(type.size))]);
}

export function newArray(frame: Frame, type: JavaClass, length: Value): Value {
  const shift = shiftOf(descriptorOf(type.component!.name));
  return allocate(frame, "newArray", [int(frame.unit.data.recordOf(type)), length, int(shift)]);
}

export function newArrays(frame: Frame, type: JavaClass, dimensions: number): Value {
  const { loader, data } = frame.unit;
  frame.settleLoads();
  const lengths = frame.popAll(dimensions);
  const list = newArray(frame, loader.load("[I"), int(dimensions));
  lengths.forEach((length, i) => frame.store(WASM.store, list, ARRAY_ELEMENTS + 4 * i, length, RAW));
  return frame.call(loader.helper("newArrays"), [int(data.recordOf(type)), list, ZERO])!;
}

/** Whether all instances of a type have exactly that class. */
function isExact(type: JavaClass): boolean {
  if (type.component !== undefined)
    return type.component.is(ACCESS.final) && (type.component.component === undefined || isExact(type.component));
  if (type.is(ACCESS.final)) return true;
  return (
    !type.inImage && !type.open && type.instances.length === 1 && type.instantiated && type.superclass !== undefined
  );
}

/** 1 or 0. Null needs no test of its own: the zeros at address 0 match no class. */
export function isInstance(frame: Frame, object: Value, type: JavaClass, probe = false): Value {
  const { data, loader } = frame.unit;
  if (type.name === OBJECT) return not(not(object));
  const record = data.recordOf(type);
  const actual = fixedWord(object, 0);
  if (probe) actual.probe = PROBE.object;
  if (isExact(type)) return intOperation(WASM.eq, actual, int(record));
  if (type.component !== undefined)
    return frame.call(loader.helper("isArrayOf"), [actual, int(record)], { collects: false })!;
  return intOperation(WASM.eq, fixedWord(fixedWord(actual, RECORD.row), 4 * type.typeId), int(typeMark(type.typeId)));
}

export function cast(frame: Frame, value: Value, type: JavaClass): Value {
  if (type.name === OBJECT || (value.type === "constant" && value.number === 0)) return value;
  const { data, loader } = frame.unit;
  const object = frame.atom(value);
  const record = int(data.recordOf(type));
  if (type.component === undefined || isExact(type))
    frame.check("throwCast", not(isInstance(frame, object, type, frame.graph.isFirstTouch(object))), object, record);
  else {
    const guard = intOperation(WASM.ne, fixedWord(object, 0), record);
    frame.call(loader.helper("checkArrayCast"), [object, record], { guard, collects: false });
  }
  return object;
}
