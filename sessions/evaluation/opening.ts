/**
 * A leader takes on a task, which is one attempt to judge a submission, and asks its first judges. Usually this node
 * leads a cluster (a group of judges), and the task comes from the central leader, which orders the log. Clusters are
 * drawn again for each session, a period of the contest. `coordinator.ts` collects the judges' answers.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known.
 *
 * An assignment is the message that gives a task to a cluster. A `tally` is the leader's record of one task, and its
 * `certificate` is the verdict with the judges' signatures, or null until they agree. A `view` is this node's knowledge
 * of one session. The returned `Validity` says whether a message was accepted, ignored or rejected as invalid.
 */
import {
  type Assignment,
  hashOfText,
  type NodeId,
  PANEL,
  type Submission,
  type Task,
} from "../../protocol/model/index.ts";
import { bySortition } from "../../protocol/ledger/clusters/cluster-map.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { teamOf } from "../../protocol/ledger/clusters/history.ts";
import type { DisputePanel } from "../../protocol/ledger/disputes/state.ts";
import { buggify, setTimer } from "../effects.ts";
import type { CoordinatedTask, Live, Machine, SessionView } from "../state.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import { openAssignment } from "./evaluator.ts";
import { CHECKS_PER_TIMEOUT, TASK_TIMER_PREFIX, taskId } from "./task.ts";
import { askMore, askProbationers, membersToAsk } from "./asking.ts";
import { beginVoting } from "./coordinator.ts";
import { votingRuleFor } from "./study-voting.ts";
import { reportAgain } from "./reports.ts";

/**
 * The maximum number of tasks at one cluster leader. The central leader spreads them, so more would indicate a fault.
 */
const TASKS_MAX = 20_000;

export function onAssigned(m: Machine, live: Live, body: Assignment, signer: NodeId): Validity {
  const { submission, attempt, session, cluster } = body;
  const task = { submission, attempt, session, cluster };
  const view = live.sessions.find((sessionView) => sessionView.session === session);
  if (view === undefined) return ignore("other-session");
  if (view.cluster !== cluster || view.leaders.get(cluster)?.leader !== m.self) return ignore("not-leading");
  if (signer !== live.leader?.leader) return ignore("not-the-central-leader");

  const id = taskId(task);
  const existing = live.tasks.get(id);
  // A late joiner may have entered the cluster since. If so, it is asked too.
  const isRefilled = existing?.certificate === null && existing.members.join() !== view.members.join();
  // A repeated assignment starts nothing. The central leader may have missed the outcome, so that is sent again.
  if (existing !== undefined && !isRefilled) {
    reportAgain(m, live, existing);
    return ACCEPT;
  }

  if (live.ledger.submissions.get(submission)?.phase === "settled") return ignore("settled");
  if (live.tasks.size >= TASKS_MAX) return ignore("too-many-tasks");
  const decoded = openAssignment(m, body);
  if (typeof decoded === "string") return reject(decoded);
  beginTask(m, live, view, task, body, decoded);
  return ACCEPT;
}

/** Records the task, asks its first judges, and starts the timer that checks on them. */
function beginTask(
  m: Machine,
  live: Live,
  view: SessionView,
  task: Task,
  { message, revision }: Assignment,
  submission: Submission,
): void {
  const order = membersToAsk(view, task, message.signer);
  const tally: CoordinatedTask = {
    task,
    revision,
    message,
    submission,
    members: view.members,
    quorum: majorityOf(view.members.length),
    // The submitter's own result would not count: it is never asked.
    order: order.filter((member) => teamOf(live.ledger.maps, member) !== message.signer),
    ...emptyProgress(),
  };
  live.tasks.set(taskId(task), tally);

  // A majority is asked first, unless the contest's rules want more results (`redundancy`).
  const majority = majorityOf(view.members.length);
  const usualCount = Math.max(majority, live.basis.manifest.redundancy ?? majority);
  // In simulations, `buggify` sometimes takes the unusual path.
  const firstCount = buggify(m, "ask-everybody") ? view.members.length : usualCount;
  if (votingRuleFor(live, task) === undefined) askMore(m, live, tally, firstCount, false);
  else beginVoting(m, live, task);
  // Quarantined members judge too. Their results do not count, but let them prove themselves.
  askProbationers(m, live, tally);
  setTimer(m, TASK_TIMER_PREFIX + taskId(task), m.timing.evaluationSilentMs / CHECKS_PER_TIMEOUT);
}

function emptyProgress(): Pick<
  CoordinatedTask,
  "asked" | "fastestMs" | "commitments" | "results" | "abstained" | "noVerdictReason" | "certificate" | "retries"
> {
  return {
    asked: new Map(),
    fastestMs: null,
    commitments: new Map(),
    results: new Map(),
    abstained: new Map(),
    noVerdictReason: "",
    certificate: null,
    retries: 0,
  };
}

/**
 * At the central leader: begins the task of a panel, a group of judges that is drawn for one submission (§7). By
 * default all of them are asked at once.
 */
export function coordinateMembers(
  m: Machine,
  live: Live,
  body: Assignment,
  disputePanel: Pick<DisputePanel, "members" | "quorum">,
  firstCount = disputePanel.members.length,
): void {
  const { submission: id, attempt, session, cluster, revision, message } = body;
  const task = { submission: id, attempt, session, cluster };
  const submission = openAssignment(m, body);
  if (typeof submission === "string" || live.tasks.size >= TASKS_MAX) return;

  const { members, quorum } = disputePanel;
  const tally = { task, revision, message, submission, members, quorum, order: members, ...emptyProgress() };
  live.tasks.set(taskId(task), tally);
  askMore(m, live, tally, firstCount, false);
  setTimer(m, TASK_TIMER_PREFIX + taskId(task), m.timing.evaluationSilentMs / CHECKS_PER_TIMEOUT);
}

/** A cluster of solvers elects no leader, so the central leader takes on its task, unless it has done so already. */
export function coordinateSolvers(m: Machine, live: Live, { id, submitter, assignments }: LedgerSubmission): void {
  const last = assignments.at(-1);
  const message = live.bodies.get(id);
  if (last?.cluster !== PANEL || last.jury === null || message === undefined) return;
  const task = { submission: id, attempt: assignments.length, session: last.session, cluster: PANEL };
  if (live.tasks.has(taskId(task))) return;
  const quorum = majorityOf(last.jury.length);
  const firstCount = Math.max(quorum, live.basis.manifest.redundancy ?? quorum);
  // Otherwise the same majority would do all of the cluster's work.
  const members = bySortition(hashOfText(`${submitter}/${task.attempt}`), last.jury);
  coordinateMembers(m, live, { ...task, revision: last.revision, message }, { members, quorum }, firstCount);
}
