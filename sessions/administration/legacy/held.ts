/** In protocol 6, a merge holds the commands of a removed machine until the organizer decides on them. */
import { type HeldCommand, undecidedIn } from "../../../protocol/ledger/legacy/merge/state.ts";
import type { Hash, SignedMessage } from "../../../protocol/model/index.ts";
import { type Decision, MERGE_KIND } from "../../../protocol/model/messages/merge.ts";
import { signed } from "../../effects.ts";
import type { Live, Machine } from "../../state.ts";
import { type Failed, faulty } from "../faults.ts";

/** A decision merges the command once more, on this machine's authority. Undefined if no such command is held. */
export function mergeDecided(m: Machine, live: Live, command: Hash, decision: Decision): SignedMessage | undefined {
  for (const merge of live.ledger.administration.merges) {
    const facts = decidedTogether(undecidedIn(merge), command).map(({ fact }) => fact);
    if (facts.length > 0)
      return signed(m, MERGE_KIND, { fork: merge.fork, at: m.now, part: 0, frozenFrom: null, facts, decision });
  }
  return undefined;
}

/**
 * A pause takes its `resume` along. Confirmed alone, it would reopen a contest that has ended, and the practice
 * submissions since then would count for good.
 */
function decidedTogether(held: readonly HeldCommand[], command: Hash): readonly HeldCommand[] {
  const named = held.find(({ order }) => order.id === command);
  if (named === undefined) return [];
  if (named.order.action.type !== "pause") return [named];
  const resume = held.find(({ order }) => order.action.type === "resume" && order.at >= named.order.at);
  return resume === undefined ? [named] : [named, resume];
}

/** Why a merged command could not be applied, if so. */
export function failureOf({ live, now }: Machine, command: Hash): Failed | undefined {
  if (live === null) return undefined;
  const found = live.ledger.administration.merges
    .flatMap(({ failed }) => failed)
    .find(({ order }) => order.id === command);
  return found && faulty(live.ledger, found.fault, now, found.order.action.type);
}
