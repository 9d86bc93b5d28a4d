/** Tells an organizer what became of the commands that were still queued when the terminal stopped waiting. */
import type { AdministrationView } from "../../sessions/index.ts";
import { printable, styled } from "./output.ts";
import { formatTime } from "../../system/platform/index.ts";
import { hinted } from "./command-scope.ts";

function name(command: string, at: number): string {
  return `your command "${command}" from ${formatTime(at)}`;
}

export function queuedCommandLines({
  queuedCommands = [],
  failedCommands = [],
}: AdministrationView): readonly string[] {
  return [
    ...queuedCommands.map(({ command, at }) => `${name(command, at)} is still queued`),
    ...failedCommands.map(
      ({ command, at, reason }) => `${name(command, at)} did not take effect: ${hinted(printable(reason))}`,
    ),
  ].map((line) => styled("yellow", line));
}
