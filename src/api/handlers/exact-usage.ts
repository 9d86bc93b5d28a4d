/**
 * With secret tests, the log holds rounded times and memory, and judges of earlier releases round practice too. Once
 * the tests are public, this machine runs the programs that someone looks at again, one at a time.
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
const MEASURED: ReadonlySet<Verdict> = new Set<Verdict>(["AC", "WA", "RE"]);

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
  if (manifest === null || verdict === null || !MEASURED.has(verdict.statement.verdict)) return null;
  const { statement } = verdict;
  const isRounded = isSecretLevel(manifest) || manifest.rules.feedback === "verdict";
  if (!isRounded) return { costMax: statement.costMax, memoryBytesMax: statement.memoryBytesMax };
  // Another judge counts time differently.
  if (node.profile.hash !== manifest.judgeProfile) return null;

  const meter = meters.get(node) ?? { results: new Map(), queued: new Set(), lock: new Mutex() };
  meters.set(node, meter);
  const key = `${id}/${statement.attempt}`;
  const result = meter.results.get(key);
  if (result !== undefined) return result;
  if (meter.queued.has(key) || meter.queued.size >= QUEUED_MAX) return "measuring";

  const measure = async (): Promise<Usage | null> => {
    const { verdict: found, tests } = await judgeHere(node, id, timeoutSignal(RUN_MS_MAX));
    if (found !== statement.verdict) return null;
    return {
      costMax: tests.reduce((most, { cost }) => Math.max(most, cost), 0),
      memoryBytesMax: tests.reduce((most, { memoryBytes }) => Math.max(most, memoryBytes), 0),
    };
  };
  meter.queued.add(key);
  void meter.lock.withLock(async () => {
    const usage = await measure().catch(logFailure("measure a program", null));
    if (meter.results.size >= REMEMBERED_MAX) meter.results.clear();
    meter.results.set(key, usage);
    meter.queued.delete(key);
  });
  return "measuring";
}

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
