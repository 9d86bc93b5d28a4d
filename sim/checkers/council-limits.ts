/**
 * What no leader and no council can do, even together (protocol.md §5 to §7): have a task judged while its predecessor
 * is held back, log a receipt without its source, pass off trusted judges as a majority, change a signed submission, or
 * get an honest member to acknowledge the rules of an earlier version.
 */
import type { Ledger, LedgerSubmission } from "../../protocol/ledger/state.ts";
import { type Block, type NodeId, PROTOCOL } from "../../protocol/model/index.ts";
import { isSage } from "../contest/scenario.ts";
import { OVERTAKING_MS } from "../results/promises.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "council-limits";

export const councilLimits: CheckerMaker = ({ contest, folded, isHonest }) => {
  const { scenario, nodeOf, forgeries } = contest;

  const checkSigners = (voters: readonly NodeId[]): void => {
    const isSecret = scenario.evaluators === "organizers" && folded.ledger?.secrecy.rootKeys.size === 0;
    if (isSecret && voters.length > 1 && voters.every((id) => isSage(scenario, nodeOf.get(id) ?? Infinity)))
      throw new Violation(NAME, "a verdict of two trusted judges looks like a majority's");
  };

  const checkDropped = (ledger: Ledger, { entries, index }: Block): void => {
    for (const entry of entries) {
      if (entry.type !== "receipt" || entry.dropped === undefined) continue;
      const isLogged = ledger.submissions.get(entry.submission)?.block === index;
      if (isLogged && !ledger.administration.seats.wasSage(entry.dropped.signer))
        throw new Violation(NAME, "a contestant has logged a receipt without its source");
    }
  };

  if (scenario.cartel !== undefined)
    contest.world.observers.push({
      stepped(host, event, _effects, validity) {
        const isForged = event.type === "message-received" && forgeries.has(event.message);
        // A node may ignore a message before it looks at the signature.
        if (isForged && isHonest(host.index) && validity?.outcome === "accept")
          throw new Violation(NAME, `node ${host.index} takes a changed submission for its team's`);
      },
    });

  return {
    name: NAME,
    kinds: scenario.manifest?.protocol === undefined ? [] : ["ack"],
    stepped(host, _event, effects) {
      const acknowledges = effects.some((effect) => effect.type === "send" && effect.message.kind === "ack");
      const last = acknowledges && isHonest(host.index) ? contest.stateOf(host)?.live?.chain.tail.at(-1) : undefined;
      if (last !== undefined && last.view.protocol < PROTOCOL)
        throw new Violation(NAME, `node ${host.index} acknowledges a block under the old rules`);
    },
    committed({ block }, ledger) {
      checkDropped(ledger, block);
      for (const change of folded.changes) {
        if (change.type === "assigned") checkPredecessor(ledger, change.submission, block);
        if (change.type === "heard") checkSigners(change.heard.after?.voters ?? []);
      }
    },
    settled() {
      if ((folded.ledger?.protocol ?? PROTOCOL) < PROTOCOL) throw new Violation(NAME, "the log keeps the old rules");
    },
  };
};

function checkPredecessor({ facts, submissions }: Ledger, { id, loggedAt }: LedgerSubmission, { at }: Block): void {
  const fact = facts.result.teamFacts.get(id);
  const isMissing = fact?.type === "submission" && fact.previous !== undefined && !submissions.has(fact.previous);
  if (isMissing && at - loggedAt < OVERTAKING_MS)
    throw new Violation(NAME, "a submission is assigned while the one before it can still be put first");
}
