/** The helpers for containers. None of them runs Python code: where that might be needed, they give up. */
import {
  br,
  type Code,
  drop,
  either,
  END,
  f64,
  F64,
  i32,
  I32,
  i64,
  type Local,
  openLoop,
  rarely,
  repeat,
  ret,
  select,
  set,
  tee,
  UNREACHABLE,
  when,
} from "../../../binary/code.ts";
import { HASH_MODULUS, narrowed, notAnError, upperOf, widened } from "../../word-size/narrow-hash.ts";
import {
  ADDRESS,
  DICT,
  FLOAT,
  ITERATOR,
  KEYS,
  LIST,
  OBJECT,
  RANGE_ITERATOR,
  SET,
  STATE,
  TUPLE,
  TYPE,
} from "../layout.ts";
import { cpython, own } from "../linkage.ts";
import {
  ABSENT,
  all,
  any,
  at,
  compactValue,
  decref,
  hasType,
  increase,
  incref,
  isCompact,
  isImmortal,
  isSole,
  itemsOf,
  loadScattered,
  setWord,
  sizeOf,
  untagged,
  word,
} from "../objects.ts";
import { define, type Definitions } from "./define.ts";

/** The result of a comparison or a search that only CPython can decide. */
export const UNKNOWN = 2;
const unknown = ret(i32.of(UNKNOWN));
const SPARE_ITERATORS_MAX = 32;

const hashOf = (key: Code, narrow: Local, wide: Local): Code =>
  either(i64.ltU(key, 2 ** 31), set(narrow, i32.wrap(tee(wide, key))), [
    set(wide, i64.rem(key, HASH_MODULUS)),
    set(wide, notAnError(wide)),
    rarely(i32.eq(tee(narrow, narrowed(wide, narrow)), -2), set(wide, widened(narrow, upperOf(wide)))),
  ]);

/** For an entry whose hash is the key's. */
const ifEqual = (stored: Code, key: Code, found: Code): Code => [
  rarely(i32.ne(i32.load(stored, OBJECT.type), TYPE.int), unknown),
  when(i64.eq(own.intValue(stored), key), ret(found)),
];

const nextProbe = (index: Local, perturb: Code, mask: Code): Code =>
  set(index, i32.and(i32.add(i32.add(i32.mul(index, 5), perturb), 1), mask));

const parentOf = (position: Code): Code => i32.shrU(i32.sub(position, 1), 1);

/** Ends the helper with 0 if the order is unknown. */
const isLess = (a: Code, b: Code, order: Local): Code => [
  rarely(i32.eq(tee(order, own.compare(a, b)), UNKNOWN), ret(i32.of(0))),
  i32.lt(order, 0),
];

/** Iterators that have ended are kept in a chain through their field at offset 8, with its length after its head. */
const takeSpare = (chain: number, iterator: Local, otherwise: Code): Code =>
  either(
    tee(iterator, word(chain)),
    [setWord(chain, i32.load(iterator, ITERATOR.index)), increase(i32.of(chain), 4, -1)],
    otherwise,
  );
const keepSpare = (chain: number, iterator: Code): Code => [
  i32.store(iterator, ITERATOR.index, word(chain)),
  setWord(chain, iterator),
  increase(i32.of(chain), 4, 1),
];
const canKeep = (chain: number, iterator: Code, type: number): Code =>
  all(isSole(iterator, type), i32.lt(word(chain + 4), SPARE_ITERATORS_MAX));

const forever = (...body: readonly ((again: symbol) => Code)[]): Code => {
  const again = Symbol();
  return [openLoop(again), body.map((each) => each(again)), br(again), END, UNREACHABLE];
};

const orderOf = (lt: Code, gt: Code): Code => i32.sub(gt, lt);

const asFloat = (object: Code): Code =>
  either(hasType(object, TYPE.float), f64.load(object, FLOAT.value), f64.convert(compactValue(object)), F64);

const isExactFloat = (object: Code): Code =>
  any(hasType(object, TYPE.float), all(hasType(object, TYPE.int), isCompact(object)));

export const CONTAINERS = {
  /** Orders numbers, strings and flat tuples of them: -1, 0, 1 or `UNKNOWN`. */
  compare: define("iiiiilldd", (a, b, type, index, count, x, y, left, right, p, q) => {
    return [
      set(type, loadScattered(a, OBJECT.type)),
      when(
        i32.eq(type, loadScattered(b, OBJECT.type)),
        when(
          i32.eq(type, TYPE.tuple),
          set(count, select(i32.lt(sizeOf(a), sizeOf(b)), sizeOf(a), sizeOf(b))),
          repeat(
            i32.lt(index, count),
            set(x, i32.load(at(a, index), TUPLE.items)),
            set(y, i32.load(at(b, index), TUPLE.items)),
            when(i32.ne(x, y), rarely(hasType(x, TYPE.tuple), unknown), when(tee(type, own.compare(x, y)), ret(type))),
            set(index, i32.add(index, 1)),
          ),
          ret(orderOf(i32.lt(sizeOf(a), sizeOf(b)), i32.gt(sizeOf(a), sizeOf(b)))),
        ),
        when(
          i32.eq(type, TYPE.int),
          set(left, own.intValue(a)),
          set(right, own.intValue(b)),
          rarely(
            any(i64.eq(left, ABSENT), i64.eq(right, ABSENT)),
            [0, 4].map((operator, i) =>
              when(i32.eq(cpython.PyObject_RichCompare(a, b, i32.of(operator)), ADDRESS.true), ret(i32.of(2 * i - 1))),
            ),
            ret(i32.of(0)),
          ),
          ret(orderOf(i64.lt(left, right), i64.gt(left, right))),
        ),
        when(i32.eq(type, TYPE.str), ret(cpython.PyUnicode_Compare(a, b))),
      ),
      rarely(i32.eqz(all(isExactFloat(a), isExactFloat(b))), unknown),
      set(p, asFloat(a)),
      set(q, asFloat(b)),
      rarely(any(f64.ne(p, p), f64.ne(q, q)), unknown),
      orderOf(f64.lt(p, q), f64.gt(p, q)),
    ];
  }),

  /** The address of an integer key's value, 0 if it is missing, or `UNKNOWN`. It probes as dictobject.c does. */
  findInDict: define("iiiiiiil", (dict, key, keys, hash, perturb, mask, index, size, entry, wide) => [
    when(i32.load8(tee(keys, i32.load(dict, DICT.keys)), KEYS.kind), ret(i32.of(0))),
    hashOf(key, hash, wide),
    set(mask, i32.sub(i32.shl(i32.of(1), tee(size, i32.load8(keys, KEYS.log2Size))), 1)),
    set(index, i32.and(tee(perturb, hash), mask)),
    forever(() => [
      either(
        i32.ge(size, 16),
        set(entry, loadScattered(at(keys, index), KEYS.indices)),
        either(
          i32.ge(size, 8),
          set(entry, i32.load16S(i32.add(keys, i32.shl(index, 1)), KEYS.indices)),
          set(entry, i32.load8S(i32.add(keys, index), KEYS.indices)),
        ),
      ),
      when(i32.eq(entry, -1), ret(i32.of(0))),
      when(
        i32.ge(entry, 0),
        set(
          entry,
          i32.add(i32.add(keys, i32.shl(i32.of(1), i32.load8(keys, KEYS.log2IndexBytes))), i32.mul(entry, 12)),
        ),
        when(
          i32.eq(loadScattered(entry, KEYS.indices), hash),
          ifEqual(i32.load(entry, KEYS.indices + 4), key, i32.add(entry, KEYS.indices + 8)),
        ),
      ),
      nextProbe(index, tee(perturb, i32.shrU(perturb, 5)), mask),
    ]),
  ]),

  /** Whether a set has an integer: 0, 1 or `UNKNOWN`. It probes as `word-size/sets.ts` does. */
  findInSet: define("iliiii", (object, key, hash, perturb, mask, index, entry, last) => [
    hashOf(key, hash, perturb),
    set(index, i32.and(i32.wrap(perturb), tee(mask, i32.load(object, SET.mask)))),
    forever(() => [
      set(entry, i32.add(i32.load(object, SET.table), i32.shl(index, 3))),
      set(last, i32.add(entry, select(i32.leU(i32.add(index, 9), mask), i32.of(72), i32.of(0)))),
      repeat(
        i32.leU(entry, last),
        when(i32.eqz(loadScattered(entry, 0)), ret(i32.of(0))),
        when(i32.eq(i32.load(entry, 4), hash), ifEqual(i32.load(entry), key, i32.of(1))),
        set(entry, i32.add(entry, 8)),
      ),
      nextProbe(index, i32.wrap(tee(perturb, i64.shrU(perturb, 5))), mask),
    ]),
  ]),

  /** Whether a list or a tuple has an item: 0, 1 or `UNKNOWN`. */
  findInSequence: define("iiii", (sequence, wanted, place, end, item, order) => [
    set(end, at(tee(place, itemsOf(sequence)), sizeOf(sequence))),
    repeat(
      i32.ltU(place, end),
      when(i32.eq(tee(item, i32.load(place)), wanted), ret(i32.of(1))),
      when(i32.eqz(tee(order, own.compare(item, wanted))), ret(i32.of(1))),
      rarely(i32.eq(order, UNKNOWN), unknown),
      set(place, i32.add(place, 4)),
    ),
    i32.of(0),
  ]),

  /** For a list that is not empty. A short list keeps its room. */
  popLast: define("ii", (list, size, item) => [
    i32.store(list, OBJECT.size, tee(size, i32.sub(sizeOf(list), 1))),
    set(item, i32.load(at(i32.load(list, LIST.items), size))),
    rarely(
      i32.lt(i32.add(size, 16), i32.shrU(i32.load(list, LIST.allocated), 1)),
      i32.store(list, LIST.allocated, tee(size, i32.and(i32.add(i32.add(size, i32.shrU(size, 3)), 6), -4))),
      i32.store(list, LIST.items, cpython.PyMem_Realloc(i32.load(list, LIST.items), i32.shl(size, 2))),
    ),
    item,
  ]),

  /**
   * As `heapq.heappush`, which takes over the reference. All comparisons come first, so 0 means that nothing changed.
   */
  heapPush: define("iiii", (list, item, items, position, last, order) => [
    set(position, tee(last, sizeOf(list))),
    set(items, i32.load(list, LIST.items)),
    repeat(
      either(position, isLess(item, i32.load(at(items, parentOf(position))), order), i32.of(0), I32),
      set(position, parentOf(position)),
    ),
    either(
      i32.lt(last, i32.load(list, LIST.allocated)),
      increase(list, OBJECT.size, 1),
      drop(cpython._PyList_AppendTakeRefListResize(list, item)),
    ),
    set(items, i32.load(list, LIST.items)),
    repeat(i32.ne(last, position), i32.store(at(items, last), 0, i32.load(at(items, tee(last, parentOf(last)))))),
    i32.store(at(items, position), 0, item),
    i32.of(1),
  ]),

  /** As `heapq.heappop`, with the same order among equal items. 0 means that nothing changed. */
  heapPop: define("iiiiii", (list, items, size, item, position, child, order) => [
    rarely(i32.lt(tee(size, i32.sub(sizeOf(list), 1)), 0), ret(i32.of(0))),
    set(item, i32.load(at(tee(items, i32.load(list, LIST.items)), size))),
    repeat(
      i32.lt(tee(child, i32.add(i32.shl(position, 1), 1)), size),
      when(
        i32.lt(i32.add(child, 1), size),
        set(
          child,
          i32.add(child, i32.eqz(isLess(loadScattered(at(items, child), 0), i32.load(at(items, child), 4), order))),
        ),
      ),
      set(position, child),
    ),
    repeat(
      either(position, isLess(item, i32.load(at(items, position)), order), i32.of(0), I32),
      set(position, parentOf(position)),
    ),
    drop(own.popLast(list)),
    when(i32.eqz(size), ret(item)),
    set(items, i32.load(list, LIST.items)),
    forever(() => [
      set(child, i32.load(at(items, position))),
      i32.store(at(items, position), 0, item),
      when(i32.eqz(position), ret(child)),
      set(item, child),
      set(position, parentOf(position)),
    ]),
  ]),

  /** All three are below 2^30 in magnitude, and the step is not zero. */
  rangeIterator: define("ii", (start, stop, step, iterator, distance) => [
    takeSpare(STATE.spareRangeIterators, iterator, [
      set(iterator, cpython.PyObject_Malloc(i32.of(RANGE_ITERATOR.bytes))),
      i32.store(iterator, OBJECT.references, i32.of(1)),
      i32.store(iterator, OBJECT.type, i32.of(TYPE.rangeIterator)),
    ]),
    i32.store(iterator, RANGE_ITERATOR.next, start),
    i32.store(iterator, RANGE_ITERATOR.step, step),
    set(distance, select(i32.gt(step, 0), i32.sub(stop, start), i32.sub(start, stop))),
    set(step, select(i32.gt(step, 0), step, i32.sub(i32.of(0), step))),
    set(distance, select(i32.gt(distance, 0), distance, i32.of(0))),
    when(i32.ne(step, 1), set(distance, i32.divU(i32.add(distance, i32.sub(step, 1)), step))),
    i32.store(iterator, RANGE_ITERATOR.left, distance),
    iterator,
  ]),

  /** For a list or a tuple. */
  sequenceIterator: define("i", (list, iterator) => [
    either(
      hasType(list, TYPE.list),
      takeSpare(STATE.spareListIterators, iterator, ret(cpython.PyObject_GetIter(list))),
      takeSpare(STATE.spareTupleIterators, iterator, ret(cpython.PyObject_GetIter(list))),
    ),
    incref(list),
    i32.store(iterator, ITERATOR.index, i32.of(0)),
    i32.store(iterator, ITERATOR.sequence, list),
    iterator,
  ]),

  /** Releases a reference from a frame's stack. The result is that of `destroy`. */
  dropIterator: define("i", (object, list) => [
    when(i32.and(object, 1), ret(i32.of(0))),
    when(
      canKeep(STATE.spareRangeIterators, object, TYPE.rangeIterator),
      keepSpare(STATE.spareRangeIterators, object),
      ret(i32.of(0)),
    ),
    when(
      any(
        canKeep(STATE.spareListIterators, object, TYPE.listIterator),
        canKeep(STATE.spareTupleIterators, object, TYPE.tupleIterator),
      ),
      either(
        hasType(object, TYPE.listIterator),
        keepSpare(STATE.spareListIterators, object),
        keepSpare(STATE.spareTupleIterators, object),
      ),
      set(list, i32.load(object, ITERATOR.sequence)),
      i32.store(object, ITERATOR.sequence, i32.of(0)),
      when(i32.eqz(tee(object, list)), ret(i32.of(0))),
    ),
    decref(object, ret(own.destroy(object))),
    i32.of(0),
  ]),

  /** Appends to the string in a variable, in place if nothing else refers to it. `tag` is 1 in a frame. */
  appendText: define("i", (place, text, tag, old) => [
    when(i32.and(tee(old, i32.load(place)), tag), i32.store(place, 0, tee(old, untagged(old))), incref(old)),
    cpython.PyUnicode_Append(place, text),
    i32.store(place, 0, i32.or(tee(old, i32.load(place)), i32.and(tag, isImmortal(old)))),
  ]),
} satisfies Definitions;
