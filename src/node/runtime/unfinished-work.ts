/**
 * What a node has still to do before it is at rest. Heartbeats never end, and do not count.
 *
 * Only tests ask. The *driver* feeds messages to the node's state machine.
 */
import type { Status } from "../../../sessions/index.ts";
import type { WorkReport } from "../../../system/clock/index.ts";
import type { Driver } from "../driver/index.ts";
import type { Organizing } from "./organizing.ts";
import type { ProblemLibrary } from "./problem-library.ts";

interface WorkingNode {
  readonly library: ProblemLibrary;
  readonly organizing: Organizing;
  status(): Status;
}

/**
 * With `isRefresh`, the node also checks now what it would otherwise check later. The report's `shared` has what all
 * nodes must agree on in the end: the head of the log, and among organizers the desk.
 */
export function unfinishedWork(node: WorkingNode, driver: Driver, isRefresh: boolean): WorkReport {
  const { library, organizing } = node;
  // Beginning to watch compares the desk with the other organizers' at once. The second call stops watching.
  if (isRefresh && organizing.isOrganizer) organizing.watch()();

  const status = node.status();
  const work = {
    "handling messages": driver.isBusy,
    "joining the contest": status.name === null,
    "electing a leader": status.phase === "running" && status.central === null,
    "repairing its log": status.repair !== undefined,
    "waiting for verdicts on its own submissions": status.outbox > 0,
    "waiting for the log's verdicts": status.pending > 0,
    judging: status.evaluating + status.queued > 0,
    "publishing the roster": organizing.roster.isPublishing,
    // This also starts the downloads that were put off.
    "fetching bundles": library.hurry(),
  };
  return {
    owner: { id: status.node, contest: status.contest },
    busy: Object.entries(work).flatMap(([activity, isBusy]) => (isBusy ? [activity] : [])),
    shared: { head: status.head, ...(organizing.isOrganizer && { desk: organizing.desk.digest() }) },
  };
}
