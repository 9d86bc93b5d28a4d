/**
 * A contest of many real processes, each in a network namespace of its own: every minute a tenth of them is killed,
 * leaders first, and starts again; once the network is cut in two. Counts receipts, verdicts, what was lost or judged
 * twice, and compares the boards at the end.
 *
 *     node bench/crowd.ts [--nodes 100] [--minutes 10] [--json]        as root, on Linux
 */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { bundled } from "../bin/demo/bundle.ts";
import { Child, entry } from "../bin/demo/child.ts";
import { type AnyNotice, NodeProcess } from "../bin/demo/node-process.ts";
import { compareBoards, percentile } from "../bin/demo/report.ts";
import { eventually } from "../test/support/eventually.ts";
import { hostsMissing, TestHosts } from "../test/support/test-hosts.ts";
import { PACKAGE, writeTree } from "../test/support/trees.ts";

const { values } = parseArgs({
  options: {
    nodes: { type: "string", default: "100" },
    minutes: { type: "string", default: "10" },
    json: { type: "boolean", default: false },
  },
});
const [nodes, minutes] = [Number(values.nodes), Number(values.minutes)];
const missing = hostsMissing();
if (missing !== undefined) throw new Error(missing);

/** The others vote, lead and follow the log, and judge nothing. */
const EVALUATORS = Math.min(nodes, Math.max(5, Math.round(nodes / 4)));
const SUBMISSION_MS = 3_000;
const MINUTE_MS = 60_000;
const CUT_MS = 20_000;
/** Processes that start at a time. */
const STARTING = 4;
const SETTLED_MS = 5 * MINUTE_MS;

/** In memory: each node waits for its writes, and a hundred machines have a hundred disks. */
const MEMORY = "/dev/shm";
const directory = mkdtempSync(path.join(existsSync(MEMORY) ? MEMORY : tmpdir(), "dikast-crowd-"));
const ends: (() => void)[] = [];
process.on("exit", () => {
  for (const end of ends.toReversed()) end();
});
process.once("SIGINT", () => process.exit(130));
process.once("SIGTERM", () => process.exit(143));
const names = Array.from({ length: nodes }, (_, index) => `n${index + 1}`);
const hosts = new TestHosts({ after: (end: () => void) => ends.push(end) } as never, ["sage", ...names]);
ends.push(() => rmSync(directory, { recursive: true, force: true }));

const sources = [entry("main"), entry("demo/evaluator")] as const;
const root = fileURLToPath(new URL("..", import.meta.url));
const [main = sources[0], judge = sources[1]] = await bundled(root, sources, (error) => {
  throw error;
});
const socket = path.join(directory, "evaluator.sock");
const evaluator = new Child("the evaluator", judge, [socket, "2"]);
ends.push(() => evaluator.kill());

const files = Object.fromEntries(Object.entries(PACKAGE).map(([name, content]) => [`hello/${name}`, content]));
const contest = await writeTree(path.join(directory, "contest"), {
  ...files,
  "contest.yaml": "name: Crowd\nproblems: [hello]\nregistration: open\nduration: 100h\n",
});

/** Processor time of the participants' processes until now, in milliseconds. Linux counts hundredths of a second. */
function processorTimes(): ReadonlyMap<number, number> {
  const times = new Map<number, number>();
  for (const { pid, isUp } of participants) {
    if (pid === undefined || !isUp || !existsSync(`/proc/${pid}/stat`)) continue;
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ").at(-1)?.split(" ") ?? [];
    times.set(pid, (Number(fields[11]) + Number(fields[12])) * 10);
  }
  return times;
}

/** What a process that ran all the time took in each second. */
function processorMsPerSecond(before: ReadonlyMap<number, number>, tookMs: number): number {
  const spent = [...processorTimes()].flatMap(([pid, ms]) => (before.has(pid) ? [ms - (before.get(pid) ?? 0)] : []));
  return Number(((1000 * spent.reduce((sum, ms) => sum + ms, 0)) / spent.length / tookMs).toFixed(1));
}

/** Receipts as the sage, which is never killed, reports them. */
const receipts = new Map<string, number>();
const verdicts = new Map<string, number>();
const leaders = new Map<string, string>();
function heard(_sage: NodeProcess, notice: AnyNotice): void {
  if (notice.type === "leader-elected") leaders.set(JSON.stringify(notice.scope), notice.leader);
  if (notice.type === "submission-accepted")
    receipts.set(notice.submission, (receipts.get(notice.submission) ?? 0) + 1);
  if (notice.type === "verdict-settled") verdicts.set(notice.submission, (verdicts.get(notice.submission) ?? 0) + 1);
}

let deaths = 0;
function nodeOf(name: string, args: (restart: boolean) => readonly string[]): NodeProcess {
  const dataDirectory = path.join(directory, name);
  mkdirSync(dataDirectory);
  const shared = [
    "--json",
    "--stop-with-input",
    "--web",
    "off",
    "--relay",
    "never",
    "--name",
    name,
    "--data-dir",
    dataDirectory,
  ];
  const listen = ["--listen", `/ip4/${hosts.address(name)}/tcp/4001`];
  const node = new NodeProcess({
    name,
    dataDirectory,
    spawn: (restart) =>
      new Child(
        name,
        main,
        [...args(restart), ...shared, ...listen],
        {
          DIKAST_NEARBY: "off",
          DIKAST_LOG_LEVEL: "error",
          NODE_COMPILE_CACHE: path.join(root, ".tools", "compile-cache"),
        },
        undefined,
        hosts.through(name),
      ),
    ...(name === "sage" ? { onNotice: heard } : {}),
    onDied: () => (deaths += 1),
  });
  ends.push(() => node.kill());
  return node;
}

await evaluator.ready;
// It has its compilers ready before the nodes need the processor.
evaluator.writeLine("warm");
await evaluator.warm;
const judging = ["--evaluator", socket] as const;
const sage = nodeOf("sage", (restart) =>
  restart ? ["sage", ...judging] : ["sage", ...judging, "--contest", contest, "--open-at", `${nodes}`, "--lead", "10"],
);
sage.start();
const { invite } = (await sage.ready()) as { readonly invite: string };
const participants = names.map((name, index) =>
  nodeOf(name, (restart) => [
    "join",
    ...(restart ? [] : [invite]),
    ...judging,
    ...(index < EVALUATORS ? [] : ["--slots", "0"]),
  ]),
);
const startedMs = performance.now();
const waiting = participants.values();
await Promise.all(
  Array.from({ length: STARTING }, async () => {
    for (const node of waiting) {
      node.start();
      await node.ready();
    }
  }),
);
say(`${nodes} nodes are up after ${seconds(performance.now() - startedMs)}`);
await eventually("the contest has a leader", () => leaders.size > 0, SETTLED_MS);
say(`leaders are elected after ${seconds(performance.now() - startedMs)}`);

const handed: { readonly id: string; readonly atMs: number }[] = [];
const tookMs: number[] = [];
let refused = 0;
async function submit(): Promise<void> {
  const node = participants[Math.floor(Math.random() * participants.length)] as NodeProcess;
  const source = Buffer.from(`# ${handed.length} ${Math.random()}\nprint("hello")\n`).toString("base64");
  const task = {
    type: "submit",
    problem: "hello",
    language: "python3",
    filename: "a.py",
    source,
    companions: [],
  } as const;
  const atMs = performance.now();
  const reply = await node.request(task).catch(() => undefined);
  // Its node has just been killed, or has not come back yet.
  if (reply === undefined || !("submission" in reply)) refused += 1;
  else {
    const id = reply.submission;
    handed.push({ id, atMs });
    await eventually("a verdict", () => verdicts.has(id), SETTLED_MS).catch(() => undefined);
    tookMs.push(performance.now() - atMs);
  }
}

/** Leaders first, then anybody. */
function kill(count: number): void {
  const leading = new Set(leaders.values());
  const order = participants
    .map((node) => ({ node, rank: (node.id !== undefined && leading.has(node.id) ? 0 : 1) + Math.random() }))
    .toSorted((one, other) => one.rank - other.rank);
  for (const { node } of order.slice(0, count))
    if (node.pid !== undefined && node.isUp) process.kill(node.pid, "SIGKILL");
}

await submit();
say(`the first verdict is there after ${seconds(performance.now() - startedMs)}`);
const timer = setInterval(() => void submit(), SUBMISSION_MS);
const costs: number[] = [];
for (let minute = 1; minute <= minutes; minute += 1) {
  const [before, sinceMs] = [processorTimes(), performance.now()];
  const isCut = minute === Math.ceil(minutes / 2);
  await delay(MINUTE_MS - (isCut ? CUT_MS : 0));
  if (isCut) {
    hosts.part(names.filter((_, index) => index % 2 === 1));
    await delay(CUT_MS);
    hosts.join();
  }
  const cost = processorMsPerSecond(before, performance.now() - sinceMs);
  costs.push(cost);
  say(
    `minute ${minute}: ${receipts.size} receipts, ${verdicts.size} verdicts, ${deaths} deaths; a node takes ${cost} ms of processor time a second`,
  );
  if (minute < minutes) kill(Math.ceil(nodes / 10));
}
clearInterval(timer);
const settled = (): boolean => handed.every(({ id }) => verdicts.has(id)) && verdicts.size >= receipts.size;
await eventually("every receipt has its verdict", settled, SETTLED_MS).catch(() => undefined);
const { equal, different } = await compareBoards([sage, ...participants]);
const lost = [...receipts.keys()].filter((id) => !verdicts.has(id)).length;
const result = {
  nodes,
  minutes,
  killed: deaths,
  submitted: handed.length,
  nodeWasDown: refused,
  receipts: receipts.size,
  verdicts: verdicts.size,
  lost,
  withoutReceipt: handed.filter(({ id }) => !receipts.has(id)).length,
  judgedTwice: [...verdicts.values()].filter((count) => count > 1).length,
  boardsEqual: equal,
  different: different.length,
  verdictMsP50: percentile(tookMs, 0.5),
  verdictMsP95: percentile(tookMs, 0.95),
  processorMsPerSecond: percentile(costs, 0.5),
};
process.stdout.write(`${JSON.stringify(result)}\n`);
await Promise.all([sage, ...participants].map((node) => node.stop()));
await evaluator.stop();
process.exit(lost === 0 && result.withoutReceipt === 0 && result.judgedTwice === 0 && equal ? 0 : 1);

function say(text: string): void {
  if (!values.json) process.stderr.write(`${text}\n`);
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
