/** The subcommands of `dikast contest` that only talk to the node. */
import type { Command } from "commander";
import { defineStart } from "../open.ts";
import { registerAdministration } from "./administration.ts";
import { registerRescue } from "./rescue.ts";
import { registerWeights } from "./weights.ts";

export function registerRunning(contest: Command): void {
  defineStart(contest.command("start"));
  registerAdministration(contest);
  registerWeights(contest);
  registerRescue(contest);
}

/** The launcher's bundle calls this instead of the whole command, which has four times as much code. */
export function registerContest(program: Command): void {
  registerRunning(program.command("contest"));
}
