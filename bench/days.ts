/**
 * Measures what a node costs after days. Ten real nodes in one process get everyday traffic at ten times the speed. One
 * more runs in its own process and reports its memory after a full collection, because the ten together grow ten times
 * as fast.
 *
 * `node bench/days.ts [--minutes 60] [--speed 10] [--trouble] [--json]`
 *
 * Memory, open files and listeners at the end are compared with the tenth minute (or the first sixth of a shorter run).
 * Processor time per message is compared with a control group that is then in that minute. With `--trouble`, two
 * further nodes are repeatedly killed and get a full disk, which needs the right to mount one.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseArgs } from "node:util";
import { FakeSandbox } from "../sandbox/index.ts";
import { DEFAULT_TIMING } from "../sessions/index.ts";
import { inviteOf } from "../src/api/service/index.ts";
import { run } from "../test/support/command.ts";
import { eventually } from "../test/support/eventually.ts";
import { LiveNetwork } from "../test/support/live-network.ts";
import { PACKAGE, writeTree } from "../test/support/trees.ts";
import { costsOfControl } from "./days/control-group.ts";
import { type Held, held } from "./days/measures.ts";
import { end, join, memoryOf } from "./days/processes.ts";
import { Trouble } from "./days/trouble.ts";
import { median, round3 } from "./support/statistics.ts";

const { values } = parseArgs({
  options: {
    minutes: { type: "string", default: "60" },
    speed: { type: "string", default: "10" },
    trouble: { type: "boolean", default: false },
    json: { type: "boolean", default: false },
    /** These nodes are the control group of another run. */
    control: { type: "boolean", default: false },
  },
});
const minutes = Number(values.minutes);
const speed = Number(values.speed);
const MINUTE_MS = 60_000;
const PARTICIPANTS = 9;
/** A contestant's activities on an ordinary day, as intervals in milliseconds. */
const EVERYDAY = { submission: 10 * MINUTE_MS, board: MINUTE_MS, question: 60 * MINUTE_MS } as const;
const SESSION_MS = 10 * MINUTE_MS;
const SETTLED_MS = 3 * MINUTE_MS;

interface Sample {
  /** On the clock, as trouble takes its time too. */
  readonly minute: number;
  /** Processor time for each message that a node got, in microseconds. */
  readonly microsPerMessage: number;
  readonly messages: number;
  /** The separate node's memory: in total, and for its objects alone. */
  readonly nodeMib: number;
  readonly nodeHeapMib: number;
  readonly judged: number;
}

const EARLY_MINUTE = Math.min(10, Math.ceil(minutes / 6));
/** Combines several samples, so that one busy moment of the machine does not decide. */
const SAMPLES = minutes < 30 ? 1 : 5;
/** The early samples are complete then. */
const EARLY_END = EARLY_MINUTE + (SAMPLES - 1) / 2;

const directory = mkdtempSync(path.join(tmpdir(), "dikast-days-"));
const files = Object.fromEntries(Object.entries(PACKAGE).map(([name, content]) => [`hello/${name}`, content]));
const contest = await writeTree(path.join(directory, "contest"), {
  ...files,
  "contest.yaml": "name: Days\nproblems: [hello]\nregistration: open\nduration: 100h\n",
});
const receipts = new Set<string>();
const heartbeatMs = Math.max(1, Math.round(DEFAULT_TIMING.heartbeatMs / speed));
const network = await LiveNetwork.start({
  directory,
  contest,
  participants: PARTICIPANTS,
  clusterSize: 5,
  sandbox: new FakeSandbox(),
  // A node that came late is drawn with the next session: by the tenth minute each has had the roles that it has at the
  // end.
  sessionMs: Math.round(SESSION_MS / speed),
  timing: { heartbeatMs },
  onNotice: (_, notice) => {
    if (notice.type === "submission-accepted") receipts.add((notice as { submission?: string }).submission ?? "");
  },
});
const everybody = [...network.names, "sage"];
const joining = { invite: inviteOf(network.node("sage")) ?? "", heartbeatMs };
const told = path.join(directory, "memory.json");
const apart = join(joining, "Una", path.join(directory, "una"), told);
const trouble = values.trouble ? new Trouble(directory, joining) : undefined;
trouble?.begin();

const sent = { submissions: 0, boards: 0, questions: 0 };
const failed: string[] = [];
const timers = network.names.flatMap((name, index) => {
  const every = (periodMs: number, act: () => Promise<unknown>): NodeJS.Timeout[] => {
    const again = (): void => void act().catch((error: Error) => failed.push(error.message));
    const period = periodMs / speed;
    const timer = setInterval(again, period);
    // Not all at once.
    return [timer, setTimeout(again, (period * index) / PARTICIPANTS)];
  };
  return [
    every(EVERYDAY.submission, async () => {
      sent.submissions += 1;
      await network.submit(name, "hello", "python3", `# ${sent.submissions}\n# @FAKE@ print hello\n`);
    }),
    every(EVERYDAY.board, async () => {
      sent.boards += 1;
      await network.board(name);
    }),
    every(EVERYDAY.question, async () => {
      sent.questions += 1;
      network
        .node(name)
        .command({ type: "ask", problem: null, text: `Question ${sent.questions}?` } as never, () => {});
    }),
  ].flat();
});

const messagesSoFar = (): number =>
  everybody
    .map((name) => network.node(name).counters().network)
    .reduce((sum, { received, gossiped }) => sum + received + gossiped, 0);

const samples: Sample[] = [];
const beganMs = Date.now();
const minutesGone = (): number => (Date.now() - beganMs) / MINUTE_MS;
/** Asked for once, so that it ends with this run. */
let control: Promise<readonly number[]> | undefined;
/** The first minute is that of code that is not optimized yet. */
const hasControl = !values.control && EARLY_MINUTE > 1;
/** Once, when the early samples are there: the ten nodes are paused meanwhile. */
let heldEarly: Held | undefined;
let before = { cpu: process.cpuUsage(), messages: messagesSoFar() };
while (minutesGone() < minutes - 0.5) {
  await new Promise((resolve) => setTimeout(resolve, MINUTE_MS));
  const { user, system } = process.cpuUsage(before.cpu);
  const messages = messagesSoFar() - before.messages;
  const { needed, objects } = await memoryOf(apart, told);
  samples.push({
    minute: Math.round(minutesGone()),
    microsPerMessage: Math.round((user + system) / messages),
    messages,
    nodeMib: round3(needed / 2 ** 20),
    nodeHeapMib: round3(objects / 2 ** 20),
    judged: network.node("sage").status().judged,
  });
  if (!values.json) console.log(JSON.stringify(samples.at(-1)));
  if (!values.control && minutesGone() >= EARLY_END) heldEarly ??= held();
  if (hasControl && minutesGone() >= minutes - EARLY_END - 0.5) {
    // It has printed the reason, and the other figures are still useful.
    control ??= costsOfControl(EARLY_END, speed, values.trouble).catch(() => [Number.NaN]);
  }
  if (trouble !== undefined && minutesGone() < minutes - 2) {
    await trouble.kill();
    if (samples.length % 3 === 0) await trouble.fillDisk(45_000);
  }
  // What the measuring itself costs does not count.
  before = { cpu: process.cpuUsage(), messages: messagesSoFar() };
}
const heldLate = held();
for (const timer of timers) clearTimeout(timer);

/** Every receipt has its verdict, at every node. */
const lost = async (): Promise<number> => {
  const judged = everybody.map((name) => network.node(name).status().judged);
  for (const at of [path.join(directory, "una"), ...(trouble?.directories ?? [])]) {
    const { lines } = await run("status", "--json", "--data-dir", at);
    judged.push((lines.at(-1)?.["status"] as { readonly judged?: number } | undefined)?.judged ?? 0);
  }
  return receipts.size - Math.min(...judged);
};
await eventually("every receipt has its verdict everywhere", async () => (await lost()) === 0, SETTLED_MS).catch(
  (error: Error) => failed.push(error.message),
);
const missing = await lost();
await end(apart, "SIGTERM");
await trouble?.end();
await network.stopAll();
rmSync(directory, { recursive: true, force: true });

const earliest = samples.findIndex(({ minute }) => minute >= EARLY_MINUTE) - (SAMPLES - 1) / 2;
const early = samples.slice(Math.max(0, earliest)).slice(0, SAMPLES);
const late = samples.slice(-SAMPLES);
const costs = {
  early: early.map(({ microsPerMessage }) => microsPerMessage),
  late: late.map(({ microsPerMessage }) => microsPerMessage),
  control: (await control)?.slice(-SAMPLES) ?? null,
};
const growth = (of: (sample: Sample) => number): number => round3(median(late.map(of)) / median(early.map(of)));
const between = (of: (sample: Sample) => number): number => median(late.map(of)) - median(early.map(of));
const result = {
  minutes,
  speed,
  ...sent,
  receipts: receipts.size,
  lost: missing,
  failed: failed.length,
  ...(trouble === undefined ? {} : trouble.counted),
  growth: {
    perMessage: round3(median(costs.late) / median(costs.control ?? costs.early)),
    memory: growth((sample) => sample.nodeMib),
    files: round3((heldLate.files ?? 1) / (heldEarly?.files ?? 1)),
    listeners: round3(heldLate.listeners / (heldEarly?.listeners ?? 1)),
  },
  microsPerMessage: costs,
  held: [heldEarly, heldLate],
  /** The log is kept: what its objects take, at a node, for each verdict. */
  kibPerVerdict: round3((between((sample) => sample.nodeHeapMib) * 1024) / between((sample) => sample.judged)),
};
console.log(JSON.stringify(values.json ? { ...result, samples, failures: [...new Set(failed)] } : result));
if (!values.json) for (const failure of new Set(failed)) console.error(failure);
const isWithin = Object.values(result.growth).every((ratio) => ratio <= 1.1);
process.exit(missing === 0 && isWithin ? 0 : 1);
