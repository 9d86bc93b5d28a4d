/** Follows each page of docs/tutorials/ from top to bottom, in a shell, and compares the output. */
import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, test } from "node:test";
import { SHARED_EVALUATOR } from "../support/command.ts";
import { atDeadline } from "../support/deadline.ts";
import { eventually } from "../support/eventually.ts";
import { MAIN } from "../support/main.ts";
import { isShown, stepsOf } from "./transcript.ts";

const TUTORIALS = path.resolve(import.meta.dirname, "../../docs/tutorials");
const STEP_MS_MAX = Number(process.env["WAIT_MS"] ?? 180_000);
/** The reader leaves these running in a terminal of their own. */
const KEEPS_RUNNING = /^dikast (sage|join) /;

/** The terminals of one reader, with an empty folder and data directory. All traffic stays on loopback. */
class Reader {
  readonly #home: string;
  readonly #terminals: { child: ChildProcess; printed: string; closed: Promise<unknown> }[] = [];
  folder: string;
  /** A page is followed to its end, so that one run shows all that is out of date. */
  readonly differences: string[] = [];

  constructor(home: string) {
    this.#home = home;
    this.folder = home;
  }

  #start(line: string) {
    const invite = /dikast:\/\/join\/\S+/.exec(this.#terminals[0]?.printed ?? "")?.[0] ?? "";
    const command = line
      .replace(/^dikast /, 'exec "$TUTORIAL_NODE" "$TUTORIAL_MAIN" ')
      .replace("dikast://join/…", invite)
      .replace(/--guests$/, "--guests 127.0.0.1:0");
    const child = spawn("sh", ["-c", `exec 2>&1; ${command}`], {
      cwd: this.folder,
      stdio: ["pipe", "pipe", "ignore"],
      env: {
        ...process.env,
        // The newcomer's nodes start evaluators of their own.
        ...SHARED_EVALUATOR,
        TUTORIAL_NODE: process.execPath,
        TUTORIAL_MAIN: MAIN,
        NO_COLOR: "1",
        DIKAST_DATA_DIR: path.join(this.#home, "data"),
        DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0",
        DIKAST_RELAY: "never",
        DIKAST_NEARBY: "off",
        DIKAST_KEEP_WARM: "off",
        DIKAST_KEEP_AWAKE: "off",
        DIKAST_PRIORITY: "normal",
        DIKAST_WARM_UP: "off",
      },
    });
    const terminal = { child, printed: "", closed: once(child, "close") };
    child.stdout.setEncoding("utf8").on("data", (text) => (terminal.printed += text));
    return terminal;
  }

  async run(line: string, input = ""): Promise<string> {
    const terminal = this.#start(line);
    terminal.child.stdin.on("error", () => {}).end(input);
    const cancel = atDeadline(STEP_MS_MAX, () => terminal.child.kill("SIGKILL"));
    await terminal.closed;
    cancel();
    return terminal.printed;
  }

  async keepRunning(line: string, shown: string): Promise<void> {
    const terminal = this.#start(line);
    this.#terminals.push(terminal);
    await this.waitFor(shown, [terminal]);
  }

  async waitFor(shown: string, terminals = this.#terminals): Promise<void> {
    const hasEnded = () => terminals.some(({ child }) => child.exitCode !== null);
    const isThere = () => terminals.every(({ printed }) => isShown(shown, printed));
    // The assertion says more than the timeout would.
    await eventually("a terminal prints it", () => isThere() || hasEnded(), STEP_MS_MAX).catch(() => undefined);
    const printed = terminals.map((each) => each.printed).join("\n");
    assert.ok(isThere(), `the page shows\n${shown}\nbut dikast printed\n${printed}`);
  }

  /** The browser tests follow the page. Here, a node signs in with the same card. */
  async submitAs(username: string, program: string): Promise<void> {
    await this.run("dikast team export --out logins.csv");
    const rows = (await readFile(path.join(this.folder, "logins.csv"), "utf8")).split(/\r?\n/);
    const cells = rows.map((row) => row.split(","));
    const column = cells[0].findIndex((heading) => /password/i.test(heading));
    const password = cells.find((row) => row.includes(username))[column];
    await writeFile(path.join(this.folder, "pupil.py"), program);
    await this.keepRunning("dikast join dikast://join/… --role observer --data-dir pupil", "…\n…it ends at…\n…");
    const login = await this.run(`dikast login ${username} --data-dir pupil`, `${password}\n`);
    assert.match(login, /signed in/);
    await this.run("dikast submit pupil.py --problem A --watch --data-dir pupil");
  }

  async close(): Promise<void> {
    for (const { child } of this.#terminals) child.kill("SIGTERM");
    for (const { closed } of this.#terminals) await closed;
    await rm(this.#home, { recursive: true, force: true });
  }
}

async function follow(reader: Reader, step): Promise<void> {
  if (step.kind === "file") return await writeFile(path.join(reader.folder, step.name), step.text);
  if (step.kind === "message") return await reader.waitFor(step.output);
  if (step.kind === "submission") return await reader.submitAs(step.username, step.text);
  if (KEEPS_RUNNING.test(step.line)) return await reader.keepRunning(step.line, step.output);
  if (step.line.startsWith("cd ")) {
    reader.folder = path.join(reader.folder, step.line.slice("cd ".length));
    return;
  }
  // Only a slow machine prints the progress of a check.
  const printed = (await reader.run(step.line)).replaceAll(/^.*\d+ of \d+ test runs.*\n/gm, "");
  if (!isShown(step.output, printed))
    reader.differences.push(`$ ${step.line}\nshows\n${step.output}\nbut printed\n${printed}`);
}

const pages = [...(await readdir(TUTORIALS)), "../guides/writing-problems.md"];

describe("tutorials", { concurrency: true, skip: process.platform === "win32" && "needs a POSIX shell" }, () => {
  for (const page of pages) {
    test(`${page}: every command prints what the page shows`, async (t) => {
      const reader = new Reader(await mkdtemp(path.join(tmpdir(), "dikast-tutorial-")));
      t.after(async () => await reader.close());
      // The test can follow only a guide's part for a terminal.
      const steps = stepsOf((await readFile(path.join(TUTORIALS, page), "utf8")).split("\n## In a terminal\n").at(-1));
      assert.notEqual(steps.length, 0);
      try {
        for (const step of steps) await follow(reader, step);
      } finally {
        for (const difference of reader.differences) t.diagnostic(difference);
      }
      assert.equal(reader.differences.length, 0, reader.differences.join("\n"));
    });
  }
});
