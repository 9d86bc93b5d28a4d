/** `dikast stop`: shuts down the running node. */
import type { Command } from "commander";
import { delay, monotonicTime } from "../../system/clock/index.ts";
import { undeliveredWarning } from "../../protocol/model/undelivered.ts";
import { askProcess } from "../../src/host/control-client.ts";
import { contestsIn } from "../../src/node/config/index.ts";
import { ask, withApi } from "../support/api.ts";
import { stoppedSageNote } from "../support/last-sage.ts";
import { dependentsWarning } from "../support/network.ts";
import { rootDirectory, type SharedOptions, withSharedOptions } from "../support/options.ts";
import { counted, forTerminal, print, printable, printJson, printNote } from "../support/output.ts";
import { confirm } from "../support/confirm.ts";
import { warnUnknown } from "../support/unknown.ts";

export function registerStop(program: Command): void {
  withSharedOptions(program.command("stop"))
    .description("hand over the node's duties and stop it; it resumes where it left off when you start it again")
    .option("--all", "stop dikast with all of its contests")
    .option("-y, --yes", "do not ask, even if others depend on this node")
    .addHelpText("after", '\nExamples:\n  dikast stop\n  dikast stop --contest "Week 3"\n  dikast stop --all\n')
    .action(async (options: SharedOptions & { readonly all?: true; readonly yes?: true }) => {
      const root = rootDirectory(options);
      const isIdle = options.contest === undefined && !contestsIn(root).some(({ isRunning }) => isRunning);
      const running = contestsIn(root).filter(({ isRunning }) => isRunning);
      const stopped =
        options.all === true || isIdle ? running.map(({ contest }) => ({ ...options, contest })) : [options];
      const warnings = (await Promise.all(stopped.map(warningsAbout))).flat();
      for (const warning of warnings) printNote(`${warning}\n`);
      await Promise.all(stopped.map(noteUndelivered));
      // Only a person at a terminal is asked. A script gets the warnings and goes ahead.
      const mayAsk = options.json !== true && options.yes !== true;
      if (warnings.length > 0 && mayAsk && (await confirm("Stop it anyway?")) === false)
        return print("the node keeps running");
      await Promise.all([...stopped.map(noteLastSage), ...stopped.map(noteLateWork)]);
      if ((options.all === true || isIdle) && (await askProcess(root, { type: "stop" })) !== undefined) {
        if (options.json === true) printJson({ type: "stopping" });
        else print("dikast is stopping");
        return await untilRunning(root, 0);
      }
      const reply = await ask(options, { type: "stop" });
      if (options.json === true) printJson(reply);
      else print("the node is stopping");
      await untilRunning(root, Math.max(0, running.length - 1));
    });
}

/** A node has handed over and closed its store by then. */
const STOP_MS_MAX = 25_000;
const POLL_MS = 50;

/** The next command of a script may switch the machine off, or need the data directory. */
async function untilRunning(root: string, countMax: number): Promise<void> {
  const deadline = monotonicTime() + STOP_MS_MAX;
  const count = (): number => contestsIn(root).filter(({ isRunning }) => isRunning).length;
  while (count() > countMax && monotonicTime() < deadline) await delay(POLL_MS);
}

/** This is no reason to ask: nothing is lost, and released scripts stop a sage during registration. */
async function noteLastSage(options: SharedOptions): Promise<void> {
  const successors = await withApi(options, async (api) => await api.call("successors", {})).catch(
    warnUnknown("whether this is the last sage", "DIKAST_NOT_RUNNING"),
  );
  const note = stoppedSageNote(successors);
  if (note !== null) printNote(`${forTerminal(note, undefined, "stderr")}\n`);
}

async function noteUndelivered(options: SharedOptions): Promise<void> {
  await withApi(options, async (api) => {
    const { count } = await api.request({ type: "undelivered" });
    if (count > 0) printNote(`warning: ${undeliveredWarning(count)}\n`);
  }).catch(warnUnknown("whether everything is delivered", "DIKAST_NOT_RUNNING"));
}

/** Released scripts stop a finalized contest without a question, so this is only a note too. */
async function noteLateWork(options: SharedOptions): Promise<void> {
  await withApi(options, async (api) => {
    const { lateUnjudged = 0 } = await api.call("is-last-judge", {});
    if (lateUnjudged === 0) return;
    const name = printable((await api.call("status", {})).status.name ?? "this contest");
    const waiting = counted(lateUnjudged, "late submission");
    printNote(`this is the last trusted judge of ${name}; ${waiting} will have no verdict until one is online again\n`);
  }).catch(warnUnknown("whether late work is waiting", "DIKAST_NOT_RUNNING"));
}

/** A node that cannot answer, such as one that is still starting, must not be impossible to stop. */
export async function warningsAbout(options: SharedOptions): Promise<readonly string[]> {
  const warnings: (string | null)[] = [];
  await withApi(options, async (api) => {
    const { network } = await api.call("connections", {});
    warnings.push(network && dependentsWarning(network));
    if (!(await api.call("is-last-judge", {})).isLast) return;
    const name = printable((await api.call("status", {})).status.name ?? "this contest");
    warnings.push(`this is the last trusted judge of ${name}; its submissions will wait until one is online again`);
  }).catch(warnUnknown("who depends on this node", "DIKAST_NOT_RUNNING"));
  return warnings.filter((warning) => warning !== null);
}
