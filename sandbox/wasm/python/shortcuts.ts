/** Shortcuts in the functions of CPython in which contest programs spend most time. Each gives the usual result. */
import {
  br,
  brIf,
  call,
  callIndirect,
  type Code,
  drop,
  either,
  END,
  i32,
  i64,
  type Local,
  openBlock,
  openLoop,
  rarely,
  repeat,
  ret,
  select,
  set,
  tee,
  when,
} from "../binary/code.ts";
import { ALLOCATOR } from "./allocator.ts";
import {
  BYTES,
  CLASS,
  CLASS_FLAG,
  CODE,
  COUNTER,
  FRAME,
  FUNCTION,
  GENERATOR,
  HOOK,
  INT,
  INTERPRETER,
  ITERATOR,
  LIST,
  MAP,
  STATE,
  STRING,
  TABLE_ENTRIES,
  THREAD,
  TUPLE,
  TYPE,
} from "./compiler/layout.ts";
import {
  all,
  any,
  at,
  decref,
  DIGIT_BITS,
  incref,
  hasType,
  isAscii,
  isNumber,
  setWord,
  sizeOf,
  smallInt,
  typeOf,
  word,
} from "./compiler/objects.ts";
import { opcodeOf } from "./compiler/opcodes.ts";
import { DIGITS_MAX, MINUS, NEWLINE, ZERO } from "./compiler/runtime/text.ts";
import { DECLINED } from "./compiler/runtime/entries.ts";
import { callHook, cStack, moveCStack, prefix, type Prefixes, TYPE_BY_ARITY } from "./prefix.ts";

const CPYTHON = {
  shiftLeft: 898,
  add: 902,
  toInt: 932,
  iteratorOf: 946,
  next: 947,
  callFunction: 1_217,
  nextOfGenerator: 1_622,
  writeToFile: 1_684,
  traverseList: 1_932,
  newInt: 2_000,
  deallocateInt: 2_043,
  textOfInt: 2_044,
  dictContains: 2_156,
  deallocate: 2_417,
  toText: 2_427,
  newText: 3_136,
  nextOfMap: 3_725,
  sum: 3_779,
  hasFailed: 4_130,
  collect: 4_215,
  collectAutomatically: 4_227,
  writeText: 9_245,
  isTerminal: 13_770,
} as const;

/** Takes digits with an optional minus sign and an optional line break. */
const toInt = prefix("iiiil", (text, place, end, isNegative, digit, value) => {
  const usually = Symbol();
  return [
    openBlock(usually),
    brIf(usually, i32.eqz(text)),
    brIf(usually, i32.eqz(i32.or(hasType(text, TYPE.bytes), all(hasType(text, TYPE.str), isAscii(text))))),
    set(place, i32.add(text, select(hasType(text, TYPE.bytes), i32.of(BYTES.data), i32.of(STRING.asciiData)))),
    set(end, i32.add(place, sizeOf(text))),
    set(place, i32.add(place, tee(isNegative, i32.eq(i32.load8(place), MINUS)))),
    set(end, i32.sub(end, i32.eq(i32.load8(i32.sub(end, 1)), NEWLINE))),
    brIf(usually, i32.geU(i32.sub(i32.sub(end, place), 1), DIGITS_MAX)),
    repeat(
      i32.ne(place, end),
      brIf(usually, i32.gtU(tee(digit, i32.sub(i32.load8(place), ZERO)), 9)),
      set(value, i64.add(i64.mul(value, 10), i64.extendU(digit))),
      set(place, i32.add(place, 1)),
    ),
    ret(call(CPYTHON.newInt, select(isNegative, i64.sub(i64.of(0), value), value))),
    END,
  ];
});

/** For magnitudes from 10 to 2^60. CPython has preallocated strings for single digits. */
const textOfInt = prefix("iiill", (number, tag, length, text, value, rest) =>
  when(
    i32.ltU(i32.sub(tee(tag, i32.load(number, INT.tag)), 8), 16),
    set(value, i64.load32(number, INT.digits)),
    when(i32.ge(tag, 16), set(value, i64.or(value, i64.shl(i64.load32(number, INT.digits + 4), DIGIT_BITS)))),
    when(
      i64.ge(value, 10),
      set(length, i32.add(i32.shrU(i32.and(tag, 2), 1), 2)),
      set(rest, i64.of(100)),
      repeat(i64.leU(rest, value), set(length, i32.add(length, 1)), set(rest, i64.mul(rest, 10))),
      when(i32.eqz(tee(text, call(CPYTHON.newText, length, i32.of(127)))), ret(text)),
      i32.store8(text, STRING.asciiData, i32.of(MINUS)),
      repeat(
        i64.ne(value, 0),
        i32.store8(
          i32.add(text, tee(length, i32.sub(length, 1))),
          STRING.asciiData,
          i32.add(i32.wrap(i64.sub(value, i64.mul(tee(rest, i64.divU(value, 10)), 10))), ZERO),
        ),
        set(value, rest),
      ),
      ret(text),
    ),
  ),
);

/** `map(int, texts)` and `map(str, numbers)` over a list. */
const nextOfMap = prefix("iiiii", (map, iterator, list, index, item, maker) => {
  const advance = i32.store(iterator, ITERATOR.index, i32.add(index, 1));
  const usually = Symbol();
  const isText = any(hasType(item, TYPE.str), hasType(item, TYPE.bytes));
  // An integer of the usual size needs no Python code, which could take it out of the list.
  const isShort = all(hasType(item, TYPE.int), i32.ltU(i32.load(item, INT.tag), 32));
  return [
    openBlock(usually),
    brIf(usually, i32.ne(sizeOf(tee(iterator, i32.load(map, MAP.iterators))), 1)),
    brIf(usually, i32.ne(typeOf(tee(iterator, i32.load(iterator, TUPLE.items))), TYPE.listIterator)),
    brIf(usually, i32.eqz(tee(list, i32.load(iterator, ITERATOR.sequence)))),
    brIf(usually, i32.geU(tee(index, i32.load(iterator, ITERATOR.index)), sizeOf(list))),
    set(item, i32.load(at(i32.load(list, LIST.items), index))),
    set(maker, i32.load(map, MAP.function)),
    when(
      all(i32.eq(maker, TYPE.int), isText),
      advance,
      incref(item),
      set(maker, call(CPYTHON.toInt, item)),
      decref(item, call(CPYTHON.deallocate, item)),
      ret(maker),
    ),
    when(all(i32.eq(maker, TYPE.str), isShort), advance, ret(call(CPYTHON.textOfInt, item))),
    END,
  ];
});

const release = (object: Code): Code => decref(object, call(CPYTHON.deallocate, object));

/**
 * `sum` adds integers of up to two digits without making objects, digit by digit. CPython does so only within a machine
 * word. From the first other item on, it continues in the usual way.
 */
const sum = prefix("iiiiilll", (module, args, count, keywords, iterator, item, tag, total, made, sign, low, high) => {
  const [done, again] = [Symbol(), Symbol()];
  const addDigit = (to: Local, index: number): Code =>
    set(to, i64.add(to, i64.mul(i64.load32(item, INT.digits + 4 * index), sign)));
  const combine = (operation: number, other: Code): Code => [
    set(made, call(operation, total, other)),
    release(total),
    release(other),
    set(total, made),
  ];
  const finish = [release(iterator), ret(total)];
  return when(
    all(i32.eq(count, 1), i32.eqz(keywords)),
    when(i32.eqz(tee(iterator, call(CPYTHON.iteratorOf, i32.load(args)))), ret(iterator)),
    [openBlock(done), openLoop(again)],
    brIf(done, i32.eqz(tee(item, call(CPYTHON.next, iterator)))),
    brIf(
      done,
      i32.eqz(
        all(any(hasType(item, TYPE.int), hasType(item, TYPE.bool)), i32.ltU(tee(tag, i32.load(item, INT.tag)), 24)),
      ),
    ),
    set(sign, i64.extend(i32.sub(i32.of(1), i32.and(tag, 3)))),
    addDigit(low, 0),
    when(i32.geU(tag, 16), addDigit(high, 1)),
    release(item),
    [br(again), END, END],
    when(i32.eqz(item), when(call(CPYTHON.hasFailed), finish)),
    either(
      i64.ltU(i64.add(high, 2 ** 31), 2 ** 32),
      set(total, call(CPYTHON.newInt, i64.add(low, i64.shl(high, DIGIT_BITS)))),
      [
        set(total, call(CPYTHON.newInt, high)),
        combine(CPYTHON.shiftLeft, smallInt(i64.of(DIGIT_BITS))),
        set(tag, call(CPYTHON.newInt, low)),
        combine(CPYTHON.add, tag),
      ],
    ),
    when(i32.eqz(item), finish),
    combine(CPYTHON.add, item),
    when(i32.eqz(total), finish),
    // The iterator's own `__iter__` must not be called, which `iteratorOf` sees to.
    moveCStack(-16),
    [i32.store(cStack, 0, iterator), i32.store(cStack, 4, total), setWord(STATE.summed, iterator)],
    set(made, call(CPYTHON.sum, module, cStack, i32.of(2), i32.of(0))),
    moveCStack(16),
    [release(total), set(total, made), finish],
  );
});

const iteratorOf = prefix("", (object) =>
  rarely(i32.eq(object, word(STATE.summed)), setWord(STATE.summed, i32.of(0)), incref(object), ret(object)),
);

const deallocate = prefix("i", (object, type) => [
  when(i32.eq(tee(type, typeOf(object)), TYPE.int), call(CPYTHON.deallocateInt, object), ret()),
  when(
    i32.eq(type, TYPE.str),
    when(
      i32.eq(i32.and(i32.load(object, STRING.state), STRING.compactAscii | STRING.kept), STRING.compactAscii),
      call(ALLOCATOR.objectFree, object),
      ret(),
    ),
  ),
]);

/** The string `write`. */
const WRITE = 3_288_084;

/** `print` of a number or a string needs no bound method, unless the file has a `write` of its own. */
const writeToFile = prefix("ii", (value, file, isRaw, dict, result) => {
  const usually = Symbol();
  const isPlain = any(isNumber(value), hasType(value, TYPE.str));
  return [
    openBlock(usually),
    brIf(usually, i32.eqz(all(i32.eq(typeOf(file), word(STATE.textFile)), isPlain, isRaw))),
    set(dict, i32.load(i32.add(file, i32.load(typeOf(file), CLASS.dictOffset)))),
    when(dict, brIf(usually, call(CPYTHON.dictContains, dict, i32.of(WRITE)))),
    when(i32.eqz(tee(value, call(CPYTHON.toText, value))), ret(i32.of(-1))),
    set(result, call(CPYTHON.writeText, file, value)),
    decref(value, call(CPYTHON.deallocate, value)),
    when(i32.eqz(result), ret(i32.of(-1))),
    decref(result, call(CPYTHON.deallocate, result)),
    ret(i32.of(0)),
    END,
  ];
});

/** The table entries of the collector's visitors. They return 0, and ignore what cannot be part of a cycle. */
const VISITORS = { first: 1_873, last: 1_877, other: 1_874 } as const;

const traverseList = prefix("iiii", (list, visitor, argument, first, place, item, atom) =>
  when(
    all(i32.leU(i32.sub(visitor, VISITORS.first), VISITORS.last - VISITORS.first), i32.ne(visitor, VISITORS.other)),
    set(place, at(tee(first, i32.load(list, LIST.items)), sizeOf(list))),
    repeat(
      i32.gtU(place, first),
      when(
        all(i32.ne(tee(item, i32.load(tee(place, i32.sub(place, 4)))), atom), i32.ne(item, 0)),
        set(atom, item),
        when(
          i32.and(i32.load(typeOf(item), CLASS.flags), CLASS_FLAG.collected),
          drop(callIndirect(TYPE_BY_ARITY[2], visitor, item, argument)),
          set(atom, i32.of(0)),
        ),
      ),
    ),
    ret(i32.of(0)),
  ),
);

const MEMORY_PAGES: Code = [0x3f, 0];

/**
 * While memory is plentiful, only new objects are searched for cycles. CPython would go through the old ones again and
 * again, which can take most of the time of a program that builds a large table.
 */
const collectAutomatically = prefix("", (state) =>
  when(
    all(
      i32.ltU(MEMORY_PAGES, word(STATE.plentifulPages)),
      i32.ne(i32.load(i32.load(state, THREAD.interpreter), INTERPRETER.collects), 0),
    ),
    drop(call(CPYTHON.collect, state, i32.of(0), i32.of(0))),
    ret(),
  ),
);

/** As much as the interpreter would take, which ends a recursion by way of C at about the same depth. */
const C_FRAME_BYTES = 400;
/** If compiled code leaves, the interpreter's own frame must still lie above the floor. */
const hasRoom = i32.gtU(i32.sub(cStack, 4 * C_FRAME_BYTES), word(STATE.cStackFloor));
const isCompiled = (counter: Code): Code => i32.ltU(i32.sub(counter, COUNTER.compiled), TABLE_ENTRIES);

/** A call from C, as of a key for sorting, goes straight to compiled code. */
const callFunction = prefix("i", (callable, args, count, keywords, result) =>
  when(
    all(isCompiled(i32.load(i32.load(callable, FUNCTION.code), CODE.counter)), i32.eqz(keywords), hasRoom),
    moveCStack(-C_FRAME_BYTES),
    set(result, callHook(HOOK.call, callable, args, i32.and(count, 2 ** 31 - 1))),
    moveCStack(C_FRAME_BYTES),
    when(i32.ne(result, DECLINED), ret(result)),
  ),
);

/** So does a generator that has stopped at the end of a compiled loop's body. */
const nextOfGenerator = prefix("ii", (generator, next, result) =>
  when(
    i32.eq(i32.load8S(generator, GENERATOR.state), GENERATOR.suspended),
    set(next, i32.load(generator, GENERATOR.frame + FRAME.instruction)),
    when(
      all(
        isCompiled(i32.load16(next, 6)),
        ...["RESUME_CHECK", "POP_TOP", "JUMP_BACKWARD_NO_JIT"].map((name, i) =>
          i32.eq(i32.load8(next, 2 * i), opcodeOf(name)),
        ),
        hasRoom,
      ),
      moveCStack(-C_FRAME_BYTES),
      set(result, callHook(HOOK.resume, generator, i32.load16(next, 6))),
      moveCStack(C_FRAME_BYTES),
      when(i32.ne(result, DECLINED), ret(result)),
    ),
  ),
);

export const SHORTCUTS: Prefixes = {
  [CPYTHON.toInt]: toInt,
  [CPYTHON.textOfInt]: textOfInt,
  [CPYTHON.toText]: prefix("", (object) => when(hasType(object, TYPE.int), ret(call(CPYTHON.textOfInt, object)))),
  [CPYTHON.sum]: sum,
  [CPYTHON.iteratorOf]: iteratorOf,
  [CPYTHON.nextOfMap]: nextOfMap,
  [CPYTHON.deallocate]: deallocate,
  [CPYTHON.writeToFile]: writeToFile,
  // `input` asks this for every line, and the host would always say no.
  [CPYTHON.isTerminal]: prefix("", (descriptor) => when(i32.eqz(descriptor), ret(i32.of(0)))),
  [CPYTHON.traverseList]: traverseList,
  [CPYTHON.collectAutomatically]: collectAutomatically,
  [CPYTHON.callFunction]: callFunction,
  [CPYTHON.nextOfGenerator]: nextOfGenerator,
};
