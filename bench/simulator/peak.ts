/**
 * Peak load in the simulator: 25,000 contestants, most of them guests, make 1,150 submissions a second for a minute.
 * Exits with 1 if a receipt takes more than two seconds or a submission gets no verdict.
 *
 *     node bench/simulator/peak.ts [--contestants 25000] [--nodes 500] [--hosts 32] [--per-second 1150] [--seconds 60]
 *
 * A receipt counts when the submitter's node, or the guest's host, has it. Steps take no virtual time, so this measures
 * the protocol's round trips and limits. `bench/peak.ts` measures what real processes sustain.
 */
import { parseArgs } from "node:util";
import type { Notice, ParticipantReply } from "../../sessions/index.ts";
import { sourceOf } from "../../sim/contest/judge.ts";
import { GUEST_KEYS_FROM } from "../../sim/contest/scenario.ts";
import { ContestWorld, idealKeys, plainScenario, withShortCuts } from "../../sim/index.ts";
import { encodeBody, signMessage } from "../../src/model/index.ts";
import { percentile } from "../support/statistics.ts";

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
const SLOTS = 8;
const COST_MS = 300;
/** A prime, so that consecutive submissions come from contestants that are far apart. */
const STRIDE = 7919;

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
  const judged = new Set<string>();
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
        own.delete(id);
      }
    },
  });
  const submit = (serial: number): void => {
    const contestant = (serial * STRIDE) % contestants;
    const node = 1 + (contestant < nodes ? contestant : contestant % HOSTS);
    const source = sourceOf(serial % 3 === 0 ? "AC" : "WA", COST_MS, serial);
    const program = { problem: "p0", language: "cpp", filename: "main.cpp", companions: [], source } as const;
    let command: object = { type: "submit", ...program };
    if (contestant >= nodes) {
      const at = contest.stateOf(world.hosts[node] as never)?.now ?? 0;
      const body = encodeBody("submission", { ...program, nonce: new Uint8Array(16), at });
      const signer = keys.signer(GUEST_KEYS_FROM + contestant - nodes);
      command = { type: "present", message: signMessage(signer, contest.contest, "submission", body) };
    }
    const since = world.now;
    world.command(node, command as never, (body) => {
      const reply = body as ParticipantReply;
      if (reply.type === "submitted") waiting[node]?.set(reply.submission, since);
      else refused += 1;
    });
    if (serial + 1 < total)
      world.at(FROM_MICROS + Math.round(((serial + 1) * 1e6) / perSecond), () => submit(serial + 1));
  };
  contest.begin();
  world.at(FROM_MICROS / 2, () => {
    for (let host = 1; host <= HOSTS; host += 1)
      world.command(host, { type: "serve-guests", pages: [`http://192.0.2.${host}:8080`] } as never);
  });
  world.at(FROM_MICROS, () => submit(0));
  world.runWhile(() => judged.size + refused < total, FROM_MICROS + seconds * 1e6 + DRAIN_MICROS);
  const slowestMs = receiptMs.reduce((most, ms) => Math.max(most, ms), 0);
  const result = {
    contestants,
    nodes,
    submissions: total,
    refused,
    receipts: receiptMs.length,
    judged: judged.size,
    receiptMs: { median: percentile(receiptMs, 0.5), p99: percentile(receiptMs, 0.99), max: slowestMs },
    cpuSeconds: Math.round(process.cpuUsage().user / 1e6),
    isMet: receiptMs.length === total && judged.size === total && slowestMs <= RECEIPT_MS_MAX,
  };
  process.stdout.write(`${JSON.stringify(result)}\n`);
  return result;
}

process.exitCode = withShortCuts({}, measure).isMet ? 0 : 1;
