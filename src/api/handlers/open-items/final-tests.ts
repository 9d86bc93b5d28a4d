/** Holds the final tests for the open items that may lead to an extension, and releases them for scripts. */
import { delay } from "../../../../system/clock/index.ts";
import type { AdminCommand } from "../../../../sessions/index.ts";
import { isOverForAll } from "../../../../protocol/contest/index.ts";
import { problemsWithPretests } from "../../../../protocol/ledger/secrecy/final-tests.ts";
import { startedContest } from "../machine.ts";
import type { ServiceNode } from "../node-info.ts";
import { isOverNow } from "../outages.ts";
import { missingItems } from "../../views/open/index.ts";
import { attendanceAt } from "./list.ts";

/** After this time a finalization fails, and says what it still lacks. */
const FINAL_TESTS_MS_MAX = 10 * 60_000;
const POLL_MS = 200;

export function holdsFinalTests(node: ServiceNode): boolean {
  if (node.state.live === null || !node.organizing.isOrganizer) return false;
  // The items are about every guest, which takes a moment in a crowd.
  if (problemsWithPretests(node.state.live.ledger).length === 0) return false;
  return missingItems(attendanceAt(node)).some(({ holdsTestsUntil }) => holdsTestsUntil !== undefined);
}

/** Whether the contest is over, its final tests have yet to begin, and no open item holds them. */
export function areFinalTestsFree(node: ServiceNode): boolean {
  const { live, now } = node.stateNow();
  if (live === null || !node.organizing.isOrganizer) return false;
  const { ledger } = live;
  if (ledger.secrecy.finalRuns.size > 0 || !isOverForAll(ledger.administration.timeline, now)) return false;
  return problemsWithPretests(ledger).length > 0 && !holdsFinalTests(node);
}

/**
 * A script cannot answer a question. If it ends or finalizes the contest, the tests run, and the warnings stay.
 * Without the open items they would have run by now, so a finalization waits for them instead of failing.
 * @throws the signal's reason
 */
export async function releaseFinalTests(
  { node, signal }: { readonly node: ServiceNode; readonly signal: AbortSignal },
  command: AdminCommand,
): Promise<void> {
  if (!asksForResults(node, command) || !holdsFinalTests(node)) return;
  await node.organizing.desk.setting("final-tests-released").set(node.stateNow().now);
  if (command.type !== "finalize") return;
  for (let waitedMs = 0; waitedMs < FINAL_TESTS_MS_MAX && awaitsFinalTests(node); waitedMs += POLL_MS) {
    await delay(POLL_MS);
    signal.throwIfAborted();
  }
}

function asksForResults(node: ServiceNode, command: AdminCommand): boolean {
  // A finalization before the end is refused, and must change nothing.
  if (command.type === "finalize") return isOverNow(node);
  return command.type === "end" || (command.type === "extend" && command.byMs < 0);
}

function awaitsFinalTests({ state }: ServiceNode): boolean {
  return !state.guard.withholdsFinalTests && problemsWithPretests(startedContest(state).ledger).length > 0;
}
