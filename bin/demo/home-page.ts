/** "Create a contest" runs `dikast web` on the user's own data directory, so that the contest outlasts the demo. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import process from "node:process";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { delay } from "../../system/clock/index.ts";
import { ApiError } from "../../src/api/client/index.ts";
import { printNote } from "../support/output.ts";
import { commandName, entry } from "./child.ts";

const STOP_MS_MAX = 8_000;

export class HomePage {
  #running: { readonly child: ChildProcess; readonly address: Promise<string> } | undefined;

  /** The address of the form for a new contest. @throws ApiError */
  async address(): Promise<string> {
    if (this.#running === undefined) {
      // The command stops cleanly when its channel closes, even if the demo is killed.
      const child = spawn(process.execPath, [entry("main"), "web", "--json", "--no-open"], {
        stdio: ["ignore", "pipe", "inherit", "ipc"],
        windowsHide: true,
      });
      // It also exits at once if dikast is already running, after printing that process's address.
      for (const event of ["exit", "error"]) child.once(event, () => (this.#running = undefined));
      this.#running = { child, address: addressIn(child.stdout as Readable) };
      printNote(`Your own contests are kept when the demo ends. \`${commandName()} web\` opens them again.\n`);
    }
    return `${await this.#running.address}&view=make`;
  }

  async stop(): Promise<void> {
    const child = this.#running?.child;
    if (child?.connected !== true) return;
    child.disconnect();
    await Promise.race([once(child, "exit"), delay(STOP_MS_MAX)]);
  }
}

async function addressIn(output: Readable): Promise<string> {
  return await new Promise((resolve, reject) => {
    createInterface({ input: output })
      .on("line", (line) => {
        if (line.startsWith('{"type":"page"')) resolve((JSON.parse(line) as { readonly address: string }).address);
      })
      .on("close", () => reject(new ApiError("DIKAST_DEMO_CHILD", "`dikast web` did not start; run it to see why")));
  });
}
