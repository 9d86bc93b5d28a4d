/** A coalition that exploits the scheduler. It lies only for its own members, and only where it has a majority. */
import type { Hash } from "../../../protocol/model/index.ts";
import {
  claimOf,
  clusterMatesOf,
  type ContestWorld,
  type Host,
  nextJudgesOf,
  type PlannedSubmission,
} from "../../index.ts";

export function playCheaters(contest: ContestWorld, nodes: readonly number[], waitMs: number): void {
  const { world } = contest;
  const coalition = new Set(nodes);
  const isCheat = ({ node, verdict }: PlannedSubmission): boolean => verdict !== "AC" && coalition.has(node);
  const hasMajority = (host: Host, judgesOf: typeof nextJudgesOf, submitter: number): boolean => {
    const ledger = contest.stateOf(host)?.live?.ledger;
    const judges = (ledger === undefined ? [] : judgesOf(ledger, host.id)).map((id) => contest.nodeOf.get(id) ?? -1);
    return 2 * judges.filter((node) => node !== submitter && coalition.has(node)).length > judges.length;
  };
  contest.holdsBack = (planned) =>
    isCheat(planned) &&
    world.now < (planned.atMs + waitMs) * 1000 &&
    !hasMajority(world.hosts[planned.node] as Host, nextJudgesOf, planned.node);
  for (const host of world.hosts.filter(({ index }) => coalition.has(index))) {
    const honest = host.evaluator;
    host.evaluator = {
      ...honest,
      outcome(request, random) {
        const outcome = honest.outcome(request, random);
        const planned = contest.plannedOf.get(request.task.split("/")[0] as Hash);
        const isWorthIt = planned !== undefined && isCheat(planned) && hasMajority(host, clusterMatesOf, planned.node);
        return isWorthIt && outcome.type === "judged"
          ? { ...outcome, result: claimOf(request, "AC", "plot") }
          : outcome;
      },
    };
  }
}
