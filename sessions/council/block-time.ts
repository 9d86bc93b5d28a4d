/** The times of blocks, which council members check against their own clocks. */
import { endOf } from "../../protocol/ledger/chain.ts";
import { type Instant, rule } from "../../protocol/model/index.ts";
import type { Live, Machine } from "../state.ts";

/** How far a new block's time may be from a council member's clock. */
export const CLOCK_SKEW_MAX_MS = 15_000;

/**
 * Time does not go back, with one exception. A dishonest council, or one with a wrong clock, may
 * have dated a block tomorrow. No honest member would acknowledge a later one until then, so the log returns to now.
 */
export const nextBlockTime = rule(({ now }: Machine, { chain }: Live): Instant => {
  const { at } = endOf(chain);
  return at > now + CLOCK_SKEW_MAX_MS / 2 ? now : (Math.max(now, at) as Instant);
});

/** When the log last grew. A block from the future says nothing about that. */
export const lastBlockTime = rule(({ now }: Machine, { chain }: Live): number => {
  const { at } = chain.committed;
  return at > now + CLOCK_SKEW_MAX_MS ? 0 : at;
});
