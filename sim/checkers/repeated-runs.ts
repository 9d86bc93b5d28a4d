/**
 * "No machine runs the same source on the same tests twice", and the answer "comes no sooner than a run's would"
 * (protocol.md §7). It watches the sources that a scenario sends more than once, in worlds without disputes.
 */
import { hashOf } from "../../protocol/model/index.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "repeated-runs";
/** A modelled run takes at least this share of its cost. */
const COST_SHARE_MIN = 0.8;

export const repeatedRuns: CheckerMaker = ({ contest: { scenario, plannedOf, world } }) => {
  if (scenario.workload.every(({ copyOf }) => copyOf === undefined)) return { name: NAME, kinds: [] };
  const runs = new Set<string>();
  const startedAt = new Map<string, number>();
  return {
    name: NAME,
    kinds: [],
    survivesForks: true,
    stepped(host, _event, effects) {
      for (const effect of effects) {
        if (effect.type !== "evaluate" || effect.request.turn?.checkpoint !== undefined) continue;
        const { problem, revision, files } = effect.request;
        const run = [
          host.index,
          host.incarnation,
          problem,
          revision,
          ...files.map(({ source }) => hashOf(source)),
        ].join();
        if (runs.has(run)) throw new Violation(NAME, `node ${host.index} runs a source of ${problem} again`);
        runs.add(run);
      }
    },
    noticed(host, notice) {
      if (notice.type !== "evaluation-started" && notice.type !== "evaluation-finished") return;
      const task = [host.index, notice.submission, notice.attempt].join();
      if (notice.type === "evaluation-started") return void startedAt.set(task, world.now);
      const tookMs = (world.now - (startedAt.get(task) ?? 0)) / 1000;
      if (notice.verdict !== "abstained" && tookMs < COST_SHARE_MIN * (plannedOf.get(notice.submission)?.costMs ?? 0))
        throw new Violation(NAME, `node ${host.index} has answered after ${tookMs} ms, sooner than a run`);
    },
  };
};
