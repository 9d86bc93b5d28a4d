/**
 * A council member behind its fence cannot vote, so a council of three could not replace its leader. While that leader
 * lives, it therefore begins a term above the fence. If too few members can vote even for that, as when all machines
 * were copied, a sage takes over for one term (liveness.md, "Lost data").
 */
import { type BodyOf, type NodeId, roundOfTerm, sessionOfTerm } from "../../protocol/model/index.ts";
import { passTerm } from "../council/leading.ts";
import { send, setTimer } from "../effects.ts";
import { votersOf } from "../election/central-scope.ts";
import { isSage } from "../joining/joining.ts";
import { RECOVERY_TIMER } from "../recovery/councils.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import { FENCE_ROUND_MAX, isBehindFence, isCouncilFenced } from "./fence.ts";
import { skipCentralRound } from "../election/changes.ts";

/** Called at each heartbeat of the central leader. */
export function showFence(m: Machine, live: Live, leader: NodeId): void {
  if (isBehindFence(m, live) && votersOf(live).includes(m.self)) send(m, leader, "fence", { term: m.fence });
}

export function onFence(m: Machine, live: Live, { term }: BodyOf<"fence">, signer: NodeId): Validity {
  if (!votersOf(live).includes(signer)) return ignore("not-a-member");
  // Nothing proves a fence, so a liar must neither use up the rounds nor cause one election after another.
  if (roundOfTerm(term) > FENCE_ROUND_MAX) return ignore("unheard-of-round");
  if (isSage(m, m.self)) noteFence(m, live, signer, term);
  if (live.leading?.status !== "active") return isSage(m, m.self) ? ACCEPT : ignore("not-leading");
  if (m.fencesPassed.get(signer) === sessionOfTerm(term)) return ignore("known");
  passTerm(m, live, term);
  if (live.leading === null) m.fencesPassed.set(signer, sessionOfTerm(term));
  return ACCEPT;
}

function noteFence(m: Machine, live: Live, member: NodeId, term: number): void {
  const election = live.centralElection;
  if (sessionOfTerm(term) > election.session) return;
  const wasFenced = isCouncilFenced(m, live);
  m.fencesSeen.set(member, term);
  if (!isCouncilFenced(m, live)) return;
  if (!wasFenced) setTimer(m, RECOVERY_TIMER, 0);
  // The sage's term must be above every fence, or the members could not take the council back.
  const highest = Math.max(...m.fencesSeen.values());
  if (sessionOfTerm(highest) !== election.session) return;
  skipCentralRound(live, roundOfTerm(highest));
}
