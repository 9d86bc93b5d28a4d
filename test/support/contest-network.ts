/**
 * A contest of peers, for tests that hurt its network. Its processes are those of the test's world, or else real ones.
 * The sandbox is the fake one.
 */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import type { TestContext } from "node:test";
import type { Timing } from "../../sessions/index.ts";
import { type Running, start } from "./command.ts";
import { run } from "./in-process.ts";
import { temporaryDirectory } from "./directories.ts";
import { eventually } from "./eventually.ts";
import { publicYaml } from "./public-settings.ts";
import { PACKAGE, writeTree } from "./trees.ts";

const LONG_MS = 120_000;

export interface Line {
  readonly type: string;
  readonly [key: string]: unknown;
}

export interface ContestNetworkOptions {
  readonly participants: readonly string[];
  /** More arguments for a node's command. */
  readonly args?: (name: string) => readonly string[];
  /** The timeouts that the test would otherwise wait out. */
  readonly timing?: Partial<Timing>;
}

export class ContestNetwork {
  readonly names: readonly string[];
  readonly #root: string;
  readonly #timing: Partial<Timing>;
  readonly #running = new Map<string, Running>();
  readonly ids = new Map<string, string>();

  private constructor(t: TestContext, root: string, options: ContestNetworkOptions) {
    this.#root = root;
    this.names = options.participants;
    this.#timing = options.timing ?? {};
    t.after(async () => {
      for (const running of this.#running.values()) running.process.kill("SIGKILL");
      await Promise.all([...this.#running.values()].map((running) => running.ended));
    });
  }

  /** Five in one cluster or fewer, with one leader; its contest runs and has a leader. */
  static async open(t: TestContext, options: ContestNetworkOptions): Promise<ContestNetwork> {
    const root = await temporaryDirectory(t);
    const network = new ContestNetwork(t, root, options);
    const files = Object.fromEntries(Object.entries(PACKAGE).map(([name, content]) => [`hello/${name}`, content]));
    const yaml = `name: Trouble\nproblems: [hello]\nsession_length: 1:00:00\ncluster_size: ${network.names.length}\n`;
    const contest = await writeTree(path.join(root, "contest"), { ...files, "contest.yaml": publicYaml(yaml) });
    network.start("sage", "sage", "--contest", contest, "--lead", "1", ...(options.args?.("sage") ?? []));
    const invite = (await network.said("sage", "ready"))["invite"] as string;
    for (const name of network.names)
      network.start(name, "join", invite, "--name", name, ...(options.args?.(name) ?? []));
    for (const name of network.names) await network.said(name, "registered");
    assert.equal((await run("contest", "start", "--data-dir", network.at("sage"))).code, 0);
    for (const name of network.names) {
      await network.said(name, "roster");
      network.ids.set(name, (await network.status(name))?.node ?? "");
    }
    const [witness = ""] = network.names;
    await eventually("somebody leads", () => network.leaderAt(witness) !== undefined, LONG_MS);
    return network;
  }

  /** The running processes, for `settled`. */
  get parts(): readonly Running[] {
    return [...this.#running.values()];
  }

  at(name: string): string {
    return path.join(this.#root, name);
  }

  start(name: string, ...args: readonly string[]): void {
    const environment = {
      DIKAST_SANDBOX: "fake",
      DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0",
      DIKAST_TEST_TIMING: JSON.stringify(this.#timing),
    };
    this.#running.set(name, start([...args, "--json", "--data-dir", this.at(name)], environment, 900_000));
  }

  lines(name: string): readonly Line[] {
    return (this.#running.get(name)?.stdout() ?? "")
      .split("\n")
      .filter((line) => line.startsWith("{") && line.endsWith("}"))
      .map((line) => JSON.parse(line) as Line);
  }

  async said(name: string, type: string): Promise<Line> {
    let found: Line | undefined;
    const matchesMessage = (): boolean => (found = this.lines(name).find((line) => line.type === type)) !== undefined;
    await eventually(`${name} says ${type}`, matchesMessage, LONG_MS);
    return found as Line;
  }

  signal(name: string, signal: NodeJS.Signals): void {
    this.#running.get(name)?.process.kill(signal);
  }

  async kill(name: string): Promise<void> {
    const running = this.#running.get(name);
    running?.process.kill("SIGKILL");
    await running?.ended;
    this.#running.delete(name);
  }

  async status(name: string): Promise<{ readonly node: string; readonly judged: number } | undefined> {
    const { lines } = await run("status", "--json", "--data-dir", this.at(name));
    return lines.at(-1)?.["status"] as { readonly node: string; readonly judged: number } | undefined;
  }

  async board(name: string): Promise<unknown> {
    const { lines } = await run("board", "--json", "--data-dir", this.at(name));
    return lines.at(-1);
  }

  /** The last central leader that this node reported. */
  leaderAt(name: string): string | undefined {
    const line = this.lines(name).findLast((each) => each.type === "leader-elected" && each["scope"] === "central");
    const id = line?.["leader"];
    return [...this.ids].find(([, known]) => known === id)?.[0];
  }

  /** @param script instructions for the fake sandbox */
  async submit(name: string, verdict: string, script = ""): Promise<void> {
    const file = path.join(this.#root, `${name}-${verdict}.cpp`);
    await writeFile(file, `// ${verdict} 50 ${name}\n${script}`);
    const sent = await run("submit", file, "--problem", "hello", "--json", "--data-dir", this.at(name));
    assert.equal(sent.code, 0, sent.stderr);
  }

  async settled(name: string, count: number): Promise<void> {
    const isSettled = async (): Promise<boolean> => {
      return (await this.status(name))?.judged === count;
    };
    await eventually(`${count} verdicts at ${name}`, isSettled, LONG_MS);
  }

  /** Whether `by` knows of a leader other than `old`. */
  async isReplaced(by: string, old: string): Promise<string> {
    const leader = (): string | undefined => this.leaderAt(by);
    await eventually(`another leader than ${old}`, () => leader() !== undefined && leader() !== old, LONG_MS);
    return leader() as string;
  }
}
