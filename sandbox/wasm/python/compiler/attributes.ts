/** Attributes. The interpreter has cached where each one is, and for which version of which class. */
import { type Code, either, i32, I32 } from "../../binary/code.ts";
import { containerAt, dropBorrowed, overwrite, takeAt } from "./containers.ts";
import type { Emitter } from "./emitter.ts";
import { INTS, isOnly } from "./feedback.ts";
import { Unsupported } from "./heap.ts";
import { CLASS, CLASS_FLAG, DICT, KEYS, MODULE, TYPE } from "./layout.ts";
import { cpython } from "./linkage.ts";
import { typeOf } from "./objects.ts";
import { OPCODES } from "./opcodes.ts";
import { intAt, objectAt, operandAt, seenAt } from "./unboxing.ts";
import { borrowed, objectConstant, type ObjectValue, type Value } from "./values.ts";
import type { Translation } from "./variables.ts";

/** Offsets from the instruction. */
const CACHE = { version: 4, offset: 8, keysVersion: 8, object: 12 } as const;
/** Offsets in the values that follow an instance, and that of its dictionary before it. */
const VALUES = { capacity: 0, size: 1, valid: 3, items: 4, dict: -12 } as const;

const formOf = (e: Emitter): string => OPCODES[e.heap.memory.u8(e.instruction.address)]?.form ?? "";
const cached = (e: Emitter, offset: number): number => e.heap.word(e.instruction.address, offset);
const cachedOffset = (e: Emitter): number => e.heap.half(e.instruction.address + CACHE.offset);

/** The class that was seen, if the cache is about its present version. */
function cachedClass(e: Emitter): number | undefined {
  const type = containerAt(e, 0);
  const version = type === undefined ? 0 : e.heap.word(type, CLASS.version);
  return version !== 0 && version === cached(e, CACHE.version) ? type : undefined;
}

function guardClass(e: Emitter, type: number, hasValues: boolean): Code {
  const isImmutable = (e.heap.word(type, CLASS.flags) & CLASS_FLAG.immutable) !== 0;
  const object = objectAt(e, 0, isImmutable ? type : undefined);
  if (!isImmutable) e.guardNot(i32.ne(i32.load(typeOf(object), CLASS.version), cached(e, CACHE.version)));
  if (hasValues) e.guard(i32.load8(object, e.heap.word(type, CLASS.basicSize) + VALUES.valid));
  return object;
}

function ofModule(e: Emitter, name: number): Value | undefined {
  const { heap } = e;
  const module = operandAt(e, 0).identity;
  if (containerAt(e, 0) !== TYPE.module || module <= 0) return undefined;
  const dict = heap.word(module, MODULE.dict);
  const [place, version] = [heap.placesIn(dict)?.get(name), heap.word(heap.word(dict, DICT.keys), KEYS.version)];
  if (place === undefined || version === 0) return undefined;
  e.guardNot(i32.ne(objectAt(e, 0), module));
  e.guardNot(i32.ne(i32.load(i32.load(i32.of(dict), DICT.keys), KEYS.version), version));
  // It could be a global that is in a register.
  if (dict === e.around.region.globals) throw new Unsupported("a module reads itself");
  return borrowed(e.temporary(I32, i32.load(i32.of(place))));
}

/** Pushes a method and its receiver, if the cache has it. */
function loadsMethod(e: Emitter, form: string): boolean {
  const { heap } = e;
  const isInt = e.peek().kind === "int" && e.site.level === 0 && isOnly(seenAt(e, 0), INTS);
  const type = isInt && heap.word(TYPE.int, CLASS.version) === cached(e, CACHE.version) ? TYPE.int : cachedClass(e);
  const hasValues = form === "LOAD_ATTR_METHOD_WITH_VALUES";
  if (type === undefined || (!hasValues && form !== "LOAD_ATTR_METHOD_NO_DICT")) return false;
  if (isInt) intAt(e, 0);
  else guardClass(e, type, hasValues);
  if (hasValues) {
    const keys = i32.load(i32.of(type), CLASS.sharedKeys);
    e.guardNot(i32.ne(i32.load(keys, KEYS.version), cached(e, CACHE.keysVersion)));
  }
  const method = heap.pin(cached(e, CACHE.object));
  e.push(objectConstant(method, heap.typeOf(method)), ...e.pop(1));
  return true;
}

const loadAttribute: Translation = (e, operand) => {
  const [form, name, type] = [formOf(e), e.around.name(operand >> 1), cachedClass(e)];
  if (operand & 1 && loadsMethod(e, form)) return;
  let value = form === "LOAD_ATTR_MODULE" ? ofModule(e, name) : undefined;
  if (type !== undefined && (form === "LOAD_ATTR_INSTANCE_VALUE" || form === "LOAD_ATTR_SLOT")) {
    const object = e.temporary(I32, i32.load(guardClass(e, type, form !== "LOAD_ATTR_SLOT"), cachedOffset(e)));
    e.guard(object);
    value = { ...borrowed(object), isScattered: true };
  }
  if (value === undefined) e.computeObject(1, (object) => cpython.PyObject_GetAttr(object, i32.of(name)));
  else e.finish(1, value);
  if (!(operand & 1)) return;
  e.push({ ...(e.pop(1)[0] as ObjectValue), isUnseen: value === undefined }, { kind: "empty" });
};

/** An instance remembers the order in which it got its attributes. */
function noteInsertion(e: Emitter, object: Code, type: number): Code {
  const values = e.heap.word(type, CLASS.basicSize);
  const size = i32.load8(object, values + VALUES.size);
  const order = i32.add(i32.add(object, i32.shl(i32.load8(object, values + VALUES.capacity), 2)), size);
  return [
    i32.store8(order, values + VALUES.items, i32.of((cachedOffset(e) - values - VALUES.items) / 4)),
    i32.store8(object, values + VALUES.size, i32.add(size, 1)),
  ];
}

const storeAttribute: Translation = (e, index) => {
  const [form, type] = [formOf(e), cachedClass(e)];
  const hasValues = form === "STORE_ATTR_INSTANCE_VALUE";
  if (type === undefined || (!hasValues && form !== "STORE_ATTR_SLOT") || e.site.freesObjects)
    return void e.perform(2, (value, object) => cpython.PyObject_SetAttr(object, i32.of(e.around.name(index)), value));
  const object = guardClass(e, type, hasValues);
  if (hasValues) e.guardNot(i32.load(i32.add(object, VALUES.dict)));
  const [place, seen] = [e.temporary(I32, i32.add(object, cachedOffset(e))), seenAt(e, 1)];
  dropBorrowed(e, 1);
  const taken = takeAt(e, 1);
  const value = taken.kind === "object" ? e.own(taken) : taken;
  e.secure();
  const first = e.aside(() =>
    e.emit(i32.store(place, 0, e.own(value, true).code), hasValues ? noteInsertion(e, object, type) : []),
  );
  e.act(
    either(
      i32.load(place),
      e.aside(() => overwrite(e, place, value, seen)),
      first,
    ),
  );
  e.finish(2);
};

export const ATTRIBUTES: Readonly<Record<string, Translation>> = {
  LOAD_ATTR: loadAttribute,
  STORE_ATTR: storeAttribute,
};
