/** The sage and the contestants in their processes, and the clock that they share. */
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { addressOf, type Namespace } from "./namespace.ts";
import type { Place } from "./nodes.ts";
import type { CrowdOptions } from "./options.ts";
import { CrowdProcess } from "./process.ts";
import type { NodeState, Reading } from "./requests.ts";

const POLL_MS = 200;
/** How often messages may cross between the processes before the clock moves on. */
const EXCHANGES_MAX = 12;
/** Below the ports that the system hands out, so a node that returns finds its own free. */
const FIRST_PORT = 4000;
const SAGE = "n0";

export class Crowd {
  readonly options: CrowdOptions;
  readonly directory: string;
  /** The contestants that are running, by name. */
  readonly present = new Map<string, CrowdProcess>();
  readonly #namespace: Namespace;
  readonly #onProgress: (text: string) => void;
  readonly #processes = new Map<string, CrowdProcess>();
  #clockMs: number | undefined;
  #invite = "";
  #awaited: string | undefined;

  constructor(options: CrowdOptions, directory: string, namespace: Namespace, onProgress: (text: string) => void) {
    this.options = options;
    this.directory = directory;
    this.#namespace = namespace;
    this.#onProgress = onProgress;
    this.#clockMs = options.stepMs > 0 ? Date.now() : undefined;
  }

  get nowMs(): number {
    return this.#clockMs ?? Date.now();
  }

  async startSage(contest: string): Promise<void> {
    const sage = this.#processOf(SAGE);
    await sage.ask("host", this.#placeOf(SAGE), ["sage", "--contest", contest]);
    await this.until("the invite", async () => {
      // Packing runs on other threads, which the clock does not wait for.
      await delay(POLL_MS);
      [this.#invite = ""] = /dikast:\/\/\S+(?=\s)/.exec(sage.output()) ?? [];
      return Number(this.#invite === "");
    });
    // The processes load their modules now, so that it does not count as joining.
    for (let index = 1; index <= this.options.nodes; index += 1) this.#processOf(`n${index}`);
    if (this.options.verify === "process")
      for (const each of this.#processes.values()) await each.ask("shareVerifications");
  }

  /** The node starts while the clock moves on. If it cannot, its process ends, and the next request fails. */
  join(name: string): void {
    const [owner, place] = [this.#processOf(name), this.#placeOf(name)];
    const isAlone = this.#processes.has(name);
    const started = isAlone ? owner.ask("host", place, ["join", this.#invite]) : owner.ask("join", place, this.#invite);
    started.catch(() => undefined);
    this.present.set(name, owner);
  }

  async kill(name: string): Promise<void> {
    const owner = this.#processOf(name);
    this.present.delete(name);
    await (this.#processes.delete(name) ? owner.kill() : owner.ask("kill", name));
  }

  /** Runs a command on the sage's machine. */
  async organize(...args: readonly string[]): Promise<void> {
    const [sage, command] = [this.#processOf(SAGE), `dikast ${args.join(" ")}`];
    const ran = sage.ask("dikast", [...args, "--data-dir", this.#placeOf(SAGE).dataDirectory]);
    const [code] = await this.finish(command, [ran]);
    if (code !== 0) throw new Error(`${command} has failed:\n${sage.output().slice(-2000)}`);
  }

  /** The sage's is the first. */
  async states(): Promise<readonly NodeState[]> {
    return (await Promise.all([...this.#processes.values()].map((each) => each.ask("states")))).flat();
  }

  /** What each node has used since the last call. */
  async read(phase: string): Promise<readonly Reading[]> {
    const { profile } = this.options;
    for (const [name, each] of profile === "" ? [] : this.#processes)
      await each.ask("profile", path.resolve(profile, `${phase}-${name}.cpuprofile`));
    return (await Promise.all([...this.#processes.values()].map((each) => each.ask("read")))).flat();
  }

  /** A step ends when every process is at rest. So a slow machine takes longer, but causes no timeouts. */
  async passUntil(endMs: number): Promise<void> {
    if (this.#clockMs === undefined) return await delay(Math.max(0, endMs - this.nowMs));
    while (this.#clockMs < endMs) {
      this.#clockMs += this.options.stepMs;
      const all = [...this.#processes.values()];
      for (let exchange = 0, asked = all; exchange < EXCHANGES_MAX && asked.length > 0; exchange += 1) {
        const haveSent = await Promise.all(asked.map((each) => each.ask("step", this.nowMs)));
        const senders = asked.filter((_, at) => haveSent[at]);
        asked = all.filter((each) => senders.some((sender) => sender !== each));
      }
      this.#onProgress(this.#awaited ?? `${this.present.size} contestants`);
    }
  }

  async pass(seconds: number): Promise<void> {
    await this.passUntil(this.nowMs + 1000 * seconds);
  }

  async until(what: string, countMissing: () => number | Promise<number>): Promise<void> {
    const endMs = this.nowMs + 1000 * this.options.timeoutSeconds;
    for (let missing = await countMissing(); missing > 0; missing = await countMissing()) {
      this.#awaited = `waiting for ${what} (${missing} missing)`;
      if (this.nowMs > endMs) throw new Error(`timed out ${this.#awaited}`);
      this.#onProgress(this.#awaited);
      await this.passUntil(this.nowMs + POLL_MS);
    }
    this.#awaited = undefined;
  }

  /** Waits until it holds for every contestant that is present. */
  async untilAll(what: string, holds: (node: NodeState, sage: NodeState) => boolean): Promise<void> {
    await this.until(what, async () => {
      const [sage, ...contestants] = await this.states();
      return this.present.size - contestants.filter((node) => holds(node, sage as NodeState)).length;
    });
  }

  /** Moves the clock until all of them have settled. */
  async finish<T>(what: string, work: readonly Promise<T>[]): Promise<readonly T[]> {
    let missing = work.length;
    for (const each of work) void Promise.allSettled([each]).then(() => (missing -= 1));
    await this.until(what, () => missing);
    return await Promise.all(work);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#processes.values()].map((each) => each.kill()));
    this.#namespace.close();
  }

  #placeOf(name: string): Place {
    const { nodes, relayed, latencyMs } = this.options;
    const index = Number(name.slice(1));
    const address = addressOf(index);
    // The relayed nodes are spread evenly over the order of arrival.
    const isRelayed = index > 0 && (index * relayed) % nodes < relayed;
    const listen = isRelayed ? "none" : `/ip4/${address}/tcp/${FIRST_PORT + index}`;
    return { name, address, listen, latencyMs, dataDirectory: path.join(this.directory, name) };
  }

  #processOf(name: string): CrowdProcess {
    const { nodes, alone, perProcess, checkout, mix } = this.options;
    const index = Number(name.slice(1));
    const isOther = mix !== "" && index % 2 === 1;
    const isShared = index > alone;
    const key = isShared ? `${isOther ? "other" : "shared"}${index % Math.ceil((nodes - alone) / perProcess)}` : name;
    const found =
      this.#processes.get(key) ??
      new CrowdProcess({
        namespace: this.#namespace,
        checkout: isOther ? mix : checkout,
        logFile: path.join(this.directory, `${key}.log`),
        isShared,
        clockMs: this.#clockMs,
      });
    this.#processes.set(key, found);
    return found;
  }
}
