/** `npm run check`: types, lint, format, imports and wording. All chosen steps run, even if one fails. */
import { spawnSync } from "node:child_process";
import path from "node:path";
import { Command } from "commander";
import { changedFiles } from "./checking/changed-files.ts";
import { chooseSteps, type Invocation, STEP_NAMES } from "./checking/steps.ts";

const ROOT = path.resolve(import.meta.dirname, "..");

const command = new Command("npm run check --")
  .argument("[step...]", `${STEP_NAMES.join(", ")} (default: all)`)
  .option("--changed", "check only what has changed since this branch left main, including uncommitted files")
  .option("--since <commit>", "like --changed, with another branch or commit")
  .parse();

process.chdir(ROOT);
try {
  const options = command.opts<{ changed?: true; since?: string }>();
  const steps = chooseSteps(command.args);
  const base = options.since ?? (options.changed ? "main" : undefined);
  const changed = base === undefined ? undefined : changedFiles(ROOT, base);
  for (const step of steps) runStep(step.name, step.invocations(changed));
} catch (error) {
  if (!(error instanceof RangeError)) throw error;
  command.error(error.message, { exitCode: 2 });
}

function runStep(name: string, invocations: readonly Invocation[]): void {
  if (invocations.length === 0) return console.log(`--   ${name}: none of its files has changed`);
  // The tools' launchers call `node`: it has to be this one.
  const env = { ...process.env, PATH: [path.dirname(process.execPath), process.env["PATH"]].join(path.delimiter) };
  const failed = invocations.filter(
    (args) => spawnSync(process.execPath, args, { stdio: "inherit", env }).status !== 0,
  );
  console.log(`${failed.length === 0 ? "ok  " : "FAIL"} ${name}`);
  if (failed.length > 0) process.exitCode = 1;
}
