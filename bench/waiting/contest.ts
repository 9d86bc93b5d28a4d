/** A contest of one sage and three participants, as real processes on loopback. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync } from "node:fs";
import path from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as delay } from "node:timers/promises";
import { dikast, environmentOf, type Setup, type Subject } from "./setup.ts";

const DEMO = path.resolve(import.meta.dirname, "../../examples/demo");
const START_TIMEOUT_MS = 120_000;

export interface Contest extends AsyncDisposable {
  /** Runs a command on the first participant's node. */
  command(...args: readonly string[]): ReturnType<typeof dikast>;
}

export async function startContest(setup: Setup, subject: Subject): Promise<Contest> {
  const directory = mkdtempSync(path.join(setup.directory, "contest-"));
  const nodes: ChildProcess[] = [];
  const startNode = (name: string, args: readonly string[]) => {
    const common = ["--data-dir", path.join(directory, name), "--name", name, "--listen", "/ip4/127.0.0.1/tcp/0"];
    const all = [subject.launcher, ...args, ...common, "--sandbox", "fake", "--no-open", "--stop-with-input", "--json"];
    const node = spawn(subject.node, all, {
      env: environmentOf(setup, subject),
      stdio: ["pipe", "pipe", "inherit"],
    });
    nodes.push(node);
    return node;
  };
  const contest: Contest = {
    command: (...args) => dikast(setup, subject, [...args, "--data-dir", path.join(directory, "Ada")]),
    async [Symbol.asyncDispose]() {
      const running = nodes.filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null);
      for (const node of running) node.stdin?.end();
      await Promise.all(running.map((node) => once(node, "exit")));
    },
  };
  try {
    const sage = startNode("sage", ["sage", "--contest", DEMO, "--open-at", "3", "--lead", "1", "--cluster-size", "3"]);
    const invite = await new Promise<string>((resolve, reject) => {
      sage.on("exit", () => reject(new Error("the sage exited")));
      createInterface({ input: sage.stdout }).on("line", (line) => {
        if (line.startsWith('{"type":"ready"')) resolve((JSON.parse(line) as { invite: string }).invite);
      });
    });
    for (const name of ["Ada", "Bob", "Cyd"]) startNode(name, ["join", invite]).stdout.resume();
    const deadline = Date.now() + START_TIMEOUT_MS;
    while (!(await contest.command("problems").catch(() => undefined))?.stdout.includes("open")) {
      if (Date.now() > deadline) throw new Error("the contest did not start");
      await delay(1_000);
    }
    return contest;
  } catch (error) {
    await contest[Symbol.asyncDispose]();
    throw error;
  }
}
