/**
 * Part of invariant 11: the key of the final tests reaches no node before the end, and afterwards those tests decide
 * every submission that passed the pretests.
 */
import {
  decodeBody,
  type Hash,
  hashOf,
  type NodeId,
  ORDER_KIND,
  type SignedMessage,
} from "../../protocol/model/index.ts";
import { clockSpreadMs, nodesFrom } from "../contest/scenario.ts";
import { keysIn, secretsOfProblem } from "../contest/secrets.ts";
import { Schedule } from "../results/schedule.ts";
import type { Host } from "../world/host.ts";
import { type CheckerMaker, Violation } from "./checker.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { kindOf, objectiveOf } from "../contest/kinds.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";

const NAME = "11-final-tests";
/** The end is logged by the leader's clock, and the node's own may be behind. */
const CLOCK_ERROR_MS = 500;

export const finalTests: CheckerMaker = ({ contest, isHonest, history, excuses }) => {
  const { scenario } = contest;
  if (scenario.finalTests !== true) return { name: NAME, kinds: [] };
  const locked = nodesFrom(0, scenario.problems).flatMap((index) => secretsOfProblem(scenario, index).finalTests ?? []);
  const keyHashes = new Set<Hash>(locked.map(({ keyHash }) => keyHash));
  const bundles = new Set<Hash | undefined>(locked.map(({ bundle }) => bundle));
  const marginMs = CLOCK_ERROR_MS + clockSpreadMs(scenario);
  /** The key cannot be taken back, even if the organizer reopens the contest. */
  let hasEnded = false;
  const leftMs = (ledger: Ledger): number => {
    const schedule = new Schedule(history, ledger.basis.manifest);
    const mayBeOver = schedule.leastLeftMs(history.nowMs) <= marginMs;
    const surelyLeftMs = Math.min(...schedule.clocks.map((clock) => clock.leftMs(history.nowMs)));
    // A person who overrules the guard accepts that another machine may have extended the contest.
    const isForced = history.signed("final-tests", "finalize").some((each) => each.isForced);
    return surelyLeftMs > marginMs && excuses("overruled", mayBeOver && isForced) ? 0 : surelyLeftMs;
  };
  /** Goes by the true time, because the node's own clock may be the fault. */
  const assertOver = (host: Host, what: string): void => {
    const ledger = contest.stateOf(host)?.live?.ledger;
    hasEnded ||= ledger !== undefined && leftMs(ledger) <= marginMs;
    if (!hasEnded) throw new Violation(NAME, `node ${host.index} ${what} before the end`);
  };
  const keysOf = (from: NodeId, to: NodeId, message: SignedMessage): readonly Uint8Array[] => {
    if (message.kind === "keys") return keysIn(contest.contest, from, to, message);
    const action = message.kind === ORDER_KIND ? decodeBody(ORDER_KIND, message.body)?.action : undefined;
    return action?.type === "final-tests" && action.key !== null ? [action.key] : [];
  };
  return {
    name: NAME,
    survivesForks: true,
    kinds: ["keys", ORDER_KIND],
    stepped(host, _event, effects) {
      if (!isHonest(host.index)) return;
      for (const effect of effects) {
        if (effect.type === "evaluate" && bundles.has(effect.request.bundle)) assertOver(host, "runs the final tests");
        if (
          effect.type === "send" &&
          keysOf(host.id, effect.to, effect.message).some((key) => keyHashes.has(hashOf(key)))
        )
          assertOver(host, "sends the key of the final tests");
      }
    },
    settled() {
      // An organized contest may still be running.
      if (scenario.agenda !== undefined && scenario.agenda.closesMs === null) return;
      for (const host of contest.world.hosts) {
        const ledger = host.status === "up" && isHonest(host.index) ? contest.stateOf(host)?.live?.ledger : undefined;
        // Final tests wait for open disputes, whose next session does not begin in a run with only one.
        if (
          excuses("no-next-session", scenario.sessionMs >= scenario.livenessMs && (ledger?.disputes.open.size ?? 0) > 0)
        )
          continue;
        const all = [...(ledger?.submissions.values() ?? [])];
        for (const each of all) {
          const { verdict, assignments, practice } = each;
          if (objectiveOf(kindOf(scenario, each.problem)) !== undefined && all.some((later) => replaces(later, each)))
            continue;
          const isPretested = verdict !== null && assignments[verdict.statement.attempt - 1]?.revision === 0;
          const isRuledOn = each.override !== undefined || ledger?.administration.disqualified.has(each.submitter);
          if (isPretested && !practice && isRuledOn !== true && verdict.statement.verdict === "AC")
            throw new Violation(NAME, `node ${host.index} counts a submission that passed only the pretests`);
        }
      }
    },
  };
};

/** In an optimization problem, only a team's last program that compiled counts. */
function replaces(later: LedgerSubmission, { submitter, problem, at, index }: LedgerSubmission): boolean {
  const counts = !later.practice && (later.verdict?.statement.verdict ?? "CE") !== "CE";
  return (
    counts && later.submitter === submitter && later.problem === problem && (later.at - at || later.index - index) > 0
  );
}
