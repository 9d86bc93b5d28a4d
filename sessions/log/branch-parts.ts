/**
 * A dropped branch can be longer than a message. Its receiver then asks for one part after another, so that no queue
 * overflows, and so that the branch is fetched only a few times although every node on it offers it.
 */
import type { BodyOf, NodeId } from "../../protocol/model/index.ts";
import { mayAdministerSoon } from "../administration/transfers.ts";
import { send } from "../effects.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { BranchFetch, BranchRest, FoldedBranch, Live, Machine } from "../state.ts";
import { isAttestor } from "../submissions/attesting.ts";
import { unloggedOf } from "../unlogged/set.ts";

/** Each has a ledger of its own. There are several, so that one node that stalls does not keep the others out. */
const FETCHES_MAX = 3;
/** A part crosses a link of 1 Mbit/s in this time. After that, another node's offer can take the fetch's place. */
const PART_TIMEOUT_MS = 30_000;

export function reviewsBranches(m: Machine, live: Live, node: NodeId): boolean {
  return isAttestor(live, node) || mayAdministerSoon(m, live, node);
}

function isStalled(m: Machine, { advancedAt }: BranchFetch): boolean {
  return m.now - advancedAt > PART_TIMEOUT_MS;
}

export function isFetchingBranch(m: Machine, { forks }: Live): boolean {
  return [...forks.fetches.values()].some((fetch) => !isStalled(m, fetch));
}

/** Returns whether an offer should begin a new fetch. A repeated one resumes its fetch, which may have lost a part. */
export function acceptOffer(m: Machine, { forks: { fetches } }: Live, { peer, end }: BranchRest): boolean {
  const running = fetches.get(peer);
  if (running?.end === end) {
    requestPart(m, running);
    return false;
  }
  for (const [holder, fetch] of fetches) if (isStalled(m, fetch)) fetches.delete(holder);
  return !fetches.has(peer) && fetches.size < FETCHES_MAX;
}

export function beginFetch(m: Machine, live: Live, branch: FoldedBranch, rest: BranchRest): void {
  const fetch = { ...branch, ...rest, part: 0, bytes: 0, advancedAt: m.now };
  live.forks.fetches.set(rest.peer, fetch);
  requestPart(m, fetch);
}

export function requestPart(m: Machine, { peer, end, part }: BranchFetch): void {
  send(m, peer, "dropped-request", { end, part });
}

export function onPartRequest(
  m: Machine,
  live: Live,
  { end, part }: BodyOf<"dropped-request">,
  signer: NodeId,
): Validity {
  if (!reviewsBranches(m, live, signer)) return ignore("not-an-attestor");
  const fact = unloggedOf(m, "branch").find(({ branch }) => branch?.rest?.end === end);
  const committed = fact?.branch?.rest?.parts[part];
  if (committed === undefined) return ignore("not-mine");
  send(m, signer, "dropped-part", { part, committed });
  return ACCEPT;
}
