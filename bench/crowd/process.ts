/** One process of a crowd, as the benchmark sees it. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import type { Namespace } from "./namespace.ts";
import type { Requests } from "./requests.ts";

const ENVIRONMENT = {
  DIKAST_NEARBY: "off",
  DIKAST_WEB: "off",
  DIKAST_KEEP_AWAKE: "off",
  DIKAST_KEEP_WARM: "off",
  DIKAST_LOW_BATTERY: "0",
  DIKAST_SANDBOX: "fake",
};
/** Hundreds of nodes fill the default young generation so quickly that their short-lived objects would grow old. */
const LARGE_HEAP = ["--max-old-space-size=6000", "--min-semi-space-size=64", "--max-semi-space-size=128"];

export interface Launch {
  readonly namespace: Namespace;
  readonly checkout: string;
  readonly logFile: string;
  readonly isShared: boolean;
  /** Undefined for a real clock. */
  readonly clockMs: number | undefined;
}

export class CrowdProcess {
  readonly #child: ChildProcess;
  readonly #logFile: string;
  readonly #waiting = new Map<number, PromiseWithResolvers<unknown>>();
  #serial = 0;
  #failure: Error | undefined;

  constructor({ namespace, checkout, logFile, isShared, clockMs }: Launch) {
    const log = openSync(logFile, "a");
    const command = [process.execPath, ...(isShared ? LARGE_HEAP : []), path.join(import.meta.dirname, "child.ts")];
    this.#logFile = logFile;
    this.#child = spawn("nsenter", [...namespace.entry, ...command], {
      cwd: path.dirname(logFile),
      env: { ...process.env, ...ENVIRONMENT, CROWD_CHECKOUT: path.resolve(checkout), CROWD_CLOCK: clockMs?.toString() },
      stdio: ["ignore", log, log, "ipc"],
    });
    closeSync(log);
    this.#child.on("message", ([serial, reply]: [number, unknown]) => {
      this.#waiting.get(serial)?.resolve(reply);
      this.#waiting.delete(serial);
    });
    this.#child.on("exit", (code, signal) => {
      const name = path.basename(logFile, ".log");
      this.#failure = new Error(`process ${name} has ended (${code ?? signal}):\n${this.output().slice(-3000)}`);
      for (const { reject } of this.#waiting.values()) reject(this.#failure);
    });
  }

  output(): string {
    return readFileSync(this.#logFile, "utf8");
  }

  async ask<Name extends keyof Requests>(
    name: Name,
    ...args: Parameters<Requests[Name]>
  ): Promise<Awaited<ReturnType<Requests[Name]>>> {
    if (this.#failure !== undefined) throw this.#failure;
    const reply = Promise.withResolvers<unknown>();
    this.#waiting.set(++this.#serial, reply);
    // If the process is gone, its exit says why.
    this.#child.send([this.#serial, name, args], () => undefined);
    return (await reply.promise) as Awaited<ReturnType<Requests[Name]>>;
  }

  async kill(): Promise<void> {
    if (this.#child.kill("SIGKILL")) await once(this.#child, "exit");
  }
}
