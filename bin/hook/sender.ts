/** A running node sends the commits that were made while it was off, or while the contest was paused. */
import { delay } from "../../system/clock/index.ts";
import { contestsIn, rootOf } from "../../src/node/config/index.ts";
import { printable, printJson, printNote } from "../support/output.ts";
import { GitRepository } from "./git.ts";
import { RUNNING_NODES } from "./node.ts";
import { appendToLog, linesOf } from "./report.ts";
import { submitWaiting } from "./run.ts";
import { REPOSITORIES_FILE } from "./state.ts";

const RETRY_MS = 3_000;

/** Runs until the contest in `directory` stops. */
export async function sendWaitingCommits(directory: string, stopped: AbortSignal, isJson: boolean): Promise<void> {
  const reported = new Set<string>();
  const warnOnce = ({ message }: Error): void => {
    if (!reported.has(message)) printNote(`warning: commits are waiting, but ${printable(message)}\n`);
    reported.add(message);
  };
  const sendAll = async (): Promise<void> => {
    for (const top of REPOSITORIES_FILE.read(directory) ?? []) await send(directory, top, isJson).catch(warnOnce);
  };
  for (; !stopped.aborted; await delay(RETRY_MS, undefined, { ref: false })) await sendAll().catch(warnOnce);
}

async function send(directory: string, top: string, isJson: boolean): Promise<void> {
  const known = contestsIn(rootOf(directory)).find((each) => each.directory === directory);
  if (known === undefined) return;
  const repository = await GitRepository.open(top);
  const report = await submitWaiting(repository, known, RUNNING_NODES);
  const lines = linesOf({ ...report, waiting: [] });
  await appendToLog(repository, lines, "queue");
  if (isJson && lines.length > 0) printJson({ type: "hook-run", repository: top, ...report });
  else for (const line of lines) printNote(`Git hook: ${line}\n`);
  const [waiting] = report.waiting;
  if (waiting !== undefined) throw new Error(waiting.reason);
}
