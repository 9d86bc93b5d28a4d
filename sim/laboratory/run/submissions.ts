/** Submissions: how long verdicts take, how many are wrong, and Little's law as a check of the measuring itself. */
import type { Hash } from "../../../src/model/index.ts";
import type { PlannedSubmission } from "../../index.ts";
import type { SubmissionRecord } from "./extension.ts";
import { type Gauge, isMeasured, meanOf, shareOf, spreadOf, type Watched } from "./gauge.ts";

const SAMPLE_MICROS = 50_000;
/** Sampling is on average half an interval late, which evens out over many submissions. */
const LITTLE_TOLERANCE = 0.02;

/** @param records filled in during the run */
export function submissionGauge(watched: Watched, records: SubmissionRecord[]): Gauge {
  const { contest, fromMs, toMs } = watched;
  const { world } = contest;
  const recordOf = new Map<PlannedSubmission, SubmissionRecord>();
  for (const planned of contest.scenario.workload) {
    if (!isMeasured(watched, planned.atMs)) continue;
    const record = {
      madeMs: planned.atMs,
      submitter: planned.node,
      truth: planned.verdict,
      verdictMs: undefined,
      verdict: undefined,
      lastVerdict: undefined,
      cluster: undefined,
    };
    // People whose machine is off submit when it is on again.
    world.at(planned.atMs * 1000, () => {
      if (world.hosts[planned.node]?.status !== "up") startsLater.add(record);
    });
    recordOf.set(planned, record);
    records.push(record);
  }
  const startsLater = new Set<SubmissionRecord>();
  const recordNamed = (submission: Hash): SubmissionRecord | undefined => {
    const planned = contest.plannedOf.get(submission);
    return planned === undefined ? undefined : recordOf.get(planned);
  };
  const law = new LittlesLaw(watched);
  let evaluations = 0;
  let trusted = 0;
  return {
    noticed(atMs, host, notice) {
      law.noticed(atMs, host.index, notice);
      if (notice.type === "evaluation-started" && isMeasured(watched, atMs)) {
        evaluations += 1;
        if (host.index < contest.scenario.sages) trusted += 1;
      }
      if (notice.type === "verdict-settled" && notice.submitter === host.id) {
        const record = recordNamed(notice.submission);
        if (record === undefined || record.verdictMs !== undefined) return;
        record.verdictMs = atMs;
        record.verdict = notice.verdict;
        record.lastVerdict = notice.verdict;
        record.cluster = notice.cluster;
      } else if (notice.type === "dispute-heard") {
        const record = recordNamed(notice.submission);
        if (record !== undefined) record.lastVerdict = notice.after;
      }
    },
    read() {
      for (const { planned, takenMs } of contest.taken) {
        const record = recordOf.get(planned);
        if (record !== undefined && startsLater.has(record)) (record as { madeMs: number }).madeMs = takenMs;
      }
      const judged = records.filter((record) => record.verdict !== undefined);
      const times = records.map((record) => (record.verdictMs ?? Number.POSITIVE_INFINITY) - record.madeMs);
      const seconds = (toMs - fromMs) / 1000;
      const inTime = judged.filter((record) => isMeasured(watched, record.verdictMs ?? 0));
      return {
        submissions: records.length,
        throughput: inTime.length / seconds,
        unjudged: shareOf(records, (record) => record.verdict === undefined),
        wrongVerdicts: shareOf(judged, (record) => record.verdict !== record.truth),
        wrongAtEnd: shareOf(judged, (record) => record.lastVerdict !== record.truth),
        ...spreadOf("verdictLatency", times),
        pending: law.check(),
        evaluations: records.length === 0 ? Number.NaN : evaluations / records.length,
        trustedShare: records.length === 0 ? Number.NaN : trusted / records.length,
        trustedWork: evaluations === 0 ? Number.NaN : trusted / evaluations,
      };
    },
  };
}

/**
 * L = λW: the mean number of unsettled submissions in the log is their arrival rate times their mean wait. L is sampled
 * from the first sage's ledger, and the waits come from its notices. If the two sides differ, something was missed or
 * counted twice.
 */
class LittlesLaw {
  readonly #watched: Watched;
  readonly #samples: number[] = [];
  readonly #since = new Map<Hash, number>();
  #stayedMs = 0;

  constructor(watched: Watched) {
    this.#watched = watched;
    const { contest, fromMs, toMs } = watched;
    const sample = (): void => {
      const [sage] = contest.world.hosts;
      const ledger = sage === undefined ? undefined : contest.stateOf(sage)?.live?.ledger;
      this.#samples.push(ledger?.pending.size ?? 0);
      if (contest.world.now / 1000 + SAMPLE_MICROS / 1000 < toMs) contest.world.after(SAMPLE_MICROS, sample);
    };
    contest.world.at(fromMs * 1000 + SAMPLE_MICROS / 2, sample);
  }

  noticed(atMs: number, node: number, notice: { readonly type: string; readonly submission?: Hash }): void {
    const { submission } = notice;
    if (node !== 0 || submission === undefined) return;
    if (notice.type === "submission-accepted") this.#since.set(submission, atMs);
    else if (notice.type === "verdict-settled" || notice.type === "dead-letter") {
      this.#stayedMs += this.#within(this.#since.get(submission) ?? atMs, atMs);
      this.#since.delete(submission);
    }
  }

  #within(fromMs: number, toMs: number): number {
    return Math.max(0, Math.min(toMs, this.#watched.toMs) - Math.max(fromMs, this.#watched.fromMs));
  }

  /** @throws RangeError if the law is violated */
  check(): number {
    const { fromMs, toMs } = this.#watched;
    for (const since of this.#since.values()) this.#stayedMs += this.#within(since, toMs);
    this.#since.clear();
    const [counted, derived] = [meanOf(this.#samples), this.#stayedMs / (toMs - fromMs)];
    // Few submissions: one sample more or less is a large share.
    const noise = 4 * Math.sqrt((counted + 1) / this.#samples.length);
    if (Math.abs(counted - derived) > LITTLE_TOLERANCE * counted + noise)
      throw new RangeError(`Little's law is violated: ${counted} submissions were pending, ${derived} by their stays`);
    return counted;
  }
}
