/** Two branches of the log without a recovery need a node that signed for both (protocol.md §5, "Forks"). */
import { ackOf, linked, parseBlocks, type ParsedBlock } from "../../protocol/ledger/linked-block.ts";
import { type Committed, encodeBody, type SignedMessage } from "../../protocol/model/index.ts";
import type { Live, Machine } from "../state.ts";
import { accuse, voteMessage } from "./accusation.ts";

/** The lie is at the start of both branches. */
const EXAMINED_GROUPS_MAX = 8;

/** `tail` has the uncommitted blocks that this node held on the branch that it has left. */
export function accuseForkers(
  m: Machine,
  live: Live,
  branches: readonly (readonly Committed[])[],
  tail: readonly ParsedBlock[],
): void {
  const groups = branches.flatMap((branch) => branch.slice(0, EXAMINED_GROUPS_MAX));
  const blocks = [...groups.flatMap((group) => parseBlocks(group.blocks) ?? []), ...tail];
  const acks = groups.flatMap((group) => acksIn(live, group));
  const entries = blocks.flatMap(({ block }) => block.entries);
  // Evidence stays valid when its block is dropped.
  for (const entry of entries)
    if (entry.type === "evidence") accuse(m, live, entry.offence, entry.accused, entry.messages);
  const votes = entries.flatMap((entry) =>
    entry.type === "term" ? entry.certificate.votes.map((cast) => voteMessage(entry.certificate, cast)) : [],
  );
  const places = Map.groupBy(blocks, ({ block }) => `${block.term}/${block.index}`);
  const rivals = [...places.values()].map((each) => each.map(({ message }) => message));
  const pairs = [
    ...rivals.map((each) => ["fork", each, each] as const),
    ["double-ack", acks, acks],
    ["double-vote", votes, votes],
    ["hidden-block", acks, votes],
  ] as const;
  for (const [offence, firsts, seconds] of pairs) {
    for (const one of firsts) {
      if ((m.joining.seats ?? live.ledger.administration.seats).wasSage(one.signer)) continue;
      for (const two of seconds)
        if (one !== two && one.signer === two.signer) accuse(m, live, offence, one.signer, [one, two]);
    }
  }
}

function acksIn({ chain }: Live, { blocks, acks }: Committed): readonly SignedMessage[] {
  const body = encodeBody("ack", ackOf(linked(chain.committed, parseBlocks(blocks)?.at(-1) as ParsedBlock)));
  return acks.map(({ member, signature }) => ({ kind: "ack", signer: member, body, signature }));
}
