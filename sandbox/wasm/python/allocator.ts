/**
 * An allocator for small objects. This build of CPython has none of its own, and asks the C library for every number.
 *
 * A *pool* is an aligned block from the C library, cut into pieces of one size. A table with a byte for each such block
 * of the address space tells which are pools. A pool that becomes empty is given back.
 */
import { call, type Code, drop, either, i32, type Local, rarely, ret, set, tee, when } from "../binary/code.ts";
import { STATE } from "./compiler/layout.ts";
import { all, at, increase, setWord, word } from "./compiler/objects.ts";
import { prefix, type Prefixes } from "./prefix.ts";

const POOL_BITS = 14;
export const POOL_TABLE_BYTES = 2 ** (32 - POOL_BITS);
/** The C library's own header takes the rest, so that pools can lie side by side. */
const POOL_BYTES = 2 ** POOL_BITS - 8;
const SMALL_BYTES_MAX = 256;
/** The pools of one size that have room are in a list. `fresh` is the first piece that was never used. */
const POOL = { free: 0, used: 4, fresh: 8, size: 12, next: 16, previous: 20, pieces: 32 } as const;

const LIBRARY = { malloc: 14_534, free: 14_535, memalign: 14_539, memcpy: 13_467 } as const;
export const ALLOCATOR = {
  objectMalloc: 2_598,
  objectFree: 2_601,
  memoryMalloc: 2_591,
  memoryFree: 2_594,
  rawRealloc: 2_560,
  rawFree: 2_561,
} as const;

/** `tracemalloc` replaces the function whose table entry is at this address, and must then see every call. */
const isUntraced = i32.eq(word(3_245_208), 1_111);

const isSmall = (size: Code): Code => i32.ltU(i32.sub(size, 1), SMALL_BYTES_MAX);
const markOf = (address: Code): Code => i32.add(word(STATE.poolTable), i32.shrU(address, POOL_BITS));
const poolOf = (address: Code): Code => i32.and(address, -(2 ** POOL_BITS));
const listOf = (size: Code): Code => at(i32.of(STATE.pools), i32.shrU(i32.sub(size, 1), 3));
const zero = i32.of(0);

const newPool = (pool: Local, list: Code, size: Local): Code => [
  either(
    tee(pool, word(STATE.sparePool)),
    setWord(STATE.sparePool, zero),
    // The place of an earlier pool is too small for `memalign`, which needs room to align.
    when(
      i32.ne(tee(pool, call(LIBRARY.malloc, i32.of(POOL_BYTES))), poolOf(pool)),
      call(LIBRARY.free, pool),
      set(pool, call(LIBRARY.memalign, i32.of(2 ** POOL_BITS), i32.of(POOL_BYTES))),
    ),
  ),
  when(i32.eqz(pool), ret(zero)),
  i32.store8(markOf(pool), 0, i32.of(1)),
  i32.store(pool, POOL.size, tee(size, i32.and(i32.add(size, 7), -8))),
  i32.store(pool, POOL.free, i32.add(pool, POOL.pieces)),
  i32.store(pool, POOL.fresh, i32.add(size, POOL.pieces)),
  [POOL.used, POOL.next, POOL.previous, POOL.pieces].map((field) => i32.store(pool, field, zero)),
  i32.store(list, 0, pool),
];

const allocate = prefix("iiii", (size, list, pool, piece, next) =>
  when(
    all(isSmall(size), isUntraced),
    rarely(i32.eqz(tee(pool, i32.load(tee(list, listOf(size))))), newPool(pool, list, size)),
    increase(pool, POOL.used, 1),
    i32.store(pool, POOL.free, tee(next, i32.load(tee(piece, i32.load(pool, POOL.free))))),
    when(next, ret(piece)),
    i32.store(pool, POOL.fresh, tee(size, i32.add(tee(next, i32.load(pool, POOL.fresh)), i32.load(pool, POOL.size)))),
    rarely(
      i32.gtU(size, POOL_BYTES),
      i32.store(pool, POOL.fresh, next),
      i32.store(list, 0, tee(next, i32.load(pool, POOL.next))),
      when(next, i32.store(next, POOL.previous, zero)),
      ret(piece),
    ),
    i32.store(pool, POOL.free, tee(next, i32.add(pool, next))),
    i32.store(next, 0, zero),
    ret(piece),
  ),
);

const release = (piece: Code, pool: Local, next: Local, previous: Local): Code => [
  i32.store(piece, 0, tee(next, i32.load(tee(pool, poolOf(piece)), POOL.free))),
  i32.store(pool, POOL.free, piece),
  increase(pool, POOL.used, -1),
  rarely(
    i32.eqz(next),
    i32.store(pool, POOL.next, tee(next, i32.load(tee(previous, listOf(i32.load(pool, POOL.size)))))),
    i32.store(pool, POOL.previous, zero),
    when(next, i32.store(next, POOL.previous, pool)),
    i32.store(previous, 0, pool),
  ),
  rarely(
    i32.eqz(i32.load(pool, POOL.used)),
    set(previous, i32.load(pool, POOL.previous)),
    when(tee(next, i32.load(pool, POOL.next)), i32.store(next, POOL.previous, previous)),
    either(previous, i32.store(previous, POOL.next, next), i32.store(listOf(i32.load(pool, POOL.size)), 0, next)),
    i32.store8(markOf(pool), 0, zero),
    // One is kept, because it may be needed again at once. The lower one is less in the way of large blocks.
    when(i32.gtU(i32.sub(tee(next, word(STATE.sparePool)), 1), pool), setWord(STATE.sparePool, pool), set(pool, next)),
    call(LIBRARY.free, pool),
  ),
  ret(),
];

const isInPool = (address: Code): Code => i32.load8(markOf(address));
/** Whether a block is known to have at least this size. */
export const hasRoomFor = (address: Code, bytes: number): Code =>
  all(isInPool(address), i32.geU(i32.load(poolOf(address), POOL.size), bytes));
const free = prefix("iii", (piece, pool, next, previous) =>
  when(all(isInPool(piece), isUntraced), release(piece, pool, next, previous)),
);

export const ALLOCATION: Prefixes = {
  [ALLOCATOR.objectMalloc]: allocate,
  [ALLOCATOR.memoryMalloc]: allocate,
  [ALLOCATOR.objectFree]: free,
  [ALLOCATOR.memoryFree]: free,
  [ALLOCATOR.rawFree]: prefix("iii", (_context, piece, pool, next, previous) =>
    when(isInPool(piece), release(piece, pool, next, previous)),
  ),
  [ALLOCATOR.rawRealloc]: prefix("ii", (context, piece, size, room, moved) =>
    when(
      isInPool(piece),
      when(i32.leU(size, tee(room, i32.load(poolOf(piece), POOL.size))), ret(piece)),
      either(isUntraced, set(moved, call(ALLOCATOR.objectMalloc, size)), set(moved, call(LIBRARY.malloc, size))),
      when(moved, drop(call(LIBRARY.memcpy, moved, piece, room)), call(ALLOCATOR.rawFree, context, piece)),
      ret(moved),
    ),
  ),
};
