/**
 * What one submission costs the central leader itself: `node bench/leader.ts [submissions] [--json] [--native]`. Its
 * own steps only (receive, verify, log, assign, certify, commit) with real signatures, reading and writing messages as
 * on the wire, and what it does as a cluster leader and evaluator of its own cluster beside; no network and no disk.
 * Submissions come at peak rate, 1,150 a second, in virtual time. A simulated contest tells what the leader hears; then
 * it goes through the same alone, five times, and each step counts with its median, so that other work on the machine
 * does not. With libsecp256k1 and, beside it, with the noble reference.
 */
import { statusOf } from "../sessions/index.ts";
import { ContestWorld, plainScenario, type Scenario } from "../sim/index.ts";
import { quantile } from "../sim/statistics/intervals.ts";
import { nobleSigner, nobleVerifier, type Signer, type Verifier } from "../protocol/model/index.ts";
import { fastSigner, fastVerifier, hasNativeCrypto } from "../src/node/identity/index.ts";
import { secretKeyFor } from "../test/support/keys.ts";
import { type Life, recordLife, relive, type Relived } from "./simulator/life.ts";

const RATE_PER_SECOND = 1150;
const FROM_MS = 8000;
const PARTICIPANTS = 25;
const WINDOW = 100;
const ROUNDS = 5;
/** What belongs to the leader of a cluster and to an evaluator, which every node may be. Batches count as central. */
const OTHER_DUTIES = new Set(["assign", "ask", "commitment", "reveal-request", "results", "abstention", "progress"]);

interface Measured {
  /** Milliseconds for each submission, by window of so many. */
  readonly central: readonly number[];
  readonly whole: readonly number[];
  readonly blocks: number;
  readonly submissions: number;
}

function scenarioOf(count: number): Scenario {
  return plainScenario({
    participants: PARTICIPANTS,
    clusterSize: 5,
    sessionMs: 100_000_000,
    durationMs: 100_000_000,
    latency: { type: "constant", micros: 500 },
    timing: { submissionBurst: 1_000_000 },
    workload: Array.from({ length: count }, (_, index) => ({
      atMs: FROM_MS + Math.floor((index * 1000) / RATE_PER_SECOND),
      node: 1 + (index % PARTICIPANTS),
      problem: 0,
      verdict: "AC" as const,
      costMs: 2,
    })),
  });
}

function measure(count: number, signerOf: (secret: Uint8Array) => Signer, verifier: Verifier): Measured {
  const scenario = scenarioOf(count);
  // In the contest signatures are made as fast as they can be, and taken as they are; the leader alone makes and checks
  // its own.
  let isAlone = false;
  const signers = new Map<number, Signer>();
  const signer = (index: number): Signer => {
    const known = signers.get(index) ?? signerFor(secretKeyFor(`leader bench ${index}`));
    signers.set(index, known);
    return known;
  };
  const signerFor = (secret: Uint8Array): Signer => {
    const [measured, other] = [signerOf(secret), fastSigner(secret)];
    return { id: measured.id, sign: (digest) => (isAlone ? measured : other).sign(digest) };
  };
  const keys = {
    verifier: { verify: (...question) => !isAlone || verifier.verify(...question) } satisfies Verifier,
    signer,
  };
  // Each node has a ledger of its own, as in reality: with shared ones the leader would fold most blocks twice.
  const begun = (): ContestWorld => new ContestWorld(scenario, keys, true);
  const leader = leaderOf(begun());
  const contest = begun();
  const host = contest.world.hosts[leader] as (typeof contest.world.hosts)[number];
  const life = recordLife(host);
  contest.begin();
  let settled = 0;
  contest.world.observers.push({
    noticed(at, { type }) {
      if (at === host && type === "verdict-settled") settled += 1;
    },
  });
  contest.world.runWhile(() => settled < count, (FROM_MS + (count * 1000) / RATE_PER_SECOND + 20_000) * 1000, 10_000);
  isAlone = true;
  return summed(life, settled);
}

/** The same one each time. */
function leaderOf(contest: ContestWorld): number {
  contest.begin();
  contest.world.runUntil((FROM_MS - 500) * 1000);
  const leader = contest.world.hosts.findIndex((host) => {
    const state = contest.stateOf(host);
    return state !== undefined && statusOf(state).isCentralLeader;
  });
  if (leader < 0) throw new Error("there is no leader");
  return leader;
}

function summed(life: Life, submissions: number): Measured {
  let blocks = 0;
  /** How many verdicts were settled before each event. */
  const places: number[] = [];
  const rounds: Relived[] = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    let settled = 0;
    blocks = 0;
    const relived = relive(life, (index, notices) => {
      places[index] = settled;
      for (const type of notices) {
        if (type === "verdict-settled") settled += 1;
        if (type === "block-committed") blocks += 1;
      }
    });
    if (settled !== submissions) throw new Error(`alone the leader settled ${settled} of ${submissions} verdicts`);
    rounds.push(relived);
  }
  const gcMs =
    quantile(
      rounds.map(({ gcMicros }) => gcMicros / life.events.length),
      0.5,
    ) / 1000;
  const windows = Math.floor(submissions / WINDOW);
  const [central, whole] = [new Float64Array(windows), new Float64Array(windows)];
  for (const [index, event] of life.events.entries()) {
    const window = Math.floor((places[index] ?? 0) / WINDOW);
    if (window >= windows) continue;
    const ms =
      quantile(
        rounds.map(({ micros }) => micros[index] ?? 0),
        0.5,
      ) /
        1000 +
      gcMs;
    whole[window] = (whole[window] ?? 0) + ms / WINDOW;
    if (!isOtherDuty(event)) central[window] = (central[window] ?? 0) + ms / WINDOW;
  }
  return { central: [...central], whole: [...whole], blocks, submissions };
}

function isOtherDuty(event: Life["events"][number]): boolean {
  if (event.type === "evaluation-finished" || event.type === "evaluation-progressed") return true;
  return "kind" in event && OTHER_DUTIES.has(event.kind);
}

const asJson = process.argv.includes("--json");

function report(name: string, value: number, unit: string, against: string): void {
  const rounded = Number(value.toPrecision(3));
  if (asJson)
    process.stdout.write(`${JSON.stringify({ type: "figure", figure: name, value: rounded, unit, against })}\n`);
  else process.stdout.write(`${name.padEnd(64)} ${String(rounded).padStart(8)} ${unit.padEnd(14)} ${against}\n`);
}

const count = Number(process.argv.slice(2).find((each) => !each.startsWith("--")) ?? 4000);
const runs = [
  ...(hasNativeCrypto ? [["libsecp256k1", count, fastSigner, fastVerifier] as const] : []),
  ...(process.argv.includes("--native")
    ? []
    : [["noble", Math.max(300, Math.floor(count / 10)), nobleSigner, nobleVerifier] as const]),
];
for (const [name, submissions, signerOf, verifier] of runs) {
  const { central, whole, blocks, submissions: settled } = measure(submissions, signerOf, verifier);
  const ms = quantile(central, 0.5);
  report(`central leader, one submission, ${name}, p50 of ${settled}`, ms, "ms", "target ≤0.25 ms");
  report(`central leader, one submission, ${name}, p95 of windows of ${WINDOW}`, quantile(central, 0.95), "ms", "");
  report(`… with its own cluster's work, ${name}, p50`, quantile(whole, 0.5), "ms", "");
  report(`submissions a second on one core, ${name}`, 1000 / ms, "/s", "CometBFT: 400 tx/s");
  report(`entries of submissions in a block, ${name}`, (settled * 3) / blocks, "", "receipt, assignment, verdict");
}
