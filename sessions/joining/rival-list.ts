/**
 * Repairs a contest that two of the organizer's machines started while they could not reach each other (protocol.md §2,
 * "Two member lists"). It is a fork at the first block: the side with fewer submissions gives way, and is merged.
 */
import { memberListHashOf, openMemberList } from "../../src/ledger/certificates/member-list.ts";
import { newLogHistory } from "../../src/ledger/forks.ts";
import { type BodyOf, type NodeId, roundOfTerm, supports } from "../../src/model/index.ts";
import { OPEN_ROUNDS_MAX, passTerm, standDown } from "../council/leading.ts";
import { notify } from "../effects.ts";
import { OWN_LEDGER } from "../log/folding.ts";
import { beginReplay } from "../log/replay.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import { newLive } from "./new-contest.ts";
import { FINAL_WEIGHT, showOwnList, weightOf } from "./own-list.ts";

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
    if (isTrusted(signer) || roundOfTerm(head.term) <= OPEN_ROUNDS_MAX) passTerm(m, live, head.term);
    return ACCEPT;
  }
  const own = weightOf(live);
  const isHeavier = weight > own || (weight === own && hash < rosterHash);
  // A weight cannot be verified, so only a node with nothing to lose takes a member's word for it.
  const isBelieved = own === 0 || (own < FINAL_WEIGHT ? isTrusted(signer) : seats.isHolder(signer));
  if (!isHeavier || !isBelieved) {
    if (!isAnswer) showOwnList(m, live, signer, true);
    if (isTrusted(signer)) passTerm(m, live, head.term);
    return ACCEPT;
  }
  const fresh = newLive(m, manifest, certificate, memberList, OWN_LEDGER);
  if (isTrusted(signer)) fresh.forks.listWeight = weight;
  const rival = { index: 0, chain: fresh.chain, history: newLogHistory(), groups: [], bytes: 0 };
  standDown(m, live);
  live.forks.review = null;
  live.forks.replay = { ...beginReplay(m, live, "switch", rival, 0), fresh, certificate };
  notify(m, { type: "fork", index: 0, switched: true, cause: "partition" });
  return ACCEPT;
}
