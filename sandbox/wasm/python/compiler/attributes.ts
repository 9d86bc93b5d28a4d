/** Attributes. The interpreter has cached where each one is, and for which version of which class. */
import { type Code, either, i32, I32 } from "../../binary/code.ts";
import { classValueAt, guardVersion } from "./classes.ts";
import { containerAt, dropBorrowed, overwrite, takeAt } from "./containers.ts";
import type { Emitter } from "./emitter.ts";
import { INTS, isOnly } from "./feedback.ts";
import { Unsupported } from "./heap.ts";
import { CLASS, CLASS_FLAG, DICT, KEYS, MODULE, OBJECT, TYPE, VALUES } from "./layout.ts";
import { cpython } from "./linkage.ts";
import { noteInsertion, typeOf } from "./objects.ts";
import { OPCODES } from "./opcodes.ts";
import { intAt, objectAt, operandAt, seenAt } from "./unboxing.ts";
import { borrowed, type Field, objectConstant, type ObjectValue, type UnbuiltValue, type Value } from "./values.ts";
import { constantOf, type Translation } from "./variables.ts";

/** Offsets from the instruction. */
const CACHE = { version: 4, offset: 8, keysVersion: 8, object: 12 } as const;

const formOf = (e: Emitter): string => OPCODES[e.heap.memory.u8(e.instruction.address)]?.form ?? "";
const cached = (e: Emitter, offset: number): number => e.heap.word(e.instruction.address, offset);
const cachedOffset = (e: Emitter): number => e.heap.half(e.instruction.address + CACHE.offset);

/** The class that was seen, if the cache is about its present version. */
function cachedClass(e: Emitter): number | undefined {
  const type = containerAt(e, 0);
  return isCached(e, type) ? type : undefined;
}

function isCached(e: Emitter, type: number | undefined): type is number {
  const version = type === undefined ? 0 : e.heap.word(type, CLASS.version);
  return version !== 0 && version === cached(e, CACHE.version);
}

/** Where instances of the class have this instruction's attribute. */
export function fieldOf(e: Emitter, type: number): Field | undefined {
  const isField = /_(SLOT|INSTANCE_VALUE)$/.test(formOf(e)) && isCached(e, type);
  return isField ? { offset: cachedOffset(e), isSlot: formOf(e).endsWith("SLOT") } : undefined;
}

/** The function of the class's property. */
export const cachedGetter = (e: Emitter, type: number | undefined): number | undefined =>
  formOf(e) === "LOAD_ATTR_PROPERTY" && isCached(e, type) ? e.heap.pin(cached(e, CACHE.object)) : undefined;

/** No instance has got an attribute that hides the one of the class. */
function guardKeys(e: Emitter, type: number): void {
  const keys = i32.load(i32.of(type), CLASS.sharedKeys);
  e.guardNot(i32.ne(i32.load(keys, KEYS.version), cached(e, CACHE.keysVersion)));
}

/** The cached attribute of the class, which holds until the class changes. */
function classAttribute(e: Emitter): Value {
  const object = cached(e, CACHE.object);
  // Keeping any other object for the rest of the run could delay its finalizer.
  const isPlain = ([TYPE.int, TYPE.float, TYPE.function] as number[]).includes(e.heap.typeOf(object));
  return isPlain ? constantOf(e, e.heap.pin(object)) : borrowed(i32.of(object));
}

function ofClass(e: Emitter): Value | undefined {
  const type = e.site.level === 0 ? classValueAt(e, 0) : undefined;
  if (!isCached(e, type)) return undefined;
  guardVersion(e, i32.of(type), type);
  return classAttribute(e);
}

/** What `LOAD_ATTR` pushes for an unbuilt instance, if that needs no object. */
export function unbuiltAttribute(e: Emitter, instance: UnbuiltValue, operand: number): readonly Value[] | undefined {
  const [form, { type, items, fields }] = [formOf(e), instance];
  if (type === TYPE.tuple || e.site.level > 0 || !isCached(e, type)) return undefined;
  if (/_(NO_DICT|WITH_VALUES)$/.test(form)) {
    if (form.endsWith("VALUES")) guardKeys(e, type);
    return operand & 1 ? [classAttribute(e), instance] : [classAttribute(e)];
  }
  const offset = fieldOf(e, type)?.offset;
  const value =
    offset === OBJECT.type
      ? objectConstant(type, TYPE.type)
      : items[fields.findIndex((each) => each.offset === offset)];
  return value && (operand & 1 ? [value, { kind: "empty" }] : [value]);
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
  if (hasValues) guardKeys(e, type);
  const method = heap.pin(cached(e, CACHE.object));
  e.push(objectConstant(method, heap.typeOf(method)), ...e.pop(1));
  return true;
}

const loadAttribute: Translation = (e, operand) => {
  const [form, name, type] = [formOf(e), e.around.name(operand >> 1), cachedClass(e)];
  if (operand & 1 && loadsMethod(e, form)) return;
  let value = form === "LOAD_ATTR_MODULE" ? ofModule(e, name) : form === "LOAD_ATTR_CLASS" ? ofClass(e) : undefined;
  if (type !== undefined && form.startsWith("LOAD_ATTR_NONDESCRIPTOR")) {
    guardClass(e, type, form.endsWith("VALUES"));
    if (form.endsWith("VALUES")) guardKeys(e, type);
    value = classAttribute(e);
  }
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
    e.emit(
      i32.store(place, 0, e.own(value, true).code),
      hasValues ? noteInsertion(object, e.heap.word(type, CLASS.basicSize), cachedOffset(e)) : [],
    ),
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
