/** A `dikast` process with the default settings, apart from what a shared test machine needs. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { appendFileSync } from "node:fs";
import process from "node:process";
import { promisify } from "node:util";
import { connectApi } from "../../src/api/client/index.ts";
import { eventually } from "../../test/support/eventually.ts";
import { MAIN } from "../../test/support/main.ts";

const READY_MS = 180_000;
const QUIET = { DIKAST_NEARBY: "off", DIKAST_KEEP_AWAKE: "off", DIKAST_KEEP_WARM: "off", DIKAST_PRIORITY: "normal" };

export interface Place {
  /** The command that starts a program there. */
  readonly through: readonly string[];
  readonly env: NodeJS.ProcessEnv;
}

type Api = Awaited<ReturnType<typeof connectApi>>;

interface Watched {
  /** The `dikast` command. */
  readonly main: string;
  /** The file that receives what the console and the commands say. */
  readonly transcript?: string;
}

export class Machine {
  readonly ready: Promise<void>;
  readonly #directory: string;
  readonly #watched: Watched;
  readonly #child: ChildProcess;
  #output = "";

  constructor({ through, env }: Place, directory: string, args: readonly string[], watched: Watched = { main: MAIN }) {
    const command = [...through, process.execPath, watched.main, ...args, "--no-open", "--data-dir", directory];
    this.#directory = directory;
    this.#watched = watched;
    this.#child = spawn(command[0] ?? "", command.slice(1), {
      env: { ...process.env, ...QUIET, ...env },
      detached: true,
    });
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream?.on("data", (text) => this.#record(`${text}`));
    const answers = async (): Promise<boolean> => {
      const [{ status }] = await Promise.allSettled([this.use(async (api) => await api.call("status", {}))]);
      return status === "fulfilled" || this.#child.exitCode !== null;
    };
    this.ready = eventually(`${args[0]} is ready`, answers, READY_MS).then(() => {
      if (this.#child.exitCode !== null) throw new Error(this.#output);
    });
  }

  get pid(): number {
    return this.#child.pid as number;
  }

  #record(text: string): void {
    this.#output += text;
    if (this.#watched.transcript !== undefined) appendFileSync(this.#watched.transcript, text);
  }

  /** A closed laptop is a stopped process: it refuses nothing, and answers nothing. */
  signal(name: "SIGSTOP" | "SIGCONT" | "SIGKILL"): void {
    const { pid, exitCode, signalCode } = this.#child;
    if (pid !== undefined && exitCode === null && signalCode === null) process.kill(-pid, name);
  }

  /** Returns what the command printed. @throws if it fails */
  async run(...args: readonly string[]): Promise<string> {
    const command = [this.#watched.main, ...args, "--data-dir", this.#directory];
    const { stdout, stderr } = await promisify(execFile)(process.execPath, command, {
      env: { ...process.env, ...QUIET },
    });
    this.#record(`$ dikast ${args.join(" ")}\n${stdout}${stderr}`);
    return stdout;
  }

  async use<T>(work: (api: Api) => Promise<T>): Promise<T> {
    const api = await connectApi(this.#directory);
    return await work(api).finally(() => api.close());
  }
}
