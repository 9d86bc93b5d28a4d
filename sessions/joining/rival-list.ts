/**
 * Repairs a contest that two of the organizer's machines started while they could not reach each other (protocol.md §2,
 * "Two member lists"). It is a fork at the first block: the side with fewer submissions gives way, and is merged.
 */
import { memberListHashOf, openMemberList } from "../../src/ledger/certificates/member-list.ts";
import { newLogHistory } from "../../src/ledger/forks.ts";
import { type BodyOf, type Hash, type NodeId, roundOfTerm, supports } from "../../src/model/index.ts";
import { OPEN_ROUNDS_MAX, passTerm, standDown } from "../council/leading.ts";
import { notify } from "../effects.ts";
import { OWN_LEDGER } from "../log/folding.ts";
import { beginReplay } from "../log/replay.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import { newLive } from "./new-contest.ts";
import { FINAL_WEIGHT, showOwnList, weightOf } from "./own-list.ts";

/** The weight that a majority of the members has reported. Their side may have no sage left to speak for it. */
function weightByMajority({ forks, basis }: Live, hash: Hash, members: number): number {
  const reports = [...(forks.reportedWeights?.values() ?? [])].filter(({ list }) => list === hash);
  const half = Math.floor(Math.max(members, basis.roster.members.length) / 2);
  return reports.map(({ weight }) => weight).toSorted((a, b) => b - a)[half] ?? 0;
}

export function onRivalList(m: Machine, live: Live, body: BodyOf<"rival-list">, signer: NodeId): Validity {
  const { certificate, weight, head, isAnswer, hasLeft } = body;
  const { manifest, rosterHash } = live.basis;
  const { seats } = m.joining;
  const hash = memberListHashOf(certificate);
  if (seats === null || !supports(manifest, "standbys") || hash === rosterHash) return ignore("known");
  if (live.forks.replay !== null) return ignore("busy");
  // A contestant that once held a seat must not be able to start the contest afresh.
  const isTrusted = (node: NodeId): boolean => seats.isHolder(node) || seats.seats.includes(node);
  const memberList = openMemberList(m.config.verifier, m.contest, manifest, seats, certificate);
  if (memberList?.epoch !== 0 || !certificate.votes.some(({ sage }) => isTrusted(sage))) return ignore("bad-roster");
  if (hasLeft) {
    live.forks.reportedWeights?.delete(signer);
    if (isTrusted(signer) || roundOfTerm(head.term) <= OPEN_ROUNDS_MAX) passTerm(m, live, head.term);
    return ACCEPT;
  }
  const own = weightOf(live);
  const prevails = (other: number): boolean => other > own || (other === own && hash < rosterHash);
  if (memberList.members.some(({ id }) => id === signer))
    (live.forks.reportedWeights ??= new Map()).set(signer, { list: hash, weight });
  const confirmed = isTrusted(signer) ? weight : weightByMajority(live, hash, memberList.members.length);
  // A weight cannot be verified, so only a node with nothing to lose takes one member's word for it.
  const isBelieved = own === 0 || (own < FINAL_WEIGHT ? prevails(confirmed) : seats.isHolder(signer));
  if (!prevails(weight) || !isBelieved) {
    if (!isAnswer) showOwnList(m, live, signer, true);
    if (isTrusted(signer)) passTerm(m, live, head.term);
    return ACCEPT;
  }
  const fresh = newLive(m, manifest, certificate, memberList, OWN_LEDGER);
  fresh.forks.listWeight = confirmed;
  const rival = { index: 0, chain: fresh.chain, history: newLogHistory(), groups: [], bytes: 0 };
  standDown(m, live);
  live.forks.review = null;
  live.forks.replay = { ...beginReplay(m, live, "switch", rival, 0), fresh, certificate };
  notify(m, { type: "fork", index: 0, switched: true, cause: "partition" });
  return ACCEPT;
}
