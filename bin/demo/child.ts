/** A `dikast` process that the demo runs. It never outlives the demo. */
import { type ChildProcess, spawn } from "node:child_process";
import { existsSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { setTimeout } from "../../system/clock/index.ts";
import { handledElsewhere } from "../../system/errors/index.ts";

/** How much of a process's standard error is kept for the error message. */
const STDERR_CHARACTERS_MAX = 2_000;
const STOP_MS_MAX = 4_000;
const OUTPUT_GRACE_MS = 500;

export class ChildError extends Error {
  override readonly name = "ChildError";
  readonly code = "DIKAST_DEMO_CHILD";
}

/** `main.ts` in a checkout, `main.js` in the built package. */
export function entry(name: string): string {
  const source = fileURLToPath(new URL(`../${name}.ts`, import.meta.url));
  return existsSync(source) ? source : fileURLToPath(new URL(`../${name}.js`, import.meta.url));
}

export class Child {
  readonly name: string;
  readonly #process: ChildProcess;
  readonly #ready = Promise.withResolvers<Readonly<Record<string, unknown>>>();
  readonly #onProgress: (line: Readonly<Record<string, unknown>>) => void;
  readonly #exited = Promise.withResolvers<string>();
  readonly #replies = new Map<number, (reply: unknown) => void>();
  #requests = 0;
  #stderr = "";
  #hasExited = false;

  /** Runs `script` with this Node. It is up once it prints a JSON line of type `ready`. */
  constructor(
    name: string,
    script: string,
    args: readonly string[],
    environment: Readonly<Record<string, string>> = {},
    onProgress: (line: Readonly<Record<string, unknown>>) => void = () => undefined,
    /** A command that starts it, such as `ip netns exec …`. */
    through: readonly string[] = [],
  ) {
    this.name = name;
    this.#onProgress = onProgress;
    const [program = "", ...rest] = [...through, process.execPath, ...NODE_FLAGS, script, ...args];
    this.#process = spawn(program, rest, {
      stdio: ["pipe", "pipe", "pipe"],
      // In its own process group, so that Ctrl-C reaches only the demo, which stops its children in order.
      detached: process.platform !== "win32",
      env: { ...process.env, ...environment },
      windowsHide: true,
    });
    this.#ready.promise.catch(handledElsewhere);
    this.#process.stdin?.on("error", () => undefined);
    this.#process.on("error", (error) => this.#onExit(error.message));
    this.#process.on("exit", (code, signal) => {
      const reason = signal ?? `exit code ${code}`;
      // Its last output may still be in the pipe, but a grandchild may keep the pipe open forever.
      const timer = setTimeout(() => this.#onExit(reason), OUTPUT_GRACE_MS);
      this.#process.on("close", () => {
        clearTimeout(timer);
        this.#onExit(reason);
      });
    });
    if (this.#process.stdout !== null) {
      createInterface({ input: this.#process.stdout }).on("line", (line) => this.#onLine(line));
    }
    this.#process.stderr?.setEncoding("utf8").on("data", (text: string) => {
      this.#stderr = (this.#stderr + text).slice(-STDERR_CHARACTERS_MAX);
    });
  }

  get pid(): number | undefined {
    return this.#process.pid;
  }

  get hasExited(): boolean {
    return this.#hasExited;
  }

  /** Resolves with the reason: a signal's name or an exit code. */
  get exited(): Promise<string> {
    return this.#exited.promise;
  }

  /** The process's `ready` line. @throws ChildError if it exited instead. */
  get ready(): Promise<Readonly<Record<string, unknown>>> {
    return this.#ready.promise;
  }

  writeLine(line: string): void {
    this.#process.stdin?.write(`${line}\n`);
  }

  /** Sends a JSON line, and returns the `reply` of the line that has the same id. @throws ChildError if it exits */
  async ask(request: object): Promise<unknown> {
    const id = (this.#requests += 1);
    const reply = new Promise((resolve) => this.#replies.set(id, resolve));
    const failure = this.exited.then((reason) => Promise.reject(new ChildError(`${this.name} ended (${reason})`)));
    this.writeLine(JSON.stringify({ id, request }));
    return await Promise.race([reply, failure]).finally(() => this.#replies.delete(id));
  }

  /** Closes its input to ask it to exit, and kills it after a timeout. */
  async stop(): Promise<void> {
    if (this.#hasExited) return;
    this.#process.stdin?.end();
    const timer = setTimeout(() => this.#process.kill("SIGKILL"), STOP_MS_MAX);
    await this.exited;
    clearTimeout(timer);
  }

  kill(): void {
    this.#process.kill("SIGKILL");
  }

  #onLine(line: string): void {
    if (/^\{"type":"warm(ing|ed)"/.test(line)) this.#onProgress(JSON.parse(line) as Readonly<Record<string, unknown>>);
    if (line.startsWith('{"type":"reply"')) {
      const { id, reply } = JSON.parse(line) as { readonly id: number; readonly reply: unknown };
      this.#replies.get(id)?.(reply);
    }
    if (!line.startsWith('{"type":"ready"')) return;
    this.#ready.resolve(JSON.parse(line) as Readonly<Record<string, unknown>>);
  }

  #onExit(reason: string): void {
    if (this.#hasExited) return;
    this.#hasExited = true;
    const lines = this.#stderr.trim().split("\n");
    // Progress messages ("measuring a time limit …") may precede the error.
    const error = lines.find((line) => line.startsWith("dikast: ")) ?? lines.at(-1);
    const words = error?.replace(/^dikast: /, "");
    this.#ready.reject(new ChildError(words === undefined || words === "" ? `${this.name} ended (${reason})` : words));
    this.#exited.resolve(reason);
  }
}

/** Ten nodes share a machine: a young generation of 8 MiB is enough at their load. Starting smaller only costs time. */
const NODE_FLAGS: readonly string[] = [
  "--min-semi-space-size=8",
  "--max-semi-space-size=8",
  "--disable-warning=ExperimentalWarning",
];

const CHECKOUT_COMMAND = path.join(path.dirname(fileURLToPath(import.meta.url)), "..", "dikast");

/** The command that runs this program in a second terminal. `checkout` is the launcher's path in a checkout. */
export function commandName(
  platform: NodeJS.Platform = process.platform,
  checkout = CHECKOUT_COMMAND,
  workingDirectory = process.cwd(),
): string {
  if (!existsSync(checkout)) return "dikast";
  const paths = platform === "win32" ? path.win32 : path.posix;
  const near = paths.relative(workingDirectory, checkout);
  const name = near.startsWith("..") ? checkout : near;
  // Windows needs a file extension, hence `dikast.cmd`. Without a folder in front, it would search the PATH.
  return platform === "win32" ? `${name.includes(paths.sep) ? "" : `.${paths.sep}`}${name}.cmd` : name;
}
