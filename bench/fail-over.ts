/**
 * How long a contest, and etcd beside it, is without a leader that takes writes: `node bench/fail-over.ts [--kills 100]
 * [--json] [--etcd PROGRAM]`. Five nodes of each as processes on loopback, with equal timers; in turns the leader of
 * one is killed (SIGKILL), and starts again. Measured from the kill to the first write that a new leader confirms: a
 * receipt, or a put. With `--against FOLDER`, another checkout takes etcd's place.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { setTimeout as delay } from "node:timers/promises";
import { parseArgs } from "node:util";
import { DEFAULT_TIMING } from "../sessions/index.ts";
import { quantile } from "../sim/statistics/intervals.ts";
import { dikastGroup } from "./fail-over/dikast.ts";
import { ETCD_TIMERS, etcdGroup } from "./fail-over/etcd.ts";
import type { Group } from "./fail-over/group.ts";

const { values } = parseArgs({
  options: {
    kills: { type: "string", default: "100" },
    json: { type: "boolean", default: false },
    etcd: { type: "string", default: "etcd" },
    against: { type: "string" },
  },
});

const rivalName = values.against === undefined ? "etcd" : "other";

if (values.against === undefined && spawnSync(values.etcd, ["--version"]).status !== 0) {
  const reason = `there is no ${values.etcd} (Debian: apt-get install etcd-server)`;
  process.stdout.write(values.json ? `${JSON.stringify({ type: "skipped", reason })}\n` : `skipped: ${reason}\n`);
  process.exit(0);
}

const directory = mkdtempSync(path.join(tmpdir(), "dikast-fail-over-"));
const groups: Group[] = [];
for (const signal of ["SIGINT", "SIGTERM"] as const) {
  process.once(signal, () => void end().then(() => process.exit(130)));
}

async function end(): Promise<void> {
  await Promise.all(groups.map((group) => group.end()));
  rmSync(directory, { recursive: true, force: true });
}

function percentiles(times: readonly number[]): { readonly p50: number; readonly p99: number } {
  return { p50: Math.round(quantile(times, 0.5)), p99: Math.round(quantile(times, 0.99)) };
}

try {
  const dikast = await dikastGroup(directory);
  groups.push(dikast);
  const rival =
    values.against === undefined
      ? await etcdGroup(values.etcd, directory)
      : await dikastGroup(path.join(directory, "other"), path.resolve(values.against));
  groups.push(rival);
  await Promise.all(groups.map((group) => group.ready()));
  const times = new Map<Group, number[]>([
    [dikast, []],
    [rival, []],
  ]);
  for (let kill = 0; kill < Number(values.kills); kill += 1) {
    for (const [group, taken] of times) {
      // Not aligned with heartbeats.
      await delay(1000 + Math.random() * 1000);
      taken.push(await group.failOver());
      await group.restore();
    }
    const [ours, theirs] = [...times.values()].map((taken) => Math.round(taken.at(-1) ?? Number.NaN));
    if (!values.json) process.stderr.write(`${kill + 1}: dikast ${ours} ms, ${rivalName} ${theirs} ms\n`);
  }
  const [ours, theirs] = [percentiles(times.get(dikast) ?? []), percentiles(times.get(rival) ?? [])];
  const ratio = { p50: round(theirs.p50 / ours.p50), p99: round(theirs.p99 / ours.p99) };
  const { heartbeatMs, suspectMs } = DEFAULT_TIMING;
  const timers = { dikast: { heartbeatMs, suspectMs }, etcd: ETCD_TIMERS };
  process.stdout.write(
    values.json
      ? `${JSON.stringify({ type: "fail-over", kills: Number(values.kills), dikast: ours, [rivalName]: theirs, ratio, timers })}\n`
      : `${values.kills} kills each, p50 / p99: dikast ${ours.p50} / ${ours.p99} ms, ${rivalName} ${theirs.p50} / ${theirs.p99} ms: ${ratio.p50} / ${ratio.p99} times as long\n`,
  );
} finally {
  await end();
}

function round(value: number): number {
  return Number(value.toPrecision(2));
}
