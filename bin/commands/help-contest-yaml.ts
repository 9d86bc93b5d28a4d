/** `dikast help contest.yaml`: every setting, with its explanation. */
import process from "node:process";
import type { Command } from "commander";
import { explainedContestYaml } from "../../problems/packages/template/index.ts";

export function registerContestYamlHelp(program: Command): void {
  program.command("help <topic>").action(() => void process.stdout.write(explainedContestYaml()));
}
