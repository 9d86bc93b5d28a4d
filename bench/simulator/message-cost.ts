/**
 * What each event costs the processor of the node that it comes to: `node bench/simulator/message-cost.ts
 * [submissions]`. As in `bench/leader.ts`: a node's own steps with real signatures, messages read and written as on the
 * wire, no network and no disk. Measured at the central leader and at an ordinary node; the table is the one in
 * `sim/laboratory/run/message-cost.ts`.
 */
import { statusOf } from "../../sessions/index.ts";
import { ContestWorld, type Host, plainScenario } from "../../sim/index.ts";
import type { Event, Signer } from "../../protocol/model/index.ts";
import { fastSigner, fastVerifier } from "../../src/node/identity/index.ts";
import { secretKeyFor } from "../../test/support/keys.ts";
import { clockSteps } from "./step-clock.ts";

/** Blocks grow with the rate, and what they cost grows with them. */
const RATES_PER_SECOND = [30, 100, 300, 1000];
const FROM_MS = 8000;
const PARTICIPANTS = 25;
/** Fewer samples are not meaningful. */
const SEEN_MIN = 20;

const count = Number(process.argv[2] ?? 1500);
const each = Math.ceil(count / RATES_PER_SECOND.length);

function atMsOf(index: number): number {
  const stage = Math.floor(index / each);
  const before = RATES_PER_SECOND.slice(0, stage).reduce((ms, rate) => ms + (each * 1000) / rate, 0);
  return FROM_MS + Math.floor(before + ((index % each) * 1000) / (RATES_PER_SECOND[stage] ?? 1));
}

const signers = new Map<number, Signer>();
const signer = (index: number): Signer => {
  const known = signers.get(index) ?? fastSigner(secretKeyFor(`message cost ${index}`));
  signers.set(index, known);
  return known;
};
const scenario = plainScenario({
  participants: PARTICIPANTS,
  clusterSize: 5,
  sessionMs: 100_000_000,
  durationMs: 100_000_000,
  latency: { type: "constant", micros: 5000 },
  timing: { submissionBurst: 1_000_000 },
  workload: Array.from({ length: count }, (_, index) => ({
    atMs: atMsOf(index),
    node: 1 + (index % PARTICIPANTS),
    problem: 0,
    verdict: "AC" as const,
    costMs: 2,
  })),
});
const contest = new ContestWorld(scenario, { verifier: fastVerifier, signer });
contest.begin();
contest.world.runUntil((FROM_MS - 500) * 1000);

/** Bytes and microseconds of each event, by kind. */
const costs = new Map<string, (readonly [number, number])[]>();

function note(event: Event, micros: number): void {
  const name = event.type === "message-received" ? event.message.kind : event.type;
  const sample = [event.type === "message-received" ? event.message.body.length : 0, micros] as const;
  const known = costs.get(name);
  if (known === undefined) costs.set(name, [sample]);
  else known.push(sample);
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

/** Microseconds of a message without content, and more for each kilobyte: least squares, neither below zero. */
function fit(samples: readonly (readonly [number, number])[]): readonly [number, number] {
  const [bytes, micros] = [mean(samples.map(([size]) => size)), mean(samples.map(([, took]) => took))];
  const spread = mean(samples.map(([size]) => (size - bytes) ** 2));
  const together = mean(samples.map(([size, took]) => (size - bytes) * (took - micros)));
  const slope = spread < 100 ? 0 : Math.min(micros / bytes, Math.max(0, together / spread));
  return [micros - slope * bytes, slope * 1024];
}

const isLeader = (host: Host): boolean => {
  const state = contest.stateOf(host);
  return state !== undefined && statusOf(state).isCentralLeader;
};
const leader = contest.world.hosts.find(isLeader);
const council = leader === undefined ? [] : (contest.stateOf(leader)?.live?.chain.committed.councils.at(-1) ?? []);
const member = contest.world.hosts.find((host) => host !== leader && council.includes(host.id));
const other = contest.world.hosts.find((host) => host.index > 0 && host !== leader && host !== member);
for (const host of [leader, member, other]) if (host !== undefined) clockSteps(host, note);
contest.world.runUntil((atMsOf(Math.floor(count / 10)) + 1) * 1000);
// Excludes the JIT's warm-up.
costs.clear();
contest.world.runUntil((atMsOf(count - 1) + 5000) * 1000);
for (const [name, samples] of [...costs].sort(([a], [b]) => (a < b ? -1 : 1))) {
  if (samples.length < SEEN_MIN) continue;
  const [base, kilobyte] = fit(samples).map(Math.round);
  process.stdout.write(`  ${JSON.stringify(name)}: [${base}, ${kilobyte}], // ${samples.length} samples\n`);
}
