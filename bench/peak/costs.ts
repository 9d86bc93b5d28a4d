/** What one submission costs in a rush. The rate is fixed, so the figures can be compared on a busy machine too. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { median, round3 } from "../support/statistics.ts";
import type { Contest } from "./contest.ts";
import { drain, offer, settle, warmUp, watchProcessors } from "./measures.ts";

const DRAIN_MS = 20_000;
/** The log shows a rush after two seconds, and the first confirmations follow. */
const RUN_UP_SECONDS = 4;

export interface Costs {
  /** The processor time of the hosts, the leader and the other members together. */
  readonly nodesCpuMs: number;
  readonly busiestThreadMs: number;
  readonly leaderSentBytes: number;
  readonly logBytes: number;
}

/** The processor time of each thread, by its id. */
function threadsMsOf(pids: readonly number[]): ReadonlyMap<string, number> {
  const threads = pids.flatMap((pid) => readdirSync(`/proc/${pid}/task`).map((id) => `/proc/${pid}/task/${id}`));
  return new Map(threads.map((each) => [each, Number.parseInt(readFileSync(`${each}/schedstat`, "utf8"), 10) / 1e6]));
}

/** What a process has sent on the TCP connections that it has open, without the packets' headers. */
function sentBytesOf(pid: number | undefined): number {
  const sockets = execFileSync("ss", ["-tinpHO"], { encoding: "utf8", maxBuffer: 2 ** 28 }).split("\n");
  const own = sockets.filter((line) => line.includes(`pid=${pid},`));
  return own.reduce((sum, line) => sum + Number(/bytes_sent:(\d+)/.exec(line)?.[1] ?? 0), 0);
}

/** The size of these blocks in a stopped node's store, with the signatures that commit them. */
async function logBytesIn(dataDirectory: string, from: number, to: number): Promise<number> {
  // An import at the top would load the curve before `useLightBrowser` can replace it.
  const { logKey } = await import("../../sessions/log/catch-up.ts");
  const { openStore } = await import("../../src/node/store/level-store.ts");
  const { MACHINE } = await import("../../src/node/store/progress.ts");
  const files = readdirSync(dataDirectory, { recursive: true, encoding: "utf8" });
  const database = path.dirname(files.find((file) => path.basename(file) === "CURRENT") ?? "");
  const store = await openStore(path.join(dataDirectory, database));
  const records = await store.read({ from: MACHINE + logKey(from), to: MACHINE + logKey(to) });
  await store.close();
  return records.reduce((sum, { value }) => sum + value.length, 0);
}

/** Stops the contest, because a running node's store cannot be read. */
export async function costs(contest: Contest, perSecond: number, warmUpSeconds: number, seconds: number) {
  await warmUp(contest, warmUpSeconds);
  const settled = await settle(contest);
  const offering = offer(contest, perSecond, RUN_UP_SECONDS + seconds);
  await delay(RUN_UP_SECONDS * 1000);

  const roles = await contest.roles();
  const { host, leader, members } = roles;
  const pids = [...host, ...leader, ...members];
  const firstBlock = await contest.blocks();
  const [threadsBefore, sentBefore] = [threadsMsOf(pids), sentBytesOf(leader[0])];
  const usedPer = await watchProcessors(contest);
  const [began, fromMicros] = [performance.now(), Number(process.hrtime.bigint() / 1000n)];
  const sent = await offering;
  const tookMs = Math.round(performance.now() - began);

  const judged = sent.filter(({ verdictAt }) => verdictAt >= began && Number.isFinite(verdictAt));
  const verdictMs = judged.map(({ sentAt, verdictAt }) => verdictAt - sentAt);
  const count = verdictMs.length;
  const cpuMs = usedPer(count);
  const threads = [...threadsMsOf(pids)].map(([thread, ms]) => ({ thread, ms: ms - (threadsBefore.get(thread) ?? 0) }));
  const busiestOf = (processes: readonly number[]): number => {
    const own = threads.filter(({ thread }) => processes.some((pid) => thread.startsWith(`/proc/${pid}/`)));
    return round3(Math.max(...own.map(({ ms }) => ms)) / count);
  };
  const leaderSentBytes = Math.round((sentBytesOf(leader[0]) - sentBefore) / count);
  const endBlock = await contest.blocks();
  const unconfirmed = await contest.unconfirmed();
  await drain(contest, DRAIN_MS);
  const hasKeptLeader = (await contest.roles()).leader[0] === leader[0];
  await contest.stop();

  const totals: Costs = {
    nodesCpuMs: cpuMs.nodes,
    busiestThreadMs: busiestOf(pids),
    leaderSentBytes,
    logBytes: Math.round((await logBytesIn(contest.sageDirectory, firstBlock, endBlock)) / count),
  };
  return {
    costs: totals,
    cpuMs,
    busiestThreadMs: { host: busiestOf(host), leader: busiestOf(leader), members: busiestOf(members) },
    verdicts: count,
    unjudged: contest.unjudged.size,
    unconfirmed,
    settled,
    // On the clock of the profiles.
    fromMicros,
    tookMs,
    perBlock: round3(count / (endBlock - firstBlock)),
    medianVerdictMs: Math.round(median(verdictMs)),
    hasKeptLeader,
    roles,
  };
}
