/** Closes the finished contests that no one uses. A page, a guest or a command opens them again. */
import { currentTime, setInterval } from "../../system/clock/index.ts";
import { hasLeft, isFinished } from "../node/config/index.ts";
import type { ContestRun } from "./contest-run.ts";
import { isStillOn, type Opener, type OpeningHost } from "./opener.ts";
import { awaitsNextRound } from "./takeover/next-round.ts";

const CHECKS_PER_WAIT = 10;

type HostProcess = OpeningHost & { readonly opener: Opener };

/** Returns a function that stops it. A contest that a command in a terminal waits for stays open. */
export function closeIdleContests(host: HostProcess, isOfCommand: (run: ContestRun) => boolean): () => void {
  const { closeAfter } = host.options.settings;
  if (closeAfter === "never") return () => {};
  const waitMs = closeAfter * 60_000;
  const guestsPorts = new Map<string, number>();
  const timer = setInterval(() => {
    reopenUnreachable(host, guestsPorts).catch(host.options.onFailure);
    for (const run of host.runs) {
      if (isOfCommand(run) || run.isEnding || run.activity.idleMs < waitMs) continue;
      try {
        if (isNeeded(host, run)) run.activity.touch();
        else {
          if (run.guestsPort !== undefined) guestsPorts.set(run.directory, run.guestsPort);
          host.opener.closeUnused(run);
        }
      } catch (error) {
        run.logger?.warn({ err: error }, "it is not known whether the contest is finished, so it stays open");
      }
    }
  }, waitMs / CHECKS_PER_WAIT).unref();
  return () => clearInterval(timer);
}

/** `ports` has the guests' port of each closed contest. The contest that kept it open may have been stopped since. */
async function reopenUnreachable(host: HostProcess, ports: Map<string, number>): Promise<void> {
  const { opener } = host;
  for (const [directory, port] of ports) {
    if (host.isEnding || host.runs.some((run) => run.guestsPort === port)) continue;
    ports.delete(directory);
    const known = opener.contests().find((each) => each.directory === directory);
    if (known !== undefined && opener.closedAsUnused.has(directory) && !hasLeft(directory))
      await opener.open(known, true);
  }
}

function isNeeded({ runs, opener }: HostProcess, run: ContestRun): boolean {
  const { node, directory, guestsPort } = run;
  if (node === undefined || run.backend === undefined || !isFinished(directory)) return true;
  if (opener.contests().some((known) => known.directory === directory && isStillOn(known, currentTime()))) return true;
  if (node.isReadOnly) return false;
  if (node.status().pending > 0 || node.state.outbox.size > 0 || node.state.requests.size > 0) return true;
  if (node.organizing.mail.isOn && node.organizing.mail.hasWork) return true;
  // Other nodes, tools and the jury's links have no way to open it again.
  if (node.organizing.isOrganizer && node.peers().some(({ connected }) => connected)) return true;
  if (run.servesToolsOrJury) return true;
  if (awaitsNextRound(node) && node.organizing.classLink.club !== undefined) return true;
  // Guests can open it only at an address that some open contest serves.
  const sharesAddress = runs.some((other) => other !== run && !other.isEnding && other.guestsPort === guestsPort);
  return guestsPort !== undefined && !sharesAddress;
}
