/**
 * With secret tests, the log holds rounded times and memory, and judges of earlier releases round practice too. Once
 * the tests are public, this machine runs the programs that someone looks at again, one at a time.
 *
 * A program's usage is its highest cost (executed instructions at fixed prices) and memory over all tests. The manifest
 * is the contest's signed rules, and a verdict's statement is the result that its judges signed.
 */
import Mutex from "p-mutex";
import { timeoutSignal } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import { submissionsBy } from "../../../protocol/ledger/submission-index.ts";
import type { LedgerSubmission } from "../../../protocol/ledger/submission.ts";
import type { NodeId, Verdict } from "../../../protocol/model/index.ts";
import { isSecretLevel } from "../../../protocol/model/secrecy.ts";
import { GUEST_LIST_MAX } from "../operations/requests.ts";
import type { Usage } from "../operations/solutions.ts";
import { judgeHere } from "./jury.ts";
import type { ServiceNode } from "./node-info.ts";

/** Further programs are queued when their pages ask again. */
const QUEUED_MAX = 200;
const REMEMBERED_MAX = 100_000;
const RUN_MS_MAX = 600_000;
/** A program that was stopped at a limit has no exact figures, and would take longest to run again. */
const MEASURED_VERDICTS: ReadonlySet<Verdict> = new Set<Verdict>(["AC", "WA", "RE"]);

/** One node's reruns. Their keys are a submission's id and the attempt that gave its verdict. */
interface Meter {
  /** Null if the run has failed or has given another verdict. */
  readonly results: Map<string, Usage | null>;
  readonly queued: Set<string>;
  readonly lock: Mutex;
}

const meters = new WeakMap<ServiceNode, Meter>();

/** Null if there are no exact figures. Asking starts the run, so call this only once the tests are public. */
export function exactUsageOf(node: ServiceNode, { id, verdict }: LedgerSubmission): Usage | "measuring" | null {
  const manifest = node.manifest();
  if (manifest === null || verdict === null || !MEASURED_VERDICTS.has(verdict.statement.verdict)) return null;
  const { statement } = verdict;
  const isRounded = isSecretLevel(manifest) || manifest.rules.feedback === "verdict";
  if (!isRounded) return { costMax: statement.costMax, memoryBytesMax: statement.memoryBytesMax };
  // A sandbox with another profile than the contest's counts time differently.
  if (node.profile.hash !== manifest.judgeProfile) return null;

  const meter = meters.get(node) ?? { results: new Map(), queued: new Set(), lock: new Mutex() };
  meters.set(node, meter);
  const key = `${id}/${statement.attempt}`;
  const result = meter.results.get(key);
  if (result !== undefined) return result;
  if (meter.queued.has(key) || meter.queued.size >= QUEUED_MAX) return "measuring";

  const measure = async (): Promise<Usage | null> => {
    const { verdict: rerunVerdict, tests } = await judgeHere(node, id, timeoutSignal(RUN_MS_MAX));
    if (rerunVerdict !== statement.verdict) return null;
    return {
      costMax: tests.reduce((highest, { cost }) => Math.max(highest, cost), 0),
      memoryBytesMax: tests.reduce((highest, { memoryBytes }) => Math.max(highest, memoryBytes), 0),
    };
  };

  // The caller does not wait for the run. Its page asks again.
  meter.queued.add(key);
  void meter.lock.withLock(async () => {
    const usage = await measure().catch(logFailure("measure a program", null));
    if (meter.results.size >= REMEMBERED_MAX) meter.results.clear();
    meter.results.set(key, usage);
    meter.queued.delete(key);
  });
  return "measuring";
}

/** The exact figures of a team's latest submissions, by id. `isMeasuring` says that more will follow. */
export function ownUsage(node: ServiceNode, team: NodeId): { usage: Record<string, Usage>; isMeasuring: boolean } {
  const ledger = node.practice.areTestsReleased() ? node.state.live?.ledger : undefined;
  const newestFirst = ledger === undefined ? [] : submissionsBy(ledger, team).slice(-GUEST_LIST_MAX).toReversed();
  const usage: Record<string, Usage> = {};
  let isMeasuring = false;
  for (const submission of newestFirst) {
    const exact = exactUsageOf(node, submission);
    if (exact === "measuring") isMeasuring = true;
    else if (exact !== null) usage[submission.id] = exact;
  }
  return { usage, isMeasuring };
}
