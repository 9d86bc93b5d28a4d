/** Invariant 12: the proof that an honest host would give a guest leads to the root that each sage has signed. */
import { inclusionOf, type ParticipantState } from "../../sessions/index.ts";
import { decodeBody, toHex } from "../../protocol/model/index.ts";
import { rootFrom } from "../../protocol/model/merkle-log.ts";
import { verdictLeaf } from "../../protocol/model/messages/checkpoint.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "12-verdict-proofs";

export const verdictProofs: CheckerMaker = ({ contest, isHonest }) => ({
  name: NAME,
  kinds: ["checkpoint", "checkpoint-request"],
  survivesForks: true,
  stepped(host, event) {
    const state = contest.stateOf(host);
    const isRelevant = event.type !== "message-received" || event.message.kind === "checkpoint";
    if (isRelevant && state?.guests.checkpoints != null && isHonest(host.index)) checkProofs(state, host.index);
  },
});

/** Older verdicts were checked when they were new. */
const NEWEST_CHECKED = 4;

function checkProofs(state: ParticipantState, host: number): void {
  for (const verdict of state.live?.ledger.verdicts.slice(-NEWEST_CHECKED) ?? []) {
    const { statement, voters } = verdict;
    const { judges = 0, checkpoints = [] } = inclusionOf(state, verdict) ?? {};
    for (const { message, path } of checkpoints) {
      const signed = decodeBody("checkpoint", message.body)?.root ?? new Uint8Array();
      if (toHex(signed) !== toHex(rootFrom(verdictLeaf(statement, voters, judges), path)))
        throw new Violation(NAME, `node ${host} has a wrong proof for ${statement.submission.slice(0, 6)}`);
    }
  }
}
