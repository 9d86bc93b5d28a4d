/** A node finds out that it runs from an old copy when it meets a signature of its own that it does not remember. */
import { endOf } from "../../protocol/ledger/chain.ts";
import { ackOf, compareHeads, linked, parseBlocks } from "../../protocol/ledger/linked-block.ts";
import {
  type Committed,
  encodeBody,
  type LeaderCertificate,
  termOf,
  verifyMessage,
} from "../../protocol/model/index.ts";
import { emit } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { lastClusterVote } from "../election/promise.ts";

/** Call this before the blocks are applied. A block is always stored before it is acknowledged. */
export function noticeOwnAck(m: Machine, live: Live, { acks, blocks }: Committed): void {
  const own = acks.find(({ member }) => member === m.self);
  const last = own && parseBlocks(blocks)?.at(-1);
  if (own === undefined || last === undefined || last.block.term <= m.fence || m.repair !== null) return;
  const head = { index: last.block.index, term: last.block.term, hash: last.hash };
  if ([endOf(live.chain).head, live.acknowledged].some((known) => known && compareHeads(head, known) <= 0)) return;
  const body = encodeBody("ack", ackOf(linked(live.chain.committed, last)));
  if (verifyMessage(m.config.verifier, m.contest, { kind: "ack", signer: m.self, body, signature: own.signature }))
    emit(m, { type: "own-signature-found" });
}

/** The certificate has been verified. */
export function noticeOwnVote(m: Machine, live: Live, { cluster, session, round, votes }: LeaderCertificate): void {
  const remembered = cluster === null ? live.promised : lastClusterVote(m);
  if (termOf(session, round) > remembered && votes.some(({ voter }) => voter === m.self))
    emit(m, { type: "own-signature-found" });
}
