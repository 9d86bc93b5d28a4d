/**
 * Notes which pages a large `memory.fill` or `memory.copy` has written, because a page of zeros would look untouched.
 * The map has a byte for each page and is in the module's own memory. Keeping it is not charged.
 */
import {
  type Code,
  either,
  encode,
  I64,
  i32,
  i64,
  type Local,
  local,
  repeat,
  select,
  set,
  when,
} from "../binary/code.ts";
import { leb } from "../binary/module.ts";
import type { BodyWriter } from "./body-writer.ts";
import { NUMERIC, OP } from "./opcodes.ts";
import { EMPTY_BLOCK } from "./snippets.ts";

const PAGE_SHIFT = 12;
export const FILLED_PAGE_BYTES = 2 ** PAGE_SHIFT;
export const FILL_MAP_BYTES = 2 ** (32 - PAGE_SHIFT);
/** From the engine's pages of 64 KiB to those of the map. */
const ENGINE_PAGE_SHIFT = 16 - PAGE_SHIFT;
/** In the map, a page that has been paid for but that no fill has written. A written page has 1. */
const PAID = 2;
/** The allocator grows the heap by at most this many of the engine's pages for a block that glibc would not map. */
const SMALL_GROWTH_PAGES = 2;

export interface FreshPages {
  readonly pageCost: number;
  /** Where the instruction is in the original module. */
  readonly offset: number;
}

/** With the instruction's target in `addressLocal` and its length in `countLocal`. It overwrites both. */
export function emitFillMark(body: BodyWriter, mapAddress: number, fresh?: FreshPages): void {
  const { out, addressLocal: first, countLocal: count } = body;
  const toPage = (): void => {
    body.constant(PAGE_SHIFT);
    out.byte(OP.i32ShrU);
  };
  body.constant(FILLED_PAGE_BYTES - 1);
  body.local(OP.localGet, count);
  out.byte(OP.i32LtU);
  body.unlikely.push(out.length);
  out.ops(OP.if, EMPTY_BLOCK);
  // The number of pages, with those at both ends. A length of nearly 4 GiB wraps around to one page, and then traps.
  body.local(OP.localGet, first);
  body.constant(FILLED_PAGE_BYTES - 1);
  out.byte(OP.i32And);
  body.local(OP.localGet, count);
  out.byte(OP.i32Add);
  body.constant(FILLED_PAGE_BYTES - 1);
  out.byte(OP.i32Add);
  toPage();
  body.local(OP.localSet, count);
  body.local(OP.localGet, first);
  toPage();
  body.local(OP.localSet, first);
  if (fresh !== undefined) chargeFreshPages(body, mapAddress, fresh);
  body.constant(mapAddress);
  body.local(OP.localGet, first);
  out.byte(OP.i32Add);
  body.constant(1);
  // An instruction that is about to trap writes nothing, so it marks no page.
  body.constant(0);
  body.local(OP.localGet, count);
  out.ops(OP.memorySize, 0);
  body.constant(2 ** ENGINE_PAGE_SHIFT);
  out.byte(OP.i32Mul);
  body.local(OP.localGet, first);
  body.local(OP.localGet, count);
  out.ops(OP.i32Add, OP.i32LtU, OP.select, OP.prefixNumeric, NUMERIC.memoryFill, 0, OP.end);
}

/**
 * Natively, the first write to a page takes a page fault. The middle page stands for all, so a range that grows with
 * each fill pays at most twice. One page is free, because it is usually shared with the range before.
 */
function chargeFreshPages(body: BodyWriter, mapAddress: number, { pageCost, offset }: FreshPages): void {
  const [first, count] = [local(body.addressLocal), local(body.countLocal)];
  const isInMemory = i32.leU(i32.add(first, count), i32.shl([OP.memorySize, 0], ENGINE_PAGE_SHIFT));
  const isFresh = i32.eqz(i32.load8(i32.add(first, i32.shrU(count, 1)), mapAddress));
  const cost = i64.mul(i64.extendU(i32.sub(count, i32.ne(count, 0))), pageCost);
  body.enterAccount(offset);
  body.getFuel();
  encode([either(isInMemory, select(isFresh, cost, i64.of(0)), i64.of(0), I64), OP.i64Sub], body.out);
  body.setFuel();
  body.leaveAccount(offset);
}

/**
 * A heap that grows in small steps is being filled with small blocks. No large fill shows their page faults, so the new
 * pages are charged at once, unless the step before looks untouched. Its middle page stands for all of it.
 *
 * The code follows a `memory.grow` by `delta` that returned `before`. The local `scratch` must be 0.
 */
export function chargeSmallGrowth(
  [delta, before, scratch]: readonly [Local, Local, Local],
  mapAddress: number,
  pageCost: number,
  fuelGlobal: number,
): Code {
  const pages = i32.shl(delta, ENGINE_PAGE_SHIFT);
  const firstPage = i32.shl(before, ENGINE_PAGE_SHIFT);
  const middle = i32.shl(i32.sub(firstPage, 2 ** ENGINE_PAGE_SHIFT / 2), PAGE_SHIFT);
  const isInPage = i32.ltU(scratch, FILLED_PAGE_BYTES);
  return when(
    i32.and(i32.ltU(i32.sub(delta, 1), SMALL_GROWTH_PAGES), i32.ne(before, -1)),
    repeat(i32.and(isInPage, i64.eqz(i64.load(i32.add(middle, scratch)))), set(scratch, i32.add(scratch, 8))),
    when(
      isInPage,
      [i32.add(firstPage, mapAddress), i32.of(PAID), pages, OP.prefixNumeric, NUMERIC.memoryFill, 0],
      i64.sub([OP.globalGet, leb(fuelGlobal)], i64.mul(i64.extendU(pages), pageCost)),
      [OP.globalSet, leb(fuelGlobal)],
    ),
  );
}
