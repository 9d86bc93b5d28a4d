/**
 * The administrative state in the log: the organizer's commands, questions, pauses, the freeze, rejudgings and the end.
 *
 * In the records below, `by` is the signer and `at` the time.
 */
import type { Timeline } from "../../contest/index.ts";
import {
  type Hash,
  type Instant,
  type Letter,
  type Manifest,
  type NodeId,
  Seats,
  type Selection,
  type TeamEntry,
} from "../../model/index.ts";
import type { LedgerSubmission, LedgerVerdict } from "../submission.ts";
import type { Freeze } from "../../result/freeze.ts";
import type { LoggedAdminCommand } from "./commands.ts";
import type { LockedBundle, PublicBundle } from "../../model/messages/manifest.ts";
import type { DeferredCommand, Merge } from "../earlier/merge/state.ts";
import type { SandboxProfiles } from "../../model/judge-profile.ts";

export type { Freeze };
export type { AdminCommandError, LoggedAdminCommand } from "./commands.ts";

/** The maximum number of admin commands and questions in a contest. Later ones are void. */
export const REQUESTS_MAX = 100_000;
/** The maximum number of unanswered questions per participant, and also of its waiting printouts. */
export const QUESTIONS_OPEN_MAX = 10;

/** An announcement to all teams. */
export interface LoggedNotice {
  readonly id: Hash;
  readonly by: NodeId;
  readonly at: Instant;
  readonly problem: string | null;
  readonly text: string;
}

export interface LoggedAnswer {
  readonly id: Hash;
  readonly by: NodeId;
  readonly at: Instant;
  /** Whether every team may read the answer, and not only the one that asked. */
  readonly toAll: boolean;
  /** The text of the question, if it is published with an answer to all. */
  readonly asked: string | null;
  readonly content: Letter;
}

export interface LoggedQuestion {
  readonly id: Hash;
  readonly asker: NodeId;
  at: Instant;
  readonly problem: string | null;
  /** It is a print request, which is answered when the printout is ready. */
  readonly print?: true;
  content: Letter;
  /** The number of seat transfers in the log when `content` was encrypted. */
  resealed: number;
  readonly answers: LoggedAnswer[];
}

/** One rejudging; the old verdicts are in force until it is applied. */
export interface Rejudging {
  readonly id: Hash;
  readonly by: NodeId;
  readonly at: Instant;
  /** Which submissions the organizer has chosen. */
  readonly selection: Selection;
  readonly reason: string;
  /** In the order of their receipts. */
  readonly submissions: readonly LedgerSubmission[];
  /** The verdicts that were in force when the rejudging began. */
  readonly before: ReadonlyMap<Hash, LedgerVerdict>;
  /** A null result means that no cluster could rejudge the submission, and the old verdict stands. */
  readonly results: Map<Hash, LedgerVerdict | null>;
  status: "judging" | "judged" | "applied" | "cancelled";
  /** The organizer applied it on the other side of a fork, so it is applied here as soon as it is judged. */
  isApproved?: true;
}

/** Tests that replaced those of the manifest or of an earlier revision. */
export interface Revision {
  /**
   * The bundle that everyone can open, and its key. Both are null in the revision that starts the final tests. A
   * revision that brings back the manifest's bundle has no key of its own.
   */
  readonly sealedBundle: Hash | null;
  readonly package: Hash | null;
  readonly key: Uint8Array | null;
  /** It was prepared before the start, so `key` works only together with the problem's first key (`revisedKeyOf`). */
  readonly isEarly?: true | undefined;
  readonly at: Instant;
  /** The encrypted tests that only judges get, and those that run after the end. */
  readonly secretTests?: LockedBundle;
  readonly finalTests?: LockedBundle;
  /** Present if public tests are not in `sealedBundle`, but in an earlier one. */
  readonly publicTests?: PublicBundle;
}

export interface Finalized {
  readonly by: NodeId;
  readonly at: Instant;
  /** The hash of the final scoreboard. */
  readonly board: Hash;
  /** The organizer keeps the tests and sources secret after the contest. */
  readonly withholdKeys?: true;
  /** The id of the command. */
  readonly id?: Hash;
  /** No other machine of the organizer could have extended the contest, or a person said so. */
  readonly cleared?: true;
}

export interface ContestAdministration {
  /** The holders of the sages' seats, according to the log. */
  readonly seats: Seats;
  /** The start, the duration and the pauses. */
  timeline: Timeline;
  freeze: Freeze;
  /** The reason for the current pause, or empty. */
  pausedFor: string;
  /** The ids of all admin commands and questions in the log, including void ones. */
  readonly requests: Set<Hash>;
  readonly notices: LoggedNotice[];
  /** The commands that took effect, each with its signer. */
  readonly orders: LoggedAdminCommand[];
  readonly questions: Map<Hash, LoggedQuestion>;
  readonly rejudgings: Map<Hash, Rejudging>;
  readonly deadLetters: Map<Hash, LedgerSubmission>;
  /** Dead letters that load may have caused. They are judged again in the next session. */
  readonly toRetry: Set<Hash>;
  /** Submissions whose receipt names an earlier time that the submitter claims. */
  readonly claims: Set<Hash>;
  /** The disqualified teams, each with the reason. */
  readonly disqualified: Map<NodeId, string>;
  /** The latest entry of each team that a `teams` command named. */
  readonly teams: Map<NodeId, TeamEntry>;
  /** Each problem's replaced tests, the oldest first. The first one is revision 1, because the manifest's are 0. */
  readonly revisions: Map<string, Revision[]>;
  finalized: Finalized | null;
  /**
   * The merges of forks in a contest of an older protocol. `earlier/merge/` replaces this list, and never changes it.
   */
  merges: readonly Merge[];
  /** The switches of the sandbox, each with its block. */
  upgrades: readonly (SandboxProfiles & { readonly index: number })[];
  /** The merged commands that cannot take effect yet, also in older contests only. */
  deferred: readonly DeferredCommand[];
  /**
   * A low-priority FIFO queue for rejudging and practice. The leader assigns only a few of these at a time, so that
   * they never delay a live verdict.
   */
  readonly waiting: Map<Hash, LedgerSubmission>;
  /** The submissions that have left `waiting`, and are being judged. */
  readonly inWork: Set<Hash>;
}

export function newAdministration(timeline: Timeline, manifest: Pick<Manifest, "sages">): ContestAdministration {
  return {
    seats: new Seats(manifest),
    timeline,
    freeze: { type: "auto" },
    pausedFor: "",
    requests: new Set(),
    notices: [],
    orders: [],
    questions: new Map(),
    rejudgings: new Map(),
    deadLetters: new Map(),
    toRetry: new Set(),
    claims: new Set(),
    disqualified: new Map(),
    teams: new Map(),
    revisions: new Map(),
    finalized: null,
    merges: [],
    upgrades: [],
    deferred: [],
    waiting: new Map(),
    inWork: new Set(),
  };
}

export function unansweredOf(administration: ContestAdministration): readonly LoggedQuestion[] {
  return [...administration.questions.values()].filter(({ answers, print }) => answers.length === 0 && print !== true);
}
