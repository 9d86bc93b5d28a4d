/**
 * Loops that a native CPython runs with vector instructions, and this build one item at a time. They would be charged
 * up to ten times their native time.
 */
import {
  br,
  brIf,
  type Code,
  END,
  i32,
  i64,
  type Local,
  openBlock,
  openLoop,
  ret,
  set,
  tee,
  when,
} from "../binary/code.ts";
import { NUMERIC, OP } from "../meter/opcodes.ts";
import { LIST, OBJECT } from "./compiler/layout.ts";
import { all, at, increase, incref, sizeOf } from "./compiler/objects.ts";
import { prefix, type Prefixes } from "./prefix.ts";

const CPYTHON = { insertIntoList: 1_901, memcmp: 13_915 } as const;

const MEMORY_COPY: Code = [OP.prefixNumeric, NUMERIC.memoryCopy, 0, 0];

/** Skips equal blocks of this many words. */
function skipEqual(words: number, left: Local, right: Local, length: Local): Code {
  const bytes = 8 * words;
  const differences = Array.from({ length: words }, (_, i) => i64.xor(i64.load(left, 8 * i), i64.load(right, 8 * i)));
  const difference = differences.reduce((a, b) => i64.or(a, [b]));
  const [done, again] = [Symbol(), Symbol()];
  return [
    [openBlock(done), openLoop(again)],
    brIf(done, i32.ltU(length, bytes)),
    brIf(done, i64.ne(difference, 0)),
    set(left, i32.add(left, bytes)),
    set(right, i32.add(right, bytes)),
    set(length, i32.sub(length, bytes)),
    [br(again), END, END],
  ];
}

/** The C library finds the differing byte in what remains. */
const memcmp = prefix("", (left, right, length) =>
  when(i32.geU(length, 16), skipEqual(8, left, right, length), skipEqual(1, left, right, length)),
);

/** `list.insert` and `bisect.insort`, unless CPython would resize the list's block. */
const insertIntoList = prefix("ii", (list, index, item, size, place) => {
  const allocated = i32.load(list, LIST.allocated);
  const keepsBlock = all(i32.lt(size, allocated), i32.ge(size, i32.shrU(allocated, 1)));
  return when(
    all(i32.ltU(index, tee(size, sizeOf(list))), keepsBlock, i32.ne(item, 0)),
    set(place, at(i32.load(list, LIST.items), index)),
    [i32.add(place, 4), place, i32.shl(i32.sub(size, index), 2), MEMORY_COPY],
    i32.store(place, 0, item),
    incref(item),
    increase(list, OBJECT.size, 1),
    ret(i32.of(0)),
  );
});

export const VECTORIZED: Prefixes = { [CPYTHON.memcmp]: memcmp, [CPYTHON.insertIntoList]: insertIntoList };
