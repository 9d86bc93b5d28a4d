/**
 * Folds the stored log again up to a fork, because a ledger cannot be rolled back. A node does that to switch to the
 * other branch, or to find out what was valid on it (protocol.md §5, "Forks").
 */
import {
  type Committed,
  decodeBody,
  type MemberListCertificate,
  type StoredRecord,
} from "../../protocol/model/index.ts";
import { newLive } from "../joining/new-contest.ts";
import type { Live, Machine, Replay, Rival } from "../state.ts";
import { LOG_KEY_PREFIX, logKey } from "./catch-up.ts";
import { OWN_LEDGER } from "./folding.ts";
import { VOID_KEY_PREFIX } from "./following.ts";
import { restoreCommitted } from "./restoring.ts";

const PAGE_RECORDS_MAX = 512;
const PAGE_BYTES_MAX = 1024 * 1024;
const VOIDS_MAX = 1_000_000;

/**
 * @param purpose a switch needs all of this node's own blocks after the fork, and a review only the first ones
 * @param until the first block that is not folded
 */
export function beginReplay(m: Machine, live: Live, purpose: Replay["purpose"], rival: Rival, until: number): Replay {
  const fresh = newLive(m, live.basis.manifest, m.rosterCertificate as MemberListCertificate, live.roster, OWN_LEDGER);
  const name = `${purpose}/${rival.chain.committed.head.hash}/${m.now}`;
  m.effects.push({
    type: "read",
    read: `${name}/voids`,
    from: VOID_KEY_PREFIX,
    to: `${VOID_KEY_PREFIX}~`,
    countMax: VOIDS_MAX,
    bytesMax: 64 * VOIDS_MAX,
  });
  return { purpose, name, rival, until, fresh, voids: new Set(), ownKeys: [], own: [] };
}

/** Takes a page of records, and asks for the next. Returns undefined if the read belongs to something else. */
export function continueReplay(
  m: Machine,
  replay: Replay | null,
  read: string,
  records: readonly StoredRecord[],
): "reading" | "done" | undefined {
  if (replay === null || !read.startsWith(replay.name)) return undefined;
  if (read.endsWith("/voids")) {
    for (const { key } of records) replay.voids.add(key);
    return readPage(m, replay, LOG_KEY_PREFIX);
  }
  const hasVoids = (index: number): boolean => replay.voids.has(VOID_KEY_PREFIX + String(index));
  for (const { key, value } of records) {
    const isCommon = key < logKey(replay.until);
    // A switch deletes the group that holds the fork, and fetches its first blocks again.
    if (isCommon || (replay.purpose === "review" && replay.own.length === 0))
      restoreCommitted(replay.fresh, value, hasVoids, replay.until);
    if (isCommon) continue;
    replay.ownKeys.push(key);
    replay.own.push(decodeBody("committed", value) as Committed);
  }
  const last = records.at(-1);
  const hasEnough = replay.purpose === "review" && last !== undefined && last.key >= logKey(replay.rival.index);
  return last === undefined || hasEnough ? "done" : readPage(m, replay, `${last.key}!`);
}

function readPage(m: Machine, { name }: Replay, from: string): "reading" {
  const to = `${LOG_KEY_PREFIX}~`;
  m.effects.push({ type: "read", read: `${name}/log`, from, to, countMax: PAGE_RECORDS_MAX, bytesMax: PAGE_BYTES_MAX });
  return "reading";
}
