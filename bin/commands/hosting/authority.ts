/** Tells a node's terminal when it has become the sage, and what it means that the last sage has stopped. */
import { logFailure } from "../../../system/errors/index.ts";
import { ifUnavailable } from "../../../src/api/client/index.ts";
import { inviteOf } from "../../../src/api/service/index.ts";
import type { Served } from "../../../src/host/contest-run.ts";
import type { Follow } from "../../../src/host/follow.ts";
import type { RunningNode } from "../../../src/node/runtime/index.ts";
import { commandLine } from "../../../system/platform/index.ts";
import { stoppedSageNote } from "../../support/last-sage.ts";
import { forTerminal, otherTerminal, print, printNote } from "../../support/output.ts";

export function followAuthority(node: RunningNode, { service, stopped }: Served, follow: Follow): void {
  follow(({ type }) => {
    const invite = type === "sage-attached" ? inviteOf(node) : null;
    if (invite !== null)
      print(`this node is in charge now; newcomers join with: ${commandLine(["dikast", "join", invite])}`);
  });
  const terminal = otherTerminal.getStore();
  const explain = async (): Promise<void> => {
    const note = stoppedSageNote(await service.ask("successors", {}).catch(ifUnavailable(undefined)));
    if (note === null) return;
    const say = (): void => printNote(`${forTerminal(note, undefined, "stderr")}\n`);
    if (terminal === undefined) say();
    else otherTerminal.run(terminal, say);
  };
  // Only an organizer's machine answers.
  stopped.addEventListener("abort", () => void explain().catch(logFailure("explain why the sage stopped")));
}
