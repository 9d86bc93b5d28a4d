/** The helpers that make, read, overwrite and free numbers, and the arithmetic that is too long to be inlined. */
import {
  type Code,
  either,
  f64,
  i32,
  I32,
  i64,
  I64,
  type Local,
  rarely,
  repeat,
  ret,
  select,
  set,
  tee,
  when,
} from "../../../binary/code.ts";
import { hasRoomFor } from "../../allocator.ts";
import {
  CLASS,
  CLASS_FLAG,
  FREE_TUPLES,
  TUPLE,
  FLOAT,
  FREE_LIST_MAX,
  INT,
  INTERPRETER,
  OBJECT,
  SHARED_INT_BITS,
  STATE,
  THREAD,
  TYPE,
  WORKSPACE,
} from "../layout.ts";
import { cpython, own, session } from "../linkage.ts";
import {
  ABSENT,
  all,
  any,
  at,
  compactValue,
  decref,
  DIGIT_BITS,
  DIGIT_MASK,
  hasType,
  increase,
  incref,
  inWorkspace,
  isCompact,
  isImmortal,
  isOutOfRange,
  isSmall,
  isSole,
  itemsOf,
  setWord,
  sizeOf,
  smallInt,
  thread,
  typeOf,
  word,
} from "../objects.ts";
import { define, type Definitions } from "./define.ts";

const interpreter = i32.load(thread, THREAD.interpreter);
const absolute = (value: Code): Code => select(i64.lt(value, 0), i64.sub(i64.of(0), value), value);
const digit = (object: Code, index: number): Code => i64.load32(object, INT.digits + 4 * index);

/** Takes 16 bytes from one of CPython's free lists. */
const allocate = (object: Local, state: Local, list: number): Code =>
  either(
    tee(object, i32.load(tee(state, interpreter), list)),
    [i32.store(state, list, i32.load(object)), increase(state, list + 4, -1)],
    set(object, cpython.PyObject_Malloc(i32.of(16))),
  );

const free = (object: Code, state: Local, list: number): Code =>
  either(
    i32.lt(i32.load(tee(state, interpreter), list + 4), FREE_LIST_MAX),
    [i32.store(object, 0, i32.load(state, list)), i32.store(state, list, object), increase(state, list + 4, 1)],
    cpython.PyObject_Free(object),
  );

const initialize = (object: Code, type: number): Code => i64.store(object, 0, i64.of((BigInt(type) << 32n) | 1n));

const countDigits = (magnitude: Code): Code =>
  i32.add(i32.add(i64.gtU(magnitude, DIGIT_MASK), i64.geU(magnitude, 2n ** 60n)), 1);

const writeDigits = (object: Code, value: Code, magnitude: Code, digits: Code): Code => [
  i32.store(object, INT.tag, i32.or(i32.shl(digits, 3), i32.shl(i64.lt(value, 0), 1))),
  i32.store(object, INT.digits, i32.and(i32.wrap(magnitude), DIGIT_MASK)),
  when(
    i32.gt(digits, 1),
    i32.store(object, INT.digits + 4, i32.and(i32.wrap(i64.shrU(magnitude, DIGIT_BITS)), DIGIT_MASK)),
    rarely(i32.gt(digits, 2), i32.store(object, INT.digits + 8, i32.wrap(i64.shrU(magnitude, 2 * DIGIT_BITS)))),
  ),
];

/** Gives an integer that nothing else refers to another value, if it has room for it, and then runs `done`. */
const overwrite = (object: Code, value: Code, magnitude: Local, digits: Local, done: Code): Code =>
  when(
    all(
      any(
        i32.leU(tee(digits, countDigits(tee(magnitude, absolute(value)))), i32.shrU(i32.load(object, INT.tag), 3)),
        hasRoomFor(object, INT.digits + 12),
      ),
      i32.eqz(isSmall(value)),
      i32.eqz(isOutOfRange(value)),
    ),
    writeDigits(object, value, magnitude, digits),
    done,
  );

const valueOf = (object: Code): Code => either(isCompact(object), compactValue(object), own.intValue(object), I64);

const sharedPlace = (value: Code): Code =>
  at(
    inWorkspace(i32.of(WORKSPACE.sharedInts)),
    i32.and(i32.wrap(i64.xor(value, i64.shrU(value, 23))), 2 ** SHARED_INT_BITS - 1),
  );

/** Objects of a built-in class that the collector does not know refer to nothing with a finalizer. */
const isAtom = (type: Code): Code =>
  i32.eqz(
    any(
      i32.and(i32.load(type, CLASS.flags), CLASS_FLAG.heap | CLASS_FLAG.collected),
      i32.load(type, CLASS.weakReferences),
    ),
  );

const tupleList = (size: Code): Code => i32.add(interpreter, i32.shl(size, 3));

/** Frees a number and runs `done`, or does nothing. */
const freeNumber = (object: Code, state: Local, done: Code): Code => [
  when(
    hasType(object, TYPE.int),
    either(isCompact(object), free(object, state, INTERPRETER.freeInts), cpython.PyObject_Free(object)),
    done,
  ),
  when(hasType(object, TYPE.float), free(object, state, INTERPRETER.freeFloats), done),
];

export const NUMBERS = {
  newInt: define("iiil", (value, object, state, digits, magnitude) => [
    when(isSmall(value), ret(smallInt(value))),
    rarely(
      isOutOfRange(value),
      set(object, i32.load(i32.shl(i64.lt(value, 0), 2), STATE.infinities)),
      incref(object),
      ret(object),
    ),
    either(
      i32.eq(tee(digits, countDigits(tee(magnitude, absolute(value)))), 1),
      allocate(object, state, INTERPRETER.freeInts),
      set(object, cpython.PyObject_Malloc(at(i32.of(INT.digits), digits))),
    ),
    initialize(object, TYPE.int),
    writeDigits(object, value, magnitude, digits),
    object,
  ]),

  /**
   * For containers. The interpreter copies pointers where compiled code copies values, so a table with few different
   * numbers would otherwise take five times the memory.
   */
  sharedInt: define("iii", (value, place, old, object) => [
    when(any(isSmall(value), isOutOfRange(value)), ret(own.newInt(value))),
    when(
      tee(old, i32.load(tee(place, sharedPlace(value)))),
      when(i64.eq(valueOf(old), value), increase(old, OBJECT.references, 1), ret(old)),
      decref(old, own.destroyNow(old)),
    ),
    i32.store(place, 0, tee(object, own.newInt(value))),
    i32.store(object, OBJECT.references, i32.of(2)),
    object,
  ]),

  newFloat: define("ii", (value, object, state) => [
    allocate(object, state, INTERPRETER.freeFloats),
    initialize(object, TYPE.float),
    f64.store(object, FLOAT.value, value),
    object,
  ]),

  /** The value of an `int`, or `ABSENT` if it is too large. */
  intValue: define("il", (object, tag, value) => [
    when(isCompact(object), ret(compactValue(object))),
    set(value, i64.or(digit(object, 0), i64.shl(digit(object, 1), DIGIT_BITS))),
    when(
      i32.geU(tee(tag, i32.load(object, INT.tag)), 24),
      // The range has one more negative number than positive ones.
      when(
        any(i32.geU(tag, 32), i64.gtU(digit(object, 2), i64.add(i64.extendU(all(i32.eq(tag, 26), i64.eqz(value))), 3))),
        ret(i64.of(ABSENT)),
      ),
      set(value, i64.or(value, i64.shl(digit(object, 2), 2 * DIGIT_BITS))),
    ),
    select(i32.and(tag, 2), i64.sub(i64.of(0), value), value),
  ]),

  /** Compiled code can change whether two numbers are one object only if they are equal. Huge ones count as equal. */
  watchIdentity: define("l", (a, b, value) => [
    when(any(i32.eqz(word(STATE.watchesIdentity)), i32.ne(typeOf(a), typeOf(b))), ret()),
    when(
      either(
        hasType(a, TYPE.int),
        all(i64.eq(tee(value, own.intValue(a)), own.intValue(b)), i32.eqz(isSmall(value))),
        f64.eq(f64.load(a, FLOAT.value), f64.load(b, FLOAT.value)),
        I32,
      ),
      session.sawIdentity(),
    ),
  ]),

  /** Replaces an item of a container. The result is that of `destroy`. */
  storeInt: define("iiil", (place, value, old, shared, digits, magnitude) => [
    set(old, i32.load(place)),
    when(
      all(hasType(old, TYPE.int), i32.eq(i32.load(old, INT.tag), 16)),
      when(i64.eq(i64.or(digit(old, 0), i64.shl(digit(old, 1), DIGIT_BITS)), value), ret(i32.of(0))),
    ),
    when(
      all(hasType(old, TYPE.int), i32.eq(i32.load(old), 2)),
      when(
        i32.eq(i32.load(tee(shared, sharedPlace(valueOf(old)))), old),
        i32.store(shared, 0, i32.of(0)),
        i32.store(old, OBJECT.references, i32.of(1)),
      ),
    ),
    when(isSole(old, TYPE.int), overwrite(old, value, magnitude, digits, ret(i32.of(0)))),
    i32.store(place, 0, own.sharedInt(value)),
    decref(old, ret(own.destroy(old))),
    i32.of(0),
  ]),

  /** Replaces a number, an immortal object or nothing. `tag` is 1 in a frame, and otherwise 0. */
  storeIntVariable: define("iiil", (place, value, tag, old, object, digits, magnitude) => [
    set(old, i32.load(place)),
    set(old, select(i32.and(old, 1), i32.of(0), old)),
    when(isSole(old, TYPE.int), overwrite(old, value, magnitude, digits, ret())),
    set(object, own.newInt(value)),
    i32.store(place, 0, i32.or(object, i32.and(tag, isImmortal(object)))),
    when(old, decref(old, own.destroyNow(old))),
  ]),

  /** Replaces an item or a variable. The result is that of `destroy`. */
  storeFloat: define("i", (place, value, tag, old) => [
    set(old, i32.load(place)),
    set(old, select(i32.and(old, tag), i32.of(0), old)),
    when(isSole(old, TYPE.float), f64.store(old, FLOAT.value, value), ret(i32.of(0))),
    i32.store(place, 0, own.newFloat(value)),
    when(old, decref(old, ret(own.destroy(old)))),
    i32.of(0),
  ]),

  /** Takes over the references at the address. As in the interpreter, the collector ignores a tuple of atoms. */
  newTuple: define("iiiii", (items, size, list, tuple, index, item, flags) => {
    const usually = ret(cpython._PyTuple_FromStackRefStealOnSuccess(items, size));
    return [
      rarely(i32.geU(i32.sub(size, 1), FREE_TUPLES.sizeMax), usually),
      when(i32.eqz(tee(tuple, i32.load(tee(list, tupleList(size)), INTERPRETER.freeInts))), usually),
      repeat(
        i32.lt(index, size),
        i32.store(at(tuple, index), TUPLE.items, tee(item, i32.load(at(items, index)))),
        set(flags, i32.or(flags, i32.load(typeOf(item), CLASS.flags))),
        set(index, i32.add(index, 1)),
      ),
      when(i32.and(flags, CLASS_FLAG.collected), usually),
      i32.store(list, INTERPRETER.freeInts, i32.load(tuple)),
      increase(list, INTERPRETER.freeInts + 4, -1),
      i32.store(tuple, OBJECT.references, i32.of(1)),
      i32.store(tuple, TUPLE.hash, i32.of(-1)),
      tuple,
    ];
  }),

  /**
   * Frees an object that has lost its last reference, if that can run no Python code. Otherwise the object is put aside
   * and the result is 1: compiled code then leaves, so that a finalizer finds every variable in its place.
   */
  destroy: define("iiiii", (object, type, left, items, item, state) => [
    freeNumber(object, state, ret(i32.of(0))),
    set(type, typeOf(object)),
    set(left, i32.eqz(isAtom(type))),
    when(
      any(i32.eq(type, TYPE.list), i32.eq(type, TYPE.tuple)),
      set(items, itemsOf(object)),
      set(left, sizeOf(object)),
      repeat(
        either(
          left,
          any(
            [set(type, typeOf(tee(item, i32.load(at(items, i32.sub(left, 1)))))), isAtom(type)],
            i32.gt(i32.load(item), sizeOf(object)),
          ),
          i32.of(0),
          I32,
        ),
        set(left, i32.sub(left, 1)),
      ),
    ),
    when(i32.eqz(left), own.destroyNow(object), ret(i32.of(0))),
    i32.store(at(inWorkspace(i32.of(WORKSPACE.doomed)), word(STATE.doomed)), 0, object),
    setWord(STATE.doomed, i32.add(word(STATE.doomed), 1)),
    i32.of(1),
  ]),

  destroyNow: define("iii", (object, state, left, item) => [
    freeNumber(object, state, ret()),
    when(
      hasType(object, TYPE.tuple),
      when(
        all(
          i32.eqz(i32.load(i32.add(object, TUPLE.tracked))),
          i32.ltU(i32.sub(sizeOf(object), 1), FREE_TUPLES.sizeMax),
        ),
        set(left, sizeOf(object)),
        when(
          i32.lt(i32.load(tee(state, tupleList(left)), INTERPRETER.freeInts + 4), FREE_TUPLES.countMax),
          repeat(
            left,
            set(item, i32.load(at(object, tee(left, i32.sub(left, 1))), TUPLE.items)),
            // Only CPython can free a long chain of tuples without a deep recursion.
            decref(item, either(hasType(item, TYPE.tuple), cpython._Py_Dealloc(item), own.destroyNow(item))),
          ),
          i32.store(object, 0, i32.load(state, INTERPRETER.freeInts)),
          i32.store(state, INTERPRETER.freeInts, object),
          increase(state, INTERPRETER.freeInts + 4, 1),
          ret(),
        ),
      ),
    ),
    cpython._Py_Dealloc(object),
  ]),

  /** A sum of which an operand or the result is out of range. It is `ABSENT` unless it is an infinity. */
  addInfinite: define("", (a, b) => [
    when(i32.eqz(isOutOfRange(b)), ret(select(isOutOfRange(a), a, i64.of(ABSENT)))),
    select(any(i32.eqz(isOutOfRange(a)), i64.eq(a, b)), b, i64.of(ABSENT)),
  ]),

  /** For 0 ≤ base < m and exponent ≥ 0. */
  powerModulo: define("l", (base, exponent, m, result) => [
    set(result, i64.extendU(i64.ne(m, 1))),
    repeat(
      i64.ne(exponent, 0),
      when(i32.and(i32.wrap(exponent), 1), set(result, own.multiplyModulo(result, base, m))),
      set(base, own.multiplyModulo(base, base, m)),
      set(exponent, i64.shrU(exponent, 1)),
    ),
    result,
  ]),

  gcd: define("l", (a, b, rest) => [
    set(a, absolute(a)),
    set(b, absolute(b)),
    repeat(i64.ne(b, 0), set(rest, i64.remU(a, b)), set(a, b), set(b, rest)),
    a,
  ]),
} satisfies Definitions;
