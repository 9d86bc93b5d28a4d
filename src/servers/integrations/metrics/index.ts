/**
 * `/metrics` for Prometheus. Gauges are read at each scrape. Elections, evaluations and verdict latencies are counted
 * as they happen.
 */
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from "prom-client";
import { monotonicTime } from "../../../../system/clock/index.ts";
import type { Notice } from "../../../../sessions/index.ts";
import type { Hash } from "../../../../protocol/model/index.ts";
import type { ToolsBackend } from "../backend.ts";
import { type Figure, FIGURES } from "./readings.ts";
import { WaitingWork } from "./waiting-work.ts";

const PREFIX = "dikast_";
/** The buckets range from an immediate verdict to a contest that is far too slow. */
const SECONDS = [0.1, 0.25, 0.5, 1, 2.5, 5, 10, 20, 40, 60, 120, 300];
/** Bounds the evaluations in progress; a node runs only a few at a time. */
const BEGUN_MAX = 1_000;

export class Metrics {
  readonly #backend: ToolsBackend;
  readonly #registry = new Registry();
  readonly #figures: readonly { readonly figure: Figure; readonly metric: Gauge | Counter }[];
  readonly #stages: Histogram<"stage">;
  readonly #elections: Counter<"of" | "outcome">;
  readonly #evaluations: Counter<"outcome">;
  readonly #work = new WaitingWork();
  readonly #workSeconds: Gauge;
  readonly #begun = new Map<string, number>();
  readonly #unsubscribe: () => void;

  constructor(backend: ToolsBackend) {
    this.#backend = backend;
    const registers = [this.#registry];
    collectDefaultMetrics({ register: this.#registry });
    new Gauge({ name: `${PREFIX}info`, help: "The version of dikast", labelNames: ["version"], registers }).set(
      { version: backend.version },
      1,
    );
    this.#figures = FIGURES.map((figure) => {
      const labelNames = figure.label === undefined ? [] : [figure.label];
      const given = { name: PREFIX + figure.name, help: figure.help, labelNames, registers };
      return { figure, metric: figure.type === "gauge" ? new Gauge(given) : new Counter(given) };
    });
    this.#workSeconds = new Gauge({
      name: `${PREFIX}waiting_work_seconds`,
      help: "How long one slot would need to judge everything that waits in the whole contest (an estimate)",
      registers,
    });
    this.#stages = new Histogram({
      name: `${PREFIX}verdict_seconds`,
      help: "Verdict latency by stage: assign (receipt to assignment), judge (assignment to verdict), whole (both), evaluate (one run on this node)",
      labelNames: ["stage"],
      buckets: SECONDS,
      registers,
    });
    this.#elections = new Counter({
      name: `${PREFIX}elections_total`,
      help: "Elections of the central leader and of this node's cluster leader, by outcome",
      labelNames: ["of", "outcome"],
      registers,
    });
    this.#evaluations = new Counter({
      name: `${PREFIX}evaluations_total`,
      help: "Evaluations that this node has finished; abstained means that it could not judge",
      labelNames: ["outcome"],
      registers,
    });
    // Prometheus's `increase` ignores a series' first value, so every series has to start at 0.
    for (const scope of ["contest", "cluster"])
      for (const outcome of ["elected", "timeout", "leader-silent"]) this.#elections.inc({ of: scope, outcome }, 0);
    for (const outcome of ["judged", "abstained"]) this.#evaluations.inc({ outcome }, 0);
    for (const stage of ["assign", "judge", "whole", "evaluate"]) this.#stages.zero({ stage });
    this.#unsubscribe = backend.listen((notice) => this.#onNotice(notice as Notice));
  }

  get contentType(): string {
    return this.#registry.contentType;
  }

  async text(): Promise<string> {
    const readings = await this.#backend.readings();
    for (const { figure, metric } of this.#figures) {
      metric.reset();
      const found = figure.of(readings);
      if (found === null) metric.remove();
      else if (typeof found === "number") metric.inc(found);
      else for (const [value, count] of Object.entries(found)) metric.inc({ [figure.label ?? ""]: value }, count);
    }
    const ledger = this.#backend.contest()?.ledger;
    this.#workSeconds.set(ledger === undefined ? 0 : this.#work.seconds(ledger));
    return await this.#registry.metrics();
  }

  close(): void {
    this.#unsubscribe();
    this.#registry.clear();
  }

  #onNotice(notice: Notice): void {
    if (notice.type === "leader-elected" || notice.type === "re-election") {
      const of = notice.scope === "central" ? "contest" : "cluster";
      this.#elections.inc({ of, outcome: notice.type === "leader-elected" ? "elected" : notice.reason });
    } else if (notice.type === "evaluation-started") {
      if (this.#begun.size < BEGUN_MAX) this.#begun.set(keyOf(notice), monotonicTime());
    } else if (notice.type === "evaluation-finished") {
      const beganMs = this.#begun.get(keyOf(notice));
      this.#begun.delete(keyOf(notice));
      if (beganMs !== undefined) this.#evaluated(notice, monotonicTime() - beganMs);
      this.#evaluations.inc({ outcome: notice.verdict === "abstained" ? "abstained" : "judged" });
    } else if (notice.type === "verdict-settled") this.#settled(notice.submission, notice.attempt);
  }

  #evaluated({ submission, verdict }: Extract<Notice, { type: "evaluation-finished" }>, ms: number): void {
    this.#observe("evaluate", ms);
    const problem = this.#backend.contest()?.ledger.submissions.get(submission)?.problem;
    if (problem !== undefined && verdict !== "abstained") this.#work.recordRun(problem, ms);
  }

  #settled(id: Hash, attempt: number): void {
    const submission = this.#backend.contest()?.ledger.submissions.get(id);
    const assigned = submission?.assignments[attempt - 1];
    const settledAt = submission?.verdict?.at;
    // A rejudged or replayed submission says nothing about the contest's speed.
    if (submission === undefined || assigned === undefined || settledAt === undefined || submission.triesFrom > 0)
      return;
    this.#observe("assign", assigned.at - submission.at);
    this.#observe("judge", settledAt - assigned.at);
    this.#observe("whole", settledAt - submission.at);
  }

  #observe(stage: string, ms: number): void {
    this.#stages.observe({ stage }, Math.max(0, ms) / 1000);
  }
}

function keyOf({ submission, attempt }: { readonly submission: Hash; readonly attempt: number }): string {
  return `${submission}/${attempt}`;
}
