/** A real pseudo-terminal with a shell in it, on a private tmux server. */
import { execFile, spawnSync } from "node:child_process";
import path from "node:path";
import process from "node:process";
import { setTimeout as delay } from "node:timers/promises";
import { promisify } from "node:util";
import { deadline } from "./deadline.ts";

export const WITHOUT_TMUX: string | false = spawnSync("tmux", ["-V"]).status === 0 ? false : "needs tmux";

const WAIT_MS = Number(process.env["WAIT_MS"] ?? 90_000);

export class Tmux {
  readonly #socket: string;

  private constructor(socket: string) {
    this.#socket = socket;
  }

  /** 80 columns and 24 rows. */
  static async open(directory: string, environment: Readonly<Record<string, string>> = {}): Promise<Tmux> {
    const tmux = new Tmux(path.join(directory, "tmux.sock"));
    const variables = Object.entries({ PS1: "$ ", ...environment }).map((pair) => pair.join("="));
    const shell = ["env", "-u", "NO_COLOR", ...variables, "sh"];
    await tmux.run("new-session", "-d", "-x", "80", "-y", "24", "-c", directory, ...shell);
    return tmux;
  }

  async run(...args: readonly string[]): Promise<string> {
    const options = { env: { ...process.env, LC_ALL: "C.UTF-8" } };
    return (await promisify(execFile)("tmux", ["-u", "-f", "/dev/null", "-S", this.#socket, ...args], options)).stdout;
  }

  /** Keys by their names in tmux, such as `Enter`, `Right` or `s`. */
  async press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await this.run("send-keys", key);
  }

  async enter(line: string): Promise<void> {
    await this.run("send-keys", "-l", line);
    await this.press("Enter");
  }

  async screen(): Promise<string> {
    return await this.run("capture-pane", "-p");
  }

  /** Waits until the screen matches, and returns it. */
  async sees(pattern: RegExp, msMax: number = WAIT_MS): Promise<string> {
    for (const hasPassed = deadline(msMax); ; await delay(100)) {
      const screen = await this.screen();
      if (pattern.test(screen)) return screen;
      if (hasPassed()) throw new Error(`the screen does not show ${pattern}:\n${screen}`);
    }
  }

  async close(): Promise<void> {
    await this.run("kill-server");
  }
}
