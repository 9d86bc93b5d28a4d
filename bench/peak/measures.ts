/** The loads that `bench/peak.ts` puts on a contest, and what it reports of each. Infinite times print as null. */
import { readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { setTimeout as delay } from "node:timers/promises";
import { median, percentile, round3 } from "../support/statistics.ts";
import type { Contest, Sent } from "./contest.ts";

/** A rate is sustained if no receipt takes longer, and the last verdict comes this soon after the last submission. */
const WAIT_MS_MAX = 2000;
const TICK_MS = 10;
/** A generator that has fallen behind must still let its own node work. */
const BURST_MAX = 500;
const IDLE_SAMPLES = 25;
const STALL_MS = 3000;
const AFTER_STALL_SECONDS = 12;
const WINDOW_SECONDS = 5;

/** Linux counts hundredths of a second. */
function cpuMsOf(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ").at(-1)?.split(" ") ?? [];
  return (Number(fields[11]) + Number(fields[12])) * 10;
}

function peakMebibytesOf(pid: number): number {
  return Math.round(Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]) / 1024);
}

/** Returns fewer submissions than planned if this process cannot keep up. */
async function offer(contest: Contest, perSecond: number, seconds: number): Promise<readonly Sent[]> {
  const [began, total] = [performance.now(), perSecond * seconds];
  const sent: Sent[] = [];
  while (sent.length < total && performance.now() - began < (seconds + 1) * 1000) {
    const due = Math.min(total, sent.length + BURST_MAX, ((performance.now() - began) * perSecond) / 1000);
    while (sent.length < due) sent.push(contest.submit());
    await delay(TICK_MS);
  }
  return sent;
}

/** Waits for all verdicts, and presents refused submissions again while few others are waiting. */
async function drain({ unjudged, refused, present }: Contest, limitMs: number): Promise<void> {
  for (const end = performance.now() + limitMs; unjudged.size > 0 && performance.now() < end; await delay(TICK_MS))
    if (unjudged.size - refused.length < 3000) for (const sent of refused.splice(0, 100)) present(sent);
}

/** Lets V8 compile the hot code, as the minutes before a real peak do. */
export async function warmUp(contest: Contest, perSecond: number): Promise<void> {
  await offer(contest, perSecond, 3);
  await drain(contest, 10_000);
}

export async function idleVerdictMs(contest: Contest): Promise<number> {
  const sent: Sent[] = [];
  while (sent.length < IDLE_SAMPLES) {
    await delay(200);
    sent.push(contest.submit());
    await drain(contest, WAIT_MS_MAX);
  }
  return round3(median(sent.map(({ sentAt, verdictAt }) => verdictAt - sentAt)));
}

export async function step(contest: Contest, perSecond: number, seconds: number) {
  const { pids, unjudged } = contest;
  const before = pids.map(cpuMsOf);
  const sent = await offer(contest, perSecond, seconds);
  await drain(contest, WAIT_MS_MAX);
  const used = pids.map((pid, index) => cpuMsOf(pid) - (before[index] ?? 0));
  const usedPer = (count: number) => ({
    leader: round3((used[pids.indexOf(contest.leaderPid() ?? 0)] ?? Number.NaN) / count),
    host: round3((used[0] ?? 0) / count),
    all: round3(used.reduce((sum, ms) => sum + ms) / count),
  });
  const receiptMs = sent.map(({ sentAt, receiptAt }) => receiptAt - sentAt);
  const verdictMs = sent.map(({ sentAt, verdictAt }) => verdictAt - sentAt);
  return {
    perSecond,
    isSustained: unjudged.size === 0 && percentile(receiptMs, 1) <= WAIT_MS_MAX && sent.length >= perSecond * seconds,
    unjudged: unjudged.size,
    receiptMs: { median: percentile(receiptMs, 0.5), max: percentile(receiptMs, 1) },
    verdictMs: { median: percentile(verdictMs, 0.5), max: percentile(verdictMs, 1) },
    cpuMsPerSubmission: usedPer(sent.length),
    cores: { ...usedPer(seconds * 1000), machine: availableParallelism() },
  };
}
export type Step = Awaited<ReturnType<typeof step>>;

/** Suspends the leader. The contest is normal again when the last verdict that took over two seconds has come. */
export async function stall(contest: Contest, perSecond: number) {
  const leader = contest.leaderPid();
  if (leader === undefined) throw new Error("the contest has no leader");
  const offering = offer(contest, perSecond, 1 + STALL_MS / 1000 + AFTER_STALL_SECONDS);
  await delay(1000);
  process.kill(leader, "SIGSTOP");
  await delay(STALL_MS);
  process.kill(leader, "SIGCONT");
  const resumedAt = performance.now();
  const sent = await offering;
  await drain(contest, WAIT_MS_MAX);
  const slow = sent.filter(({ sentAt, verdictAt }) => verdictAt - sentAt > WAIT_MS_MAX);
  return {
    perSecond,
    normalAfterMs: Math.round(slow.reduce((last, { verdictAt }) => Math.max(last, verdictAt - resumedAt), 0)),
    slow: slow.length,
    unjudged: contest.unjudged.size,
  };
}

/** Offers three times the sustained rate, and then waits for every verdict until the Unix time `endAt`. */
export async function overload(contest: Contest, sustained: number, seconds: number, endAt: number) {
  const mebibytesBefore = contest.pids.map(peakMebibytesOf);
  const sent = await offer(contest, 3 * sustained, seconds);
  const [endedAt, refusedAtFirst] = [performance.now(), contest.refused.length];
  await drain(contest, endAt - Date.now());
  const firstAt = sent.reduce((first, { verdictAt }) => Math.min(first, verdictAt), Infinity);
  const windowOf = ({ verdictAt }: Sent): number => Math.floor((verdictAt - firstAt) / (WINDOW_SECONDS * 1000));
  const judgedPerSecond = Array.from({ length: Math.floor(seconds / WINDOW_SECONDS) }, (_, index) =>
    Math.round(sent.filter((each) => windowOf(each) === index).length / WINDOW_SECONDS),
  );
  return {
    offeredPerSecond: Math.round(sent.length / seconds),
    firstVerdictMs: Math.round(firstAt - (sent[0]?.sentAt ?? 0)),
    judgedPerSecond,
    worstShareOfSustained: round3(Math.min(...judgedPerSecond) / sustained),
    refusedAtFirst,
    drainSeconds: Math.round((performance.now() - endedAt) / 1000),
    unjudged: contest.unjudged.size,
    peakMebibytes: { before: mebibytesBefore, after: contest.pids.map(peakMebibytesOf) },
  };
}
