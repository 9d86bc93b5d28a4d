/**
 * Simulates contests of protocol 7 with release 0.11.0, and records their logs with what that release read from them.
 *
 *     npm run tool -- test/released/record-simulated.ts CHECKOUT
 */
import path from "node:path";
import process from "node:process";
import { pathToFileURL } from "node:url";
import { readerAt, record, SIMULATED, toJson } from "./simulated.ts";

const [checkout] = process.argv.slice(2);
const load = async (file) => await import(pathToFileURL(path.resolve(checkout, file)).href);
const { campaignScenario } = await load("sim/randomized/campaign.ts");
const { runScenario } = await load("sim/randomized/run.ts");
const { idealKeys } = await load("sim/crypto/ideal.ts");
const { audited, readingOf } = await readerAt(checkout);

const { codec, committed, LOG_RANGE_BYTES_MAX } = await load("protocol/model/index.ts");
const { parseBlock } = await load("protocol/ledger/linked-block.ts");

const OUTAGES = ["organized", "long-outage", "removal", "lone-laptop", "cartel", "closed-laptop", "two-mishaps"];
const always = () => true;
const hasPanel = ({ submissions }) => submissions.some(({ judges }) => judges.some(([, , isPanel]) => isPanel));
/** The kind of world, how many to record, and what its scenario and its log must have. */
const WANTED = [
  ...OUTAGES.map((kind, index) => [kind, 2, ({ seed }) => seed > 4 * index, always]),
  ["faults", 3, ({ evaluators }) => evaluators === "solvers", hasPanel],
  ["faults", 3, ({ disputers }) => disputers !== "none", (log) => hasPanel(log) && log.disputes.length > 0],
  ["cartel", 2, always, ({ disputes }) => disputes.some(([, outcome]) => outcome === "overturned")],
];
/** Larger worlds would only make the recording larger. */
const NODES_MAX = 30;
const ASSIGNMENTS_MAX = 80;
const SEEDS_MAX = 100;

/** A store may hold a block in two groups, which an archive never does. */
function groupsIn(disk) {
  let next = 0;
  return disk.read().flatMap(([key, value]) => {
    if (!key.startsWith("session/log/")) return [];
    const group = codec.decode(committed, value, LOG_RANGE_BYTES_MAX);
    const blocks = group.blocks.filter((message) => parseBlock(message).block.index >= next);
    next += blocks.length;
    return blocks.length === 0 ? [] : [codec.encode(committed, { ...group, blocks })];
  });
}

function logOf(scenario) {
  const { seed } = scenario;
  const keys = idealKeys(seed);
  const signers = new Set();
  const signer = (index) => signers.add(index) && keys.signer(index);
  let contest;
  const spy = (context) => {
    contest = context.contest;
    return { name: "recorder", kinds: [] };
  };
  runScenario(scenario, { isPlain: true, keys: { ...keys, signer }, checkers: [], spy });
  const host = contest.world.hosts.find((each) => contest.stateOf(each)?.live != null);
  if (host === undefined) return undefined;
  const { basis } = contest.stateOf(host).live.ledger;
  const log = { seed, signers: [...signers], basis, groups: groupsIn(host.disk) };
  const expected = readingOf(audited(log));
  return expected.error === undefined && expected.entries.assignment <= ASSIGNMENTS_MAX
    ? { ...log, expected }
    : undefined;
}

const logs = [];
for (const [kind, count, fitsScenario, fitsLog] of WANTED) {
  const goal = logs.length + count;
  for (let seed = 1; logs.length < goal && seed <= SEEDS_MAX; seed += 1) {
    const scenario = campaignScenario(seed, kind);
    const { sages, participants, jurors, protocol = 7 } = scenario;
    if (protocol !== 7 || sages + participants + jurors > NODES_MAX || !fitsScenario(scenario)) continue;
    if (logs.some((each) => each.kind === kind && each.seed === seed)) continue;
    const log = logOf(scenario);
    if (log === undefined || !fitsLog(log.expected)) continue;
    console.log(kind, seed, log.basis.manifest.evaluators, toJson(log.expected.entries));
    logs.push({ kind, ...log });
  }
}
record(SIMULATED, logs);
