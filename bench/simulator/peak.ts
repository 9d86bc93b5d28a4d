/**
 * Peak load in the simulator: 25,000 contestants, most of them guests, make 1,150 submissions a second for a minute.
 * After a tenth of that time the council's disks stall for three seconds, and after half of it the leader is killed.
 * Exits with 1 if a submission gets no verdict, or if a receipt takes more than two seconds although the last fault was
 * over ten seconds before its submission.
 *
 *     node bench/simulator/peak.ts [--contestants 25000] [--nodes 500] [--hosts 32] [--per-second 1150] [--seconds 60]
 *
 * A receipt counts when the submitter's node, or the guest's host, has it. Each event takes its measured processor
 * time, on one core for each node. `bench/peak.ts` measures what real processes sustain.
 */
import { parseArgs } from "node:util";
import type { Notice, ParticipantReply } from "../../sessions/index.ts";
import { sourceOf } from "../../sim/contest/judge.ts";
import { GUEST_KEYS_FROM } from "../../sim/contest/scenario.ts";
import { ContestWorld, idealKeys, plainScenario, withShortCuts } from "../../sim/index.ts";
import { PROTOCOL } from "../../protocol/model/index.ts";
import { percentile } from "../support/statistics.ts";
import { measuredMicros } from "../../sim/laboratory/run/message-cost.ts";
import { signSubmission } from "../../protocol/model/submission-header.ts";

const { values } = parseArgs({
  options: {
    contestants: { type: "string", default: "25000" },
    nodes: { type: "string", default: "500" },
    hosts: { type: "string", default: "32" },
    "per-second": { type: "string", default: "1150" },
    seconds: { type: "string", default: "60" },
  },
});
const [contestants, nodes] = [Number(values.contestants), Number(values.nodes)];
const [perSecond, seconds] = [Number(values["per-second"]), Number(values.seconds)];
/** The first leaders are elected and logged by then. */
const FROM_MICROS = 8_000_000;
const DRAIN_MICROS = 120_000_000;
const RECEIPT_MS_MAX = 2000;
/** At most 32 announce themselves in one contest. */
const HOSTS = Math.min(Number(values.hosts), nodes);
const STALL_AT_MICROS = FROM_MICROS + seconds * 100_000;
const STALL_MICROS = 3_000_000;
const KILL_AT_MICROS = FROM_MICROS + seconds * 500_000;
const RECOVERY_MICROS = 10_000_000;
/** A guest's page keeps a submission that a busy host has turned away, and sends it again. */
const BUSY_RETRY_MICROS = 1_000_000;
const SLOTS = 8;
const COST_MS = 300;
/** A prime, so that consecutive submissions come from contestants that are far apart. */
const STRIDE = 7919;

/** Whether a submission of this time was on its way during a fault, or in the time allowed for recovery. */
function isDisturbed(micros: number): boolean {
  const within = (from: number, to: number): boolean =>
    micros > from - 1000 * RECEIPT_MS_MAX && micros < to + RECOVERY_MICROS;
  return within(STALL_AT_MICROS, STALL_AT_MICROS + STALL_MICROS) || within(KILL_AT_MICROS, KILL_AT_MICROS);
}

function scheduleFaults(contest: ContestWorld): void {
  const { world } = contest;
  world.at(STALL_AT_MICROS, () => {
    for (const host of world.hosts) {
      if (contest.stateOf(host)?.live?.ledger.council.includes(host.id) !== true) continue;
      host.disk.slowdownMicros = 500_000;
      world.after(STALL_MICROS, () => (host.disk.slowdownMicros = 0));
    }
  });
  world.at(KILL_AT_MICROS, () => {
    const leader = world.hosts.find((host) => contest.stateOf(host)?.live?.leading != null);
    if (leader === undefined) throw new Error("the contest has no leader after the stall");
    world.crash(leader.index);
    world.after(STALL_MICROS, () => world.start(leader.index));
  });
}

function measure(): { readonly isMet: boolean } {
  const scenario = plainScenario({
    joining: "given",
    attended: "sages",
    participants: nodes,
    clusterSize: 5,
    sessionMs: 600_000,
    disputers: "none",
    latency: { type: "log-normal", medianMicros: 20_000, sigma: 0.3 },
    machines: Object.fromEntries(Array.from({ length: nodes }, (_, node) => [node + 1, { slots: SLOTS, speed: 1 }])),
    // They are on the member list, but the simulator's browsers never start: this script signs for them.
    guests: Array.from({ length: contestants - nodes }, () => ({ comesMs: 1e9, submissions: [] })),
  });
  const contest = new ContestWorld(scenario, idealKeys(scenario.seed));
  const { world, keys } = contest;
  const total = Math.round(perSecond * seconds);
  const waiting = Array.from({ length: nodes + 1 }, () => new Map<string, number>());
  const receiptMs: number[] = [];
  const calmMs: number[] = [];
  const busyMicros = world.hosts.map(() => 0);
  for (const host of world.hosts) {
    host.costOf = (event) => {
      const micros = measuredMicros(event);
      busyMicros[host.index] = (busyMicros[host.index] ?? 0) + micros;
      return micros;
    };
  }
  const judged = new Set<string>();
  const delayed = new Set<number>();
  let refused = 0;
  world.observers.push({
    noticed(host, given) {
      const notice = given as Notice;
      if (host.index === 0 && notice.type === "verdict-settled") judged.add(notice.submission);
    },
    stepped(host) {
      const own = waiting[host.index];
      const logged = contest.stateOf(host)?.live?.ledger.submissions;
      if (own === undefined || own.size === 0 || logged === undefined) return;
      for (const [id, since] of own) {
        if (!logged.has(id as never)) continue;
        receiptMs.push((world.now - since) / 1000);
        if (!isDisturbed(since)) calmMs.push((world.now - since) / 1000);
        own.delete(id);
      }
    },
  });
  const submit = (serial: number, since: number = world.now): void => {
    const contestant = (serial * STRIDE) % contestants;
    const node = 1 + (contestant < nodes ? contestant : contestant % HOSTS);
    if (world.hosts[node]?.status !== "up") return world.after(1_000_000, () => submit(serial));
    const source = sourceOf(serial % 3 === 0 ? "AC" : "WA", COST_MS, serial);
    const program = { problem: "p0", language: "cpp", filename: "main.cpp", companions: [], source } as const;
    let command: object = { type: "submit", ...program };
    if (contestant >= nodes) {
      const at = contest.stateOf(world.hosts[node])?.now ?? 0;
      const body = { ...program, nonce: new Uint8Array(16), at };
      const signer = keys.signer(GUEST_KEYS_FROM + contestant - nodes);
      const { message } = signSubmission({ signer, contest: contest.contest, manifest: { protocol: PROTOCOL } }, body);
      command = { type: "present", message };
    }
    let isAnswered = false;
    const host = world.hosts[node];
    const { incarnation } = host;
    // A command is lost if its node is killed before it answers, and the contestant then submits again.
    world.after(2 * STALL_MICROS, () => {
      if (!isAnswered && host.incarnation !== incarnation) submit(serial);
    });
    world.command(node, command as never, (body) => {
      const reply = body as ParticipantReply;
      isAnswered = true;
      if (reply.type === "submitted") waiting[node]?.set(reply.submission, since);
      else if (reply.type === "failed" && reply.code === "host-busy") {
        delayed.add(serial);
        world.after(BUSY_RETRY_MICROS, () => submit(serial, since));
      } else refused += 1;
    });
  };
  contest.begin();
  world.at(FROM_MICROS / 2, () => {
    for (let host = 1; host <= HOSTS; host += 1)
      world.command(host, { type: "serve-guests", pages: [`http://192.0.2.${host}:8080`] } as never);
  });
  for (let serial = 0; serial < total; serial += 1)
    world.at(FROM_MICROS + Math.round((serial * 1e6) / perSecond), () => submit(serial));
  scheduleFaults(contest);
  world.runWhile(() => judged.size + refused < total, FROM_MICROS + seconds * 1e6 + DRAIN_MICROS);
  const slowestMs = receiptMs.reduce((most, ms) => Math.max(most, ms), 0);
  const calmMaxMs = calmMs.reduce((most, ms) => Math.max(most, ms), 0);
  const result = {
    contestants,
    nodes,
    submissions: total,
    refused,
    delayedByHosts: delayed.size,
    receipts: receiptMs.length,
    judged: judged.size,
    receiptMs: { median: percentile(receiptMs, 0.5), p99: percentile(receiptMs, 0.99), max: slowestMs },
    slowestAfterRecoveryMs: calmMaxMs,
    busiestMsPerSubmission: Math.round(Math.max(...busyMicros) / total) / 1000,
    drainSeconds: Math.round((world.now - FROM_MICROS) / 1e6 - seconds),
    cpuSeconds: Math.round(process.cpuUsage().user / 1e6),
    isMet: receiptMs.length === total && judged.size >= total && calmMs.length > 0 && calmMaxMs <= RECEIPT_MS_MAX,
  };
  process.stdout.write(`${JSON.stringify(result)}\n`);
  return result;
}

process.exitCode = withShortCuts({}, measure).isMet ? 0 : 1;
