/**
 * The organizers' views of the contest, as plain data: the audit log of their commands, and the members with their
 * machines. The log and these views spell a command `order`.
 *
 * `m` is this node's whole state.
 */
import { elapsedMs } from "../protocol/contest/index.ts";
import { declineMessageId } from "../protocol/ledger/administration/announced.ts";
import { submissionsBy } from "../protocol/ledger/submission-index.ts";
import type { Selection } from "../protocol/model/messages/orders.ts";
import { heldCommandsIn } from "../protocol/ledger/administration/latest.ts";
import type { Action, Hash, Instant, NodeId, RegisteredRole } from "../protocol/model/index.ts";
import type { LoggedAdminCommand } from "../protocol/ledger/administration/state.ts";
import { displayNameOf } from "../protocol/ledger/clusters/history.ts";
import { nodeOf } from "../protocol/ledger/clusters/mandates.ts";
import { workOf } from "../protocol/ledger/scheduling/work.ts";
import type { Ledger } from "../protocol/ledger/state.ts";
import type { QuestionView } from "./administration/commands.ts";
import { type RosterChange, rosterChangesIn } from "./administration/roster-changes.ts";
import { questionsOf } from "./administration/view.ts";
import type { Machine } from "./state.ts";
import type { Ruling } from "../protocol/model/messages/jury.ts";
import { openRuling } from "../protocol/model/sealed-ruling.ts";
import { disqualificationOf, reasonOf } from "./administration/reasons.ts";
import { resultKeyFor } from "./secrecy/readable.ts";
import { openLetter } from "./administration/requests.ts";
import type { Decision } from "../protocol/result/facts.ts";

export interface AdminCommandView {
  readonly id: Hash;
  readonly by: NodeId;
  readonly at: Instant;
  readonly order: Action["type"];
  /** The team that the command concerns. */
  readonly team: string | null;
  readonly problem: string | null;
  /** The reason, or the text of an announcement or an answer. */
  readonly text: string;
  /** The id of `team`, unless that is a judge or several teams. */
  readonly node?: NodeId;
  /** The first few teams of a roster change that has several. Only a whole string is resolved as a pseudonym. */
  readonly teams?: { readonly names: readonly string[]; readonly more: number };
  /** What a roster change did, in the audit log. */
  readonly changes?: readonly RosterChange[];
  /** The one submission that the command concerns. */
  readonly submission?: Hash;
  /** Present if the command starts, applies or cancels a rejudging. */
  readonly rejudging?: { readonly id: Hash; readonly selection: Selection; readonly submissions: number };
  /** What the organizer did, where the log records it as a more general command. */
  readonly meaning?: "end-now" | "decline-time";
  /** The submission, if the answer is a comment. */
  readonly commentOn?: Hash;
  /** Overrides: the submission, and the ruling if this node can read it. A null verdict removes the override. */
  readonly override?: { readonly submission: Hash } & Partial<Pick<Ruling, "verdict" | "pointsMicros">>;
  /** A change to a team's total, in millionths of a point and in penalty minutes. */
  readonly adjustment?: { readonly pointsMicros: number; readonly penaltyMinutes: number };
  /** By how much an extension moves the end or a correction moves a clock, or a team's total extra time. */
  readonly byMs: number | null;
  /** For a disqualification, false reinstates the team. For an answer or a judge, true means public or trusted. */
  readonly flag: boolean;
}

export interface MemberView {
  readonly node: NodeId;
  readonly displayName: string;
  readonly role: RegisteredRole;
  /** True if its sandbox matches the contest's judge profile, so that it may judge others. */
  readonly judges: boolean;
  /** The node that holds this team's mandate. It is not listed separately. */
  readonly machine?: NodeId;
  /** The reason for the disqualification, or null. */
  readonly disqualified: string | null;
  /** Expected judging time that this machine has given to others, and that its own submissions have used. */
  readonly workGivenMs?: number;
  readonly workUsedMs?: number;
}

const COMMANDS_SHOWN_MAX = 500;
const TEAMS_NAMED_MAX = 3;
/** "End now" leaves five seconds, by the clock of the machine that signs it. */
const END_NOW_MS_MAX = 10_000;

/** The admin commands in force, newest first. */
export function ordersOf(m: Machine): readonly AdminCommandView[] {
  const { live } = m;
  if (live === null) return [];
  const { administration, secrecy } = live.ledger;
  // Opening frozen verdicts is automatic, so it is not listed.
  const commands = administration.orders.filter(({ action }) => action.type !== "open-verdicts");
  // Judging machines may come and go by the hundred. Their approvals must not push people's commands off the list.
  const isCrowded = commands.length > COMMANDS_SHOWN_MAX;
  const approvesAbsentJudge = (action: Action): boolean =>
    action.type === "judge" && action.trusted && secrecy.away.has(action.node);
  const rosterChanges = rosterChangesIn(live.ledger);
  return commands
    .filter(({ action }) => !(isCrowded && approvesAbsentJudge(action)))
    .slice(-COMMANDS_SHOWN_MAX)
    .toReversed()
    .map((command) => {
      const changes = rosterChanges.get(command.id);
      return { ...readableView(m, live.ledger, command), ...(changes && { changes }) };
    });
}

/** The commands of removed machines that wait for a decision, oldest first. */
export function heldCommandsOf(m: Machine): readonly AdminCommandView[] {
  const ledger = m.live?.ledger;
  if (ledger === undefined) return [];
  return heldCommandsIn(ledger)
    .slice(0, COMMANDS_SHOWN_MAX)
    .map((command) => readableView(m, ledger, command));
}

/** A decision is a command that sets one subject, such as the end or a ruling. It is shown like any other command. */
export function decisionView(m: Machine, ledger: Ledger, { id, by, at, action }: Decision): AdminCommandView {
  return readableView(m, ledger, { id, by, at: at as Instant, action });
}

/** A command with its encrypted parts, as far as this node can decrypt them. */
function readableView(m: Machine, ledger: Ledger, command: LoggedAdminCommand): AdminCommandView {
  return {
    ...adminCommandView(ledger, command),
    ...("privateReason" in command.action && { text: reasonOf(m, command.action) }),
    ...overrideIn(m, ledger, command.action),
    ...answerIn(m, ledger, command.action),
  };
}

/** The text of an answer or a message, which is empty if this node cannot decrypt it. */
function answerIn(m: Machine, ledger: Ledger, action: Action): Partial<AdminCommandView> {
  if (action.type === "message") return { text: openLetter(m, action.content) ?? "" };
  if (action.type !== "answer") return {};
  return {
    text: openLetter(m, action.content) ?? "",
    ...(ledger.submissions.has(action.question) && { commentOn: action.question }),
  };
}

function overrideIn(m: Machine, ledger: Ledger, action: Action): Partial<AdminCommandView> {
  const submission = action.type === "override" ? ledger.submissions.get(action.submission) : undefined;
  if (action.type !== "override" || submission === undefined) return {};

  // A ruling on a frozen verdict is encrypted, and stays undefined here if this node lacks the key.
  const key = action.ruling.type === "sealed" ? resultKeyFor(m, submission) : undefined;
  const ruling = action.ruling.type === "open" ? action.ruling : key && openRuling(action.ruling.box, key);
  const result = ruling && { verdict: ruling.verdict, pointsMicros: ruling.pointsMicros };
  return {
    problem: submission.problem,
    text: ruling?.reason ?? "",
    override: { submission: submission.id, ...result },
  };
}

/** The parts of a command that anyone can read. */
function adminCommandView(ledger: Ledger, { id, by, at, action }: LoggedAdminCommand): AdminCommandView {
  const node = action.type === "judge" ? undefined : nodeConcernedBy(ledger, action);
  const submission = submissionConcernedBy(ledger, action);
  const logged = submission && ledger.submissions.get(submission);
  const rejudging = ledger.administration.rejudgings.get("rejudging" in action ? action.rejudging : id);
  const meaning = meaningOf(ledger, action, at);
  return {
    ...(node && { node }),
    ...(submission && { submission }),
    ...(rejudging && {
      rejudging: { id: rejudging.id, selection: rejudging.selection, submissions: rejudging.submissions.length },
    }),
    ...(meaning && { meaning }),
    ...(action.type === "teams" &&
      action.teams.length > 1 && {
        teams: {
          names: action.teams.slice(0, TEAMS_NAMED_MAX).map(({ displayName }) => displayName),
          more: Math.max(0, action.teams.length - TEAMS_NAMED_MAX),
        },
      }),
    id,
    by,
    at,
    order: action.type,
    team: teamOf(ledger, action),
    problem: "problem" in action ? action.problem : ((logged ?? rejudging?.selection)?.problem ?? null),
    text: "reason" in action ? action.reason : "text" in action ? action.text : "",
    byMs: "byMs" in action ? action.byMs : action.type === "extra-time" ? action.extraMs : null,
    ...(action.type === "adjust" && {
      adjustment: { pointsMicros: action.pointsMicros, penaltyMinutes: action.penaltyMinutes },
    }),
    flag:
      ("out" in action && action.out) ||
      (action.type === "answer" && action.toAll) ||
      (action.type === "judge" && action.trusted),
  };
}

/** The name of the team, judge or audience that the command concerns. */
function teamOf(ledger: Ledger, action: Action): string | null {
  if (action.type === "judge") return action.name;
  if (action.type === "message") return action.audience;
  const node = nodeConcernedBy(ledger, action);
  return node === undefined ? null : (displayNameOf(ledger.maps, node) ?? null);
}

function nodeConcernedBy(ledger: Ledger, action: Action): NodeId | undefined {
  if ("node" in action) return action.node;
  if (action.type === "teams") return action.teams.length === 1 ? action.teams[0]?.id : undefined;
  if (action.type === "answer") return ledger.administration.questions.get(action.question)?.asker;
  const submission = submissionConcernedBy(ledger, action);
  return submission && ledger.submissions.get(submission)?.submitter;
}

function submissionConcernedBy(ledger: Ledger, action: Action): Hash | undefined {
  if ("submission" in action) return action.submission ?? undefined;
  if (action.type === "rejudge") return action.selection.submission ?? undefined;
  if (action.type === "answer") return ledger.submissions.get(action.question)?.id;
  if (action.type !== "message" || action.to.length > 1) return undefined;
  // A declined time is logged as the message that tells the team.
  return submissionsBy(ledger, action.to[0] as NodeId).find(
    ({ id }) => ledger.administration.claims.has(id) && declineMessageId(id) === action.message,
  )?.id;
}

function meaningOf(ledger: Ledger, action: Action, at: Instant): AdminCommandView["meaning"] {
  if (action.type === "message") return submissionConcernedBy(ledger, action) && "decline-time";
  if (action.type !== "extend" || action.byMs >= 0 || action.durationMs === undefined) return undefined;
  const leftMs = action.durationMs - elapsedMs(ledger.administration.timeline, at);
  return leftMs <= END_NOW_MS_MAX ? "end-now" : undefined;
}

/** The questions, decrypted as far as this node can. */
export function readableQuestionsOf(m: Machine): readonly QuestionView[] {
  return m.live === null ? [] : questionsOf(m, m.live);
}

/** The members and guests, or those that `only` names. Null before the member list is known. */
export function membersOf(m: Machine, only?: readonly NodeId[]): readonly MemberView[] | null {
  const { live } = m;
  if (live === null) return null;
  const { judgeProfile } = live.basis.manifest;
  const { maps } = live.ledger;
  const work = (id: NodeId): Pick<MemberView, "workGivenMs" | "workUsedMs"> => {
    const { givenMs, usedMs } = workOf(live.ledger, id);
    return givenMs + usedMs === 0 ? {} : { workGivenMs: givenMs, workUsedMs: usedMs };
  };
  const judges = (id: NodeId): boolean => {
    const capabilities = maps.members.get(id)?.capabilities;
    return capabilities !== undefined && capabilities.slots > 0 && capabilities.judgeProfile === judgeProfile;
  };
  const select = <T>(byId: ReadonlyMap<NodeId, T>): readonly T[] =>
    only?.flatMap((id) => byId.get(id) ?? []) ?? [...byId.values()];

  // A node that works for a team appears in that team's row.
  const independentNodes = select(maps.members).filter(({ team }) => team === undefined);
  const members = independentNodes.map(({ id, displayName, role }) => ({
    node: id,
    displayName,
    role,
    judges: judges(id),
    disqualified: disqualificationOf(m, live.ledger, id),
    ...work(id),
  }));

  const guests = select(maps.guests).map(({ id, displayName }) => {
    const machine = nodeOf(live.ledger, id);
    return {
      node: id,
      displayName,
      role: "guest" as const,
      ...(machine === id ? {} : { machine }),
      judges: judges(machine),
      disqualified: disqualificationOf(m, live.ledger, id),
      ...work(machine),
    };
  });
  return [...members, ...guests];
}
