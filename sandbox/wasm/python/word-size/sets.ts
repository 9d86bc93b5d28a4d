/**
 * Sets place their items by wide hashes, so that they have the order of a 64-bit CPython (Objects/setobject.c).
 *
 * An entry is still a key and its narrow hash. The upper parts follow the table, one word after its end: in a set's
 * own small table, that word is the list of weak references.
 */
import {
  br,
  brIf,
  call,
  type Code,
  drop,
  either,
  END,
  i32,
  I32,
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
} from "../../binary/code.ts";
import type { GuestMemory } from "../../interpreter/guest-memory.ts";
import { CLASS, SET, TYPE } from "../compiler/layout.ts";
import { all, any, hasType, increase, incref, isCompact, typeOf } from "../compiler/objects.ts";
import { cStack, moveCStack, type Prefix, prefix, type Prefixes } from "../prefix.ts";
import { added, type Additions, api, release } from "./functions.ts";
import { narrowed, upperOf, widened } from "./narrow-hash.ts";

const CPYTHON = { add: 2_647, resize: 2_648, find: 2_653, merge: 2_686, swap: 2_702 } as const;
const ENTRY = { hash: 4, bytes: 8 } as const;
const [SMALL_ENTRIES, ENTRIES_MAX, LINEAR_PROBES] = [8, 2 ** 27, 9];
const SMALL_UPPERS = SET.smallTable + SMALL_ENTRIES * ENTRY.bytes + 4;
const SET_BYTES = SMALL_UPPERS + 4 * SMALL_ENTRIES;
/** Room on the C stack for a copy of a small table. */
const COPY_BYTES = 112;
/** The `tp_hash` of classes without a hash. */
const UNHASHABLE = 861;
const EQUALS = 2;

const [zero, failed] = [i32.of(0), i32.of(-1)];
const clear = (to: Code, bytes: Code): Code => [to, zero, bytes, 0xfc, 11, 0];
const copy = (to: Code, from: Code, bytes: Code): Code => [to, from, bytes, 0xfc, 10, 0, 0];
const entryAt = (table: Code, index: Code): Code => i32.add(table, i32.shl(index, 3));
const placeOfUpper = (table: Code, mask: Code, entry: Code): Code =>
  i32.add(i32.add(entryAt(table, mask), ENTRY.bytes + 4), i32.shrU(i32.sub(entry, table), 1));
const [tableOf, maskOf, usedOf, fillOf] = [SET.table, SET.mask, SET.used, SET.fill].map(
  (offset) =>
    (object: Code): Code =>
      i32.load(object, offset),
) as [Field, Field, Field, Field];
type Field = (object: Code) => Code;

const write = (table: Code, mask: Code, entry: Code, key: Code, narrow: Code, upper: Code): Code => [
  i32.store(entry, 0, key),
  i32.store(entry, ENTRY.hash, narrow),
  i32.store(placeOfUpper(table, mask, entry), 0, upper),
];

/** An entry whose key was removed has the hash -1. */
const eachItem = (table: Code, mask: Code, entry: Local, ...body: readonly Code[]): Code => [
  set(entry, table),
  repeat(
    i32.leU(entry, entryAt(table, mask)),
    when(i32.load(entry), when(i32.ne(i32.load(entry, ENTRY.hash), -1), body)),
    set(entry, i32.add(entry, ENTRY.bytes)),
  ),
];

type Probing = Readonly<Record<"table" | "mask" | "entry" | "index" | "last" | "perturb", Local>>;

/** Visits the entries for the wide hash in `perturb`, and ends at the first that was never used. */
function probe({ table, mask, entry, index, last, perturb }: Probing, visit: Code): Code {
  const [done, jump, step] = [Symbol(), Symbol(), Symbol()];
  const run = select(i32.leU(i32.add(index, LINEAR_PROBES), mask), i32.of(LINEAR_PROBES * ENTRY.bytes), zero);
  return [
    set(index, i32.wrap(perturb)),
    [openBlock(done), openLoop(jump)],
    set(last, i32.add(tee(entry, entryAt(table, tee(index, i32.and(index, mask)))), run)),
    openLoop(step),
    brIf(done, i32.eqz(i32.load(entry))),
    visit,
    brIf(step, i32.leU(tee(entry, i32.add(entry, ENTRY.bytes)), last)),
    END,
    set(index, i32.add(i32.add(i32.mul(index, 5), 1), i32.wrap(tee(perturb, i64.shrU(perturb, 5))))),
    [br(jump), END, END],
  ];
}

/** `set_lookkey`, or `set_add_entry_takeref`. */
const search = (adds: boolean): Prefix =>
  prefix("iiiiiiiiil", (object, key, narrow, table, mask, entry, index, last, upper, other, answer, free, perturb) => {
    const again = Symbol();
    const found = adds ? [release(key), ret(zero)] : ret(entry);
    const failure = adds ? [release(key), ret(failed)] : ret(zero);
    const compare = [
      when(i32.eq(tee(other, i32.load(entry)), key), found),
      when(all(hasType(other, TYPE.str), hasType(key, TYPE.str)), when(api._PyUnicode_Equal(other, key), found)),
      incref(other),
      set(answer, api.PyObject_RichCompareBool(other, key, i32.of(EQUALS))),
      release(other),
      rarely(i32.lt(answer, 0), failure),
      adds ? when(answer, found) : [],
      // The comparison may have changed the set.
      brIf(again, any(i32.ne(tableOf(object), table), i32.ne(maskOf(object), mask), i32.ne(i32.load(entry), other))),
      adds ? [] : when(answer, found),
    ];
    // A set is looked up as the frozenset with its items, and the callers compute that hash in 32 bits.
    const ofSet = [set(perturb, added.hashOfSet(key)), set(narrow, narrowed(perturb, narrow))];
    const isSet = either(
      i32.eq(i32.load(typeOf(key), CLASS.hash), UNHASHABLE),
      api.PyType_IsSubtype(typeOf(key), i32.of(TYPE.set)),
      zero,
      I32,
    );
    const insert = [
      increase(object, SET.used, 1),
      when(free, when(i32.eq(i32.load(free, ENTRY.hash), -1), write(table, mask, free, key, narrow, upper), ret(zero))),
      write(table, mask, entry, key, narrow, upper),
      increase(object, SET.fill, 1),
      when(i32.ltU(i32.mul(fillOf(object), 5), i32.mul(mask, 3)), ret(zero)),
      ret(call(CPYTHON.resize, object, i32.shl(usedOf(object), i32.add(i32.le(usedOf(object), 50_000), 1)))),
    ];
    return [
      when(
        i32.eqz(all(hasType(key, TYPE.int), isCompact(key))),
        either(isSet, ofSet, rarely(i64.eq(tee(perturb, added.hashAgain(key, narrow)), -1), failure)),
        set(upper, upperOf(perturb)),
      ),
      openLoop(again),
      [set(table, tableOf(object)), set(mask, maskOf(object)), set(perturb, widened(narrow, upper)), set(free, zero)],
      probe({ table, mask, entry, index, last, perturb }, [
        set(answer, i32.load(entry, ENTRY.hash)),
        adds ? set(free, select(i32.eq(answer, -1), entry, free)) : [],
        when(i32.eq(answer, narrow), compare),
      ]),
      END,
      adds ? insert : ret(entry),
    ];
  });

const resize = prefix("iiiii", (object, used, size, small, old, oldMask, table) => [
  set(size, i32.of(SMALL_ENTRIES)),
  repeat(all(i32.leU(size, used), i32.leU(size, ENTRIES_MAX)), set(size, i32.shl(size, 1))),
  [set(old, tableOf(object)), set(oldMask, maskOf(object)), set(table, tee(small, i32.add(object, SET.smallTable)))],
  when(
    i32.gt(size, SMALL_ENTRIES),
    rarely(
      i32.eqz(tee(table, api.PyMem_Malloc(i32.add(i32.mul(size, ENTRY.bytes + 4), 4)))),
      drop(api.PyErr_NoMemory()),
      ret(failed),
    ),
  ),
  when(all(i32.eq(table, old), i32.eq(fillOf(object), usedOf(object))), ret(zero)),
  moveCStack(-COPY_BYTES),
  when(i32.eq(table, old), copy(cStack, old, i32.of(SET_BYTES - SET.smallTable))),
  clear(table, i32.mul(size, ENTRY.bytes)),
  i32.store(object, SET.table, table),
  i32.store(object, SET.mask, i32.sub(size, 1)),
  i32.store(object, SET.fill, usedOf(object)),
  added.copyEntries(object, select(i32.eq(table, old), cStack, old), oldMask),
  moveCStack(COPY_BYTES),
  when(i32.ne(old, small), api.PyMem_Free(old)),
  ret(zero),
]);

/** Only an empty set is filled without `add`. */
const merge = prefix("iii", (object, other, table, mask, entry) => [
  when(any(i32.eq(object, other), i32.eqz(usedOf(other))), ret(zero)),
  when(
    i32.ge(i32.mul(i32.add(fillOf(object), usedOf(other)), 5), i32.mul(maskOf(object), 3)),
    when(call(CPYTHON.resize, object, i32.shl(i32.add(usedOf(object), usedOf(other)), 1)), ret(failed)),
  ),
  when(
    i32.eqz(fillOf(object)),
    [set(table, tableOf(other)), set(mask, maskOf(other))],
    eachItem(table, mask, entry, incref(i32.load(entry))),
    either(
      all(i32.eq(maskOf(object), mask), i32.eq(fillOf(other), usedOf(other))),
      [
        copy(tee(entry, tableOf(object)), table, i32.shl(i32.add(mask, 1), 3)),
        copy(placeOfUpper(entry, mask, entry), placeOfUpper(table, mask, table), i32.shl(i32.add(mask, 1), 2)),
      ],
      added.copyEntries(object, table, mask),
    ),
    [SET.fill, SET.used].map((field) => i32.store(object, field, usedOf(other))),
    ret(zero),
  ),
]);

export const SETS: Prefixes = {
  [CPYTHON.add]: search(true),
  [CPYTHON.find]: search(false),
  [CPYTHON.resize]: resize,
  [CPYTHON.merge]: merge,
  [CPYTHON.swap]: prefix("l", (a, b, kept) =>
    Array.from({ length: SMALL_ENTRIES / 2 }, (_, i) => SMALL_UPPERS + 8 * i).map((offset) => [
      set(kept, i64.load(a, offset)),
      i64.store(a, offset, i64.load(b, offset)),
      i64.store(b, offset, kept),
    ]),
  ),
};

export const SET_ADDITIONS = {
  /** Puts the items of another table into the empty table of a set. */
  copyEntries: prefix(
    "iiiiiiiil",
    (object, from, fromMask, item, narrow, upper, table, mask, entry, index, last, perturb) => [
      [set(table, tableOf(object)), set(mask, maskOf(object))],
      eachItem(
        from,
        fromMask,
        item,
        [set(narrow, i32.load(item, ENTRY.hash)), set(upper, i32.load(placeOfUpper(from, fromMask, item)))],
        set(perturb, widened(narrow, upper)),
        probe({ table, mask, entry, index, last, perturb }, []),
        write(table, mask, entry, i32.load(item), narrow, upper),
      ),
    ],
  ),

  hashOfSet: prefix("iiiill", (object, table, mask, entry, upper, item, hash) => [
    [set(table, tableOf(object)), set(mask, maskOf(object))],
    eachItem(
      table,
      mask,
      entry,
      set(upper, i32.load(placeOfUpper(table, mask, entry))),
      set(item, widened(i32.load(entry, ENTRY.hash), upper)),
      set(hash, i64.xor(hash, i64.mul(i64.xor(i64.xor(item, 89_869_747), i64.shl(item, 16)), 3_644_798_167))),
    ),
    set(hash, i64.xor(hash, i64.mul(i64.add(i64.extendU(usedOf(object)), 1), 1_927_868_237))),
    set(hash, i64.xor(hash, i64.xor(i64.shrU(hash, 11), i64.shrU(hash, 25)))),
    set(hash, i64.add(i64.mul(hash, 69_069), 907_133_923)),
    select(i64.eq(hash, -1), i64.of(590_923_713), hash),
  ]),
} satisfies Additions;

/** Makes room for the upper parts of the small table. It must run before CPython starts. */
export function enlargeSets(memory: GuestMemory): void {
  for (const type of [TYPE.set, TYPE.frozenset]) memory.setU32(type + CLASS.basicSize, SET_BYTES);
}
