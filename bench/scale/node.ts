/** A real node of any checkout, on loopback and with the fake sandbox, and what Linux and the probe say about it. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { createInterface } from "node:readline";
import type { Duplex, Readable } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import type { Status } from "../../sessions/index.ts";
import type * as ApiClient from "../../src/api/client/index.ts";
import { freePorts } from "../fail-over/group.ts";
import type { Question } from "./probe.ts";

export const THIS_CHECKOUT = path.resolve(import.meta.dirname, "../..");
const OFFLINE = { DIKAST_NEARBY: "off", DIKAST_INTERNET: "off", DIKAST_KEEP_AWAKE: "off" };
const WAIT_MS_MAX = 20 * 60_000;

const children = new Set<ChildProcess>();
process.on("exit", () => {
  for (const child of children) child.kill("SIGKILL");
});

export interface NodeOptions {
  readonly checkout?: string;
  /** It holds `contest/`, the secrets and each node's data directory. */
  readonly folder: string;
  readonly slots: number;
  readonly profilesStart?: boolean;
}

interface Ready {
  readonly page?: string;
  readonly guests?: readonly string[];
}

type Api = Awaited<ReturnType<typeof ApiClient.connectApi>>;

export async function until(what: string, isDone: () => boolean | Promise<boolean>, everyMs = 200): Promise<void> {
  for (const end = Date.now() + WAIT_MS_MAX; Date.now() < end; await delay(everyMs)) if (await isDone()) return;
  throw new Error(`timed out: ${what}`);
}

export class MeasuredNode {
  readonly name: string;
  /** The port for other nodes. */
  readonly port: number;
  readonly api: Api;
  readonly #child: ChildProcess;
  readonly #ready: Ready;
  readonly #answers: AsyncIterator<string>;

  private constructor(name: string, port: number, child: ChildProcess, ready: Ready, api: Api) {
    this.name = name;
    this.port = port;
    this.api = api;
    this.#child = child;
    this.#ready = ready;
    this.#answers = createInterface({ input: child.stdio[3] as Duplex })[Symbol.asyncIterator]();
  }

  static async sage(options: NodeOptions): Promise<MeasuredNode> {
    const inFolder = (name: string): string => path.join(options.folder, name);
    const secrets = ["judge", "standby"].flatMap((role) => [`--${role}-secret-file`, inFolder(`${role}.secret`)]);
    const command = ["sage", "--contest", inFolder("contest"), "--guests", "127.0.0.1:0", "--web", "0", ...secrets];
    return await MeasuredNode.#start("sage", command, options);
  }

  async add(role: "judge" | "standby", number: number, options: NodeOptions): Promise<MeasuredNode> {
    const [name, secret] = [`${role}-${number}`, path.join(options.folder, `${role}.secret`)];
    const command = ["join", "--name", name, "--from", `127.0.0.1:${this.port}`, "--secret-file", secret];
    const guests = role === "standby" ? ["--guests", "127.0.0.1:0"] : [];
    return await MeasuredNode.#start(name, [...command, ...guests, "--web", "off"], options);
  }

  static async #start(name: string, command: readonly string[], options: NodeOptions): Promise<MeasuredNode> {
    const { checkout = THIS_CHECKOUT, folder, slots, profilesStart = false } = options;
    const [data, [port = 0]] = [path.join(folder, name), await freePorts(1)];
    const program = ["--import", path.join(import.meta.dirname, "probe.ts"), path.join(checkout, "bin/main.ts")];
    const flags = ["--json", "--stop-with-input", "--no-open", "--sandbox", "fake", "--slots", `${slots}`];
    const places = ["--listen", `/ip4/127.0.0.1/tcp/${port}`, "--data-dir", data];
    const child = spawn(process.execPath, [...program, ...command, ...flags, ...places], {
      env: { ...process.env, ...OFFLINE, SCALE_PROBE: profilesStart ? "profile" : "on" },
      stdio: ["pipe", "pipe", "inherit", "pipe"],
    });
    children.add(child);

    const ready = await new Promise<Ready>((resolve, reject) => {
      let lastLine = "";
      createInterface({ input: child.stdout as Readable }).on("line", (line) => {
        lastLine = line;
        if (line.startsWith('{"type":"ready"')) resolve(JSON.parse(line) as Ready);
      });
      child.once("exit", () => reject(new Error(`${name} has ended: ${lastLine}`)));
    });
    const client = (await import(
      pathToFileURL(path.join(checkout, "src/api/client/index.ts")).href
    )) as typeof ApiClient;
    return new MeasuredNode(name, port, child, ready, await client.connectApi(data));
  }

  get guestsOrigin(): string {
    return new URL(this.#ready.guests?.[0] ?? "").origin;
  }

  get organizersPage(): string {
    return this.#ready.page ?? "";
  }

  async status(): Promise<Status> {
    return (await this.api.call("status", {})).status;
  }

  async startContest(): Promise<void> {
    await this.api.call("open-contest", { inMs: 1000 });
    await until("the first block", async () => (await this.status()).blocks > 0);
  }

  /** The processor time so far of each running thread, by its file. */
  threadsMs(): ReadonlyMap<string, number> {
    const files = globSync(`/proc/${this.#child.pid}/task/*/schedstat`);
    return new Map(files.map((file) => [file, Number.parseInt(readFileSync(file, "utf8"), 10) / 1e6]));
  }

  processorMs(): number {
    return [...this.threadsMs().values()].reduce((sum, ms) => sum + ms, 0);
  }

  /** `peak` includes the store's files that are mapped, which the system can take back. `own` is without them, now. */
  mebibytes(): { readonly peak: number; readonly own: number } {
    const status = readFileSync(`/proc/${this.#child.pid}/status`, "utf8");
    const read = (name: string): number => Math.round(Number.parseInt(status.split(`${name}:`)[1] ?? "", 10) / 1024);
    return { peak: read("VmHWM"), own: read("RssAnon") };
  }

  /** Ask one question at a time. */
  async ask(question: Question, argument?: string): Promise<number> {
    (this.#child.stdio[3] as Duplex).write(`${JSON.stringify([question, argument])}\n`);
    return JSON.parse((await this.#answers.next()).value as string) as number;
  }

  async stop(signal: NodeJS.Signals = "SIGTERM"): Promise<void> {
    if (this.#child.kill(signal)) await once(this.#child, "exit");
    children.delete(this.#child);
  }
}
