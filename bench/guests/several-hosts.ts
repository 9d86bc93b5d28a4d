/**
 * A class without installations: five nodes and two hundred guests over HTTP, each of whom signs with a key of its own.
 * `node bench/guests.ts [--guests 200] [--within 30] [--sandbox fake|wasm] [--json]`. They come within so many seconds,
 * read the statement at the start and submit one solution each, while one of their hosts is killed. Prints how long
 * joining takes, when the last one has the statement, how long a verdict needs to every page, what each host takes of
 * memory, and what was lost.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseArgs } from "node:util";
import { lineOf, run, type Running, start } from "../../test/support/command.ts";
import { eventually } from "../../test/support/eventually.ts";
import { PACKAGE, writeTree } from "../../test/support/trees.ts";
import { Browser } from "./browser.ts";
import { percentile, round3 } from "../support/statistics.ts";

const { values } = parseArgs({
  options: {
    guests: { type: "string", default: "200" },
    within: { type: "string", default: "30" },
    sandbox: { type: "string", default: "fake" },
    json: { type: "boolean", default: false },
  },
});
const guests = Number(values.guests);
const withinMs = Number(values.within) * 1000;
const NODES = ["sage", "Ann", "Bob", "Cleo", "Dan"] as const;
const KILLED = "Bob";
const RUN_MS_MAX = 900_000;
const SETTLED_MS_MAX = 300_000;
/** In the fake sandbox and in the real one. */
const SOLUTION = "# @FAKE@ print hello\nprint('hello')\n";
/** One phone of so many looks at the log itself: here all of them share two processors with the network. */
const CHECKING = 7;

const directory = mkdtempSync(path.join(tmpdir(), "dikast-guests-"));
const running = new Map<string, Running>();
const memory = new Map<string, number>();

function begin(name: string, ...args: readonly string[]): void {
  const environment = { DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0", DIKAST_WEB: "off", DIKAST_GUESTS: "127.0.0.1:0" };
  const sandbox = { DIKAST_SANDBOX: values.sandbox };
  const own = ["--name", name, "--data-dir", path.join(directory, name), "--json"];
  running.set(name, start([...args, ...own], { ...environment, ...sandbox }, RUN_MS_MAX));
}

async function addressOf(name: string): Promise<string> {
  const { guests: pages } = await lineOf(running.get(name) as Running, "ready", 120_000);
  return (pages as readonly string[])[0] ?? "";
}

/** The most that the node's process has ever held. */
function noteMemory(): void {
  for (const [name, { process: child }] of running) {
    try {
      const [, kibibytes = "0"] = /^VmHWM:\s+(\d+)/m.exec(readFileSync(`/proc/${child.pid}/status`, "utf8")) ?? [];
      memory.set(name, Math.round(Number(kibibytes) / 1024));
    } catch {
      // It was killed.
    }
  }
}

function tell(text: string): void {
  if (!values.json) console.error(`${Math.round(process.uptime())} s: ${text}`);
}

async function wait(ms: number): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, ms));
}

// The nodes end with the bench, however it ends.
process.once("SIGTERM", () => {
  for (const { process: child } of running.values()) child.kill("SIGKILL");
  rmSync(directory, { recursive: true, force: true });
  process.exit(1);
});

const browsers: Browser[] = [];
const failures: string[] = [];
let isOk = false;
try {
  const files = Object.fromEntries(Object.entries(PACKAGE).map(([name, content]) => [`hello/${name}`, content]));
  const yaml = "name: A class\nproblems: [hello]\nregistration: open\nsession_length: 1:00:00\ncluster_size: 4\n";
  const contest = await writeTree(path.join(directory, "contest"), { ...files, "contest.yaml": yaml });
  begin("sage", "sage", "--contest", contest, "--lead", "3");
  const { invite } = await lineOf(running.get("sage") as Running, "ready", 120_000);
  const [, ...participants] = NODES;
  for (const name of participants) begin(name, "join", String(invite));
  const addresses = await Promise.all(NODES.map(addressOf));
  // A node may be registered before it prints what happens.
  const admitted = (): number => (running.get("sage")?.stdout() ?? "").split('"type":"admitted"').length - 1;
  await eventually("the nodes are registered", () => admitted() >= participants.length, 120_000);

  await Promise.all(
    Array.from({ length: guests }, async (_, index) => {
      await wait((withinMs * index) / guests);
      const address = addresses[index % addresses.length] ?? "";
      try {
        browsers.push(await Browser.join(address, `Guest ${index + 1}`, null, index % CHECKING === 0));
      } catch (error) {
        failures.push(error instanceof Error ? error.message : String(error));
      }
    }),
  );

  tell(`${browsers.length} guests are registered`);
  await run("open", "--data-dir", path.join(directory, "sage"));
  const haveAll = (): boolean => browsers.every(({ statementAt }) => !Number.isNaN(statementAt));
  await eventually("everybody has the statement", haveAll, 120_000);
  tell("everybody has the statement");
  const { status } = await (browsers[0] as Browser).ask("status", {});
  const startsAt = status.startsAt ?? Number.NaN;

  const submitting = Promise.all(
    browsers.map(async (browser, index) => {
      await wait((withinMs * index) / browsers.length);
      await browser.submit(`${SOLUTION}# ${index}\n`).catch((error: Error) => failures.push(error.message));
    }),
  );
  await wait(withinMs / 2);
  noteMemory();
  running.get(KILLED)?.process.kill("SIGKILL");
  await submitting;
  tell(`all have submitted; ${KILLED} was killed meanwhile`);

  const settledAt = new Map<string, number>();
  const isSettled = async (browser: Browser): Promise<boolean> => {
    const own = await browser.submissions().catch(() => []);
    for (const { submission, settledAt: at } of own) if (at !== null) settledAt.set(submission, at);
    return browser.submitted.every((id) => settledAt.has(id));
  };
  for (const browser of browsers)
    await eventually("every solution has its verdict", async () => await isSettled(browser), SETTLED_MS_MAX);
  tell("all are judged");
  // What was settled last is on its way to the pages.
  await wait(2_000);
  noteMemory();

  const haveChecked = (): boolean =>
    browsers.every(({ checks, submitted, guest }) => !checks || submitted.every((id) => guest.checked.value.has(id)));
  await eventually("verdicts are checked", haveChecked, SETTLED_MS_MAX);

  const { standings } = await (browsers[1] as Browser).ask("standings", {});
  const logged = standings?.submissions.length ?? 0;
  const submitted = browsers.reduce((sum, browser) => sum + browser.submitted.length, 0);
  const delays = browsers.flatMap(({ boardAt }) =>
    [...boardAt].flatMap(([id, at]) => (settledAt.has(id) ? [at - (settledAt.get(id) ?? 0)] : [])),
  );
  const checked = browsers.flatMap(({ guest }) => [...guest.checked.value.values()]);
  const figures = {
    guests: browsers.length,
    joinMs: {
      p50: percentile(
        browsers.map(({ joinedMs }) => joinedMs),
        0.5,
      ),
      p95: percentile(
        browsers.map(({ joinedMs }) => joinedMs),
        0.95,
      ),
    },
    statementMs: Math.max(...browsers.map(({ statementAt }) => statementAt)) - startsAt,
    boardMs: { p50: percentile(delays, 0.5), p95: percentile(delays, 0.95), updates: delays.length },
    submitted,
    logged,
    lost: submitted - settledAt.size,
    checked: checked.filter(({ fault }) => fault === null).length,
    faults: checked.filter(({ fault }) => fault !== null).map(({ fault }) => fault),
    movedFrom: KILLED,
    moved: browsers.filter(({ guest }) => guest.status.value.hasSwitchedHost).length,
    memoryMib: Object.fromEntries(memory),
    failures,
  };
  isOk = figures.lost === 0 && logged === submitted && failures.length === 0 && figures.faults.length === 0;
  if (values.json) console.log(JSON.stringify(figures));
  else {
    const { joinMs, boardMs } = figures;
    console.log(
      `joining:      ${joinMs.p50} ms, p95 ${joinMs.p95} ms (${browsers.length} guests within ${values.within} s)`,
    );
    console.log(`statement:    the last one has it ${round3(figures.statementMs / 1000)} s after the start`);
    console.log(
      `board:        ${boardMs.p50} ms from the verdict to the page, p95 ${boardMs.p95} ms (${boardMs.updates} updates)`,
    );
    console.log(
      `host killed:  ${figures.moved} guests moved to another host; ${submitted} solutions, ${logged} in the log, ${figures.lost} lost`,
    );
    console.log(`checked:      ${figures.checked} verdicts in the browser, ${figures.faults.length} do not hold`);
    console.log(`memory:       ${[...memory].map(([name, mib]) => `${name} ${mib}`).join(", ")} MiB at most`);
    for (const failure of failures) console.log(`failure:      ${failure}`);
  }
} finally {
  for (const browser of browsers) browser.leave();
  for (const { process: child } of running.values()) child.kill("SIGTERM");
  await Promise.all([...running.values()].map(async ({ ended }) => await ended));
  rmSync(directory, { recursive: true, force: true });
}
process.exit(isOk ? 0 : 1);
