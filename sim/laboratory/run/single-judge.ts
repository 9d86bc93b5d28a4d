/**
 * The baseline without redundancy, for `clusterSize: 1`. A server gives each submission to one free node other than its
 * submitter, and believes the answer. dikast itself never does that, so this is a model and not the production code.
 */
import { type EvaluationRequest, hashOfText } from "../../../protocol/model/index.ts";
import { type Host, type PlannedSubmission, problemId, sourceOf } from "../../index.ts";
import type { Gauge, Watched } from "./gauge.ts";
import { IdealServer } from "./ideal-server.ts";
import type { SubmissionBook } from "./submission-book.ts";

interface Task {
  readonly planned: PlannedSubmission;
  readonly request: EvaluationRequest;
}

export interface SingleJudgeOptions {
  /** How long the server waits beyond the running time before it asks another node. */
  readonly timeoutMs: number;
  /** Returns the verdict that a member of a coalition claims instead of running the program honestly, if any. */
  readonly lieOf: (judge: number, planned: PlannedSubmission) => PlannedSubmission["verdict"] | undefined;
}

/** The slowest machine that a scenario can have takes twelve times as long as an ordinary one. */
const SLOWEST = 12;

/** Each node is a cluster of its own. */
export function singleJudgeGauge({ contest: { scenario }, dishonest }: Watched): Gauge {
  return {
    read: () => ({ clusterMembers: 1, badClusters: dishonest.size / (scenario.participants + scenario.jurors) }),
  };
}

export function beginSingleJudge(watched: Watched, book: SubmissionBook, options: SingleJudgeOptions): void {
  const { world, scenario, plannedOf } = watched.contest;
  const server = new IdealServer(watched, book);
  const random = world.randomness.stream(-1, "laboratory/single");
  const freeSlots = new Map(world.hosts.slice(scenario.sages).map((host) => [host, host.evaluator.concurrency]));
  const changeSlots = (judge: Host, by: number): void => void freeSlots.set(judge, (freeSlots.get(judge) ?? 0) + by);
  const queue: Task[] = [];
  let isRetrying = false;

  const candidates = (): readonly Host[] =>
    [...freeSlots]
      .filter(([{ index }, free]) => free > 0 && index !== queue[0]?.planned.node && server.isConnected(index))
      .map(([host]) => host);

  const work = (): void => {
    while (queue.length > 0 && candidates().length > 0) assign(random.pick(candidates()), queue.shift() as Task);
    if (queue.length === 0 || isRetrying) return;
    // A node that returns after an outage does not announce itself.
    isRetrying = true;
    server.when(
      () => candidates().length > 0,
      () => {
        isRetrying = false;
        work();
      },
    );
  };

  const assign = (judge: Host, task: Task): void => {
    const { planned, request } = task;
    let isOver = false;
    const finish = (verdict: PlannedSubmission["verdict"] | undefined): void => {
      if (isOver) return;
      isOver = true;
      changeSlots(judge, 1);
      if (verdict === undefined) queue.unshift(task);
      else server.announce(planned, verdict);
      work();
    };
    const answer = (): void => {
      const outcome = judge.evaluator.outcome(request, random);
      const verdict = outcome.type === "judged" ? outcome.result.verdict : undefined;
      server.transmit(judge.index, () => finish(options.lieOf(judge.index, planned) ?? verdict));
    };
    changeSlots(judge, -1);
    server.transmit(judge.index, () => world.afterOn(judge, judge.evaluator.costMicros(request, random), answer));
    world.after((SLOWEST * planned.costMs + options.timeoutMs) * 1000, () => finish(undefined));
  };

  server.begin((planned) => {
    const serial = plannedOf.size;
    const id = hashOfText(`submission ${serial}`);
    plannedOf.set(id, planned);
    const files = [{ filename: "main.cpp", source: sourceOf(planned.verdict, planned.costMs, serial) }];
    const request = { task: `${id}/0`, problem: problemId(planned.problem), revision: 0, language: "cpp", files };
    queue.push({ planned, request });
    work();
  });
}
