/**
 * A council member behind its fence cannot vote, so a council of three could not replace its leader. While that leader
 * lives, it therefore begins a term above the fence (protocol.md §8, "Lost data").
 */
import { type BodyOf, type NodeId, roundOfTerm, sessionOfTerm } from "../../protocol/model/index.ts";
import { passTerm } from "../council/leading.ts";
import { send } from "../effects.ts";
import { votersOf } from "../election/central-scope.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import { FENCE_ROUND_MAX, isBehindFence } from "./fence.ts";

/** Called at each heartbeat of the central leader. */
export function showFence(m: Machine, live: Live, leader: NodeId): void {
  if (isBehindFence(m, live) && votersOf(live).includes(m.self)) send(m, leader, "fence", { term: m.fence });
}

export function onFence(m: Machine, live: Live, { term }: BodyOf<"fence">, signer: NodeId): Validity {
  if (live.leading?.status !== "active") return ignore("not-leading");
  if (!votersOf(live).includes(signer)) return ignore("not-a-member");
  // Nothing proves a fence, so a liar must neither use up the rounds nor cause one election after another.
  if (roundOfTerm(term) > FENCE_ROUND_MAX) return ignore("unheard-of-round");
  if (m.fencesPassed.get(signer) === sessionOfTerm(term)) return ignore("known");
  passTerm(m, live, term);
  if (live.leading === null) m.fencesPassed.set(signer, sessionOfTerm(term));
  return ACCEPT;
}
