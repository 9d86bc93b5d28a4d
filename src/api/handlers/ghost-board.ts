/** The scoreboard with the ghosts among its rows. */
import { type Board, partOf, type RowFilter } from "../../../protocol/contest/index.ts";
import { boardOf } from "../../../sessions/index.ts";
import { monotonicTime } from "../../../system/clock/index.ts";
import { ghostBoardOf, type Ghosts, visibleAt, withGhosts } from "../../ghosts/index.ts";
import { ghostsTimeOf } from "../../node/runtime/index.ts";
import type { Context } from "../live/context.ts";
import type { GhostBoardReply } from "../operations/rounds.ts";

/** In a rush, a large scoreboard is ranked again only so often that this takes a tenth of the time. */
const REUSE_FACTOR = 10;
const LARGE_ROWS = 1_000;
/** The public's time and the organizer's, and a few teams' own. */
const TIMES_MAX = 8;

interface Cached {
  readonly ghostBoard: Board;
  readonly own: Board;
  readonly merged: Board;
  readonly untilMs: number;
}

const caches = new WeakMap<Ghosts, Map<string, Cached>>();

interface Request {
  readonly from: number;
  readonly count: number;
  readonly filter?: RowFilter | undefined;
  readonly full: boolean;
}

export async function ghostBoardFor(
  { node, state, guest }: Pick<Context, "node" | "state" | "guest">,
  { from, count, filter, full }: Request,
): Promise<GhostBoardReply> {
  const ghosts = await node.organizing.ghosts.known();
  const isFull = full && guest === null;
  const [time, own, rules] = [ghostsTimeOf(state, isFull), boardOf(state, isFull), state.live?.ledger.standings.rules];
  if (ghosts == null || time === undefined || own === null || rules === undefined)
    return { type: "ghost-board", mayHaveGhosts: ghosts !== null, ghosts: null };

  const cache = caches.get(ghosts) ?? new Map<string, Cached>();
  caches.set(ghosts, cache);
  // A team that may see only its own row must not get that of another.
  const key = JSON.stringify([time, rules.withdrawn, own.rows.length, own.rows.length === 1 && state.self]);
  let cached = cache.get(key);
  if (cached === undefined || (cached.own !== own && monotonicTime() >= cached.untilMs)) {
    const beganMs = monotonicTime();
    const ghostBoard = cached?.ghostBoard ?? ghostBoardOf(visibleAt(ghosts, time.elapsedMs, time.frozenFromMs), rules);
    const merged = withGhosts(own, ghostBoard);
    const reuseMs = merged.rows.length < LARGE_ROWS ? 0 : REUSE_FACTOR * (monotonicTime() - beganMs);
    cached = { ghostBoard, own, merged, untilMs: beganMs + reuseMs };
    if (cache.size >= TIMES_MAX) cache.clear();
    cache.set(key, cached);
  }

  const { merged } = cached;
  const viewer = guest ?? state.live?.ledger.maps.members.get(node.id)?.team ?? node.id;
  return {
    type: "ghost-board",
    mayHaveGhosts: true,
    ghosts: {
      name: ghosts.name,
      rank: merged.rows.find(({ team }) => team === viewer)?.rank || null,
      ranked: merged.rows.reduce((sum, { rank }) => sum + Number(rank > 0), 0),
      part: partOf(merged, viewer, filter, from, count),
    },
  };
}
