/** A view of the contest: for which role, at what time, and in which version of the API. */
import {
  type Appearance,
  boardOf,
  countedSubmissions,
  divisionsOf,
  endOf,
  isOver,
  isOverForAll,
} from "../../protocol/contest/index.ts";
import { hiddenFrom } from "../../protocol/ledger/administration/orders.ts";
import type { Freeze } from "../../protocol/ledger/administration/state.ts";
import { countedDetailsOf } from "../../protocol/ledger/administration/teams.ts";
import { rankedOf } from "../../protocol/ledger/clusters/history.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { Hash, Instant, NodeId, ProblemLimits, ListedGuest, TestResult } from "../../protocol/model/index.ts";
import type { ApiVersion } from "./versions/index.ts";

export { API_VERSIONS, type ApiVersion } from "./versions/index.ts";

/** `public` sees what the frozen scoreboard shows, and `admin` sees everything. */
export type Role = "public" | "admin";

/** One object of an endpoint; singletons have no `id` of their own in the feed. */
export type ApiObject = Readonly<Record<string, unknown>>;

/** What a node knows beyond the log. */
export interface Knowledge {
  /** The limits of the problems that are open on this node. */
  readonly limits: ReadonlyMap<string, ProblemLimits>;
  /** By short name. A swapped problem no longer has the manifest's title. */
  readonly titles?: ReadonlyMap<string, string>;
  /** The number of tests of the problems whose tests this node has. */
  readonly testCounts?: ReadonlyMap<string, number>;
  /** The cost of a virtual millisecond in the contest's judge profile, if it is known. */
  readonly costPerVirtualMs: number | null;
  /** Evaluators send test results only to the submitter, so this is null on other nodes. */
  readonly testsOf: (submission: Hash) => readonly TestResult[] | null;
  /** True if this node can give the submission's files to organizers. */
  readonly hasSource: (submission: Hash) => boolean;
  /** True if the submission's files are still on their way to this organizer's node. */
  readonly isComing: (submission: Hash) => boolean;
  /** The id that only organizers know a team by, such as a student number. */
  readonly externalIdOf?: ((team: NodeId) => string | undefined) | undefined;
  /** Null unless the node is a sage. */
  readonly appearance: Appearance | null;
}

/** For a view that has only the log. */
export const NO_KNOWLEDGE: Knowledge = {
  limits: new Map(),
  costPerVirtualMs: null,
  testsOf: () => null,
  hasSource: () => false,
  isComing: () => false,
  appearance: null,
};

export interface ContestView {
  readonly ledger: Ledger;
  /** The current time. */
  readonly at: number;
  readonly role: Role;
  readonly version: ApiVersion;
  /** Verdicts of submissions received at or after this time are hidden. Null hides none. */
  readonly hiddenFrom: Instant | null;
  /** The division of the main scoreboard. The Contest API ranks all teams that are not hidden together. */
  readonly division: string | undefined;
  /** In order of admission, including disqualified teams. Only admins see hidden teams. */
  readonly teams: readonly ListedGuest[];
  /** The submissions that count or may count, in order of receipt. */
  readonly submissions: readonly LedgerSubmission[];
  /** Absent if there is only the log. */
  readonly knowledge?: Knowledge;
}

/**
 * DOMjudge fetches a submission's files only when it first sees the submission. Admin clients therefore get it together
 * with its files, a second or two late. Lost files delay it by at most this long.
 */
const FILES_MS_MAX = 30_000;

export function viewOf(
  given: Pick<ContestView, "ledger" | "at" | "role" | "version"> & {
    readonly knowledge?: Knowledge;
    readonly division?: string | undefined;
  },
): ContestView {
  const { ledger, role, at: now, knowledge } = given;
  const isHeldBack = ({ id, at }: LedgerSubmission): boolean =>
    role === "admin" && now - at < FILES_MS_MAX && knowledge?.isComing(id) === true;
  const freeze = freezeOf(given);
  const frozenFrom = role === "public" && freeze !== null && freeze.thawed === null ? freeze.from : null;
  const teams = rankedOf(ledger.maps).filter(
    ({ id }) => role === "admin" || countedDetailsOf(ledger, id).hidden !== true,
  );
  const counted = new Set(countedSubmissions(ledger.standings).map(({ id }) => id));
  const from = isWithheld(given) ? ledger.basis.startsAt : frozenFrom;
  const known = new Set<NodeId>(teams.map(({ id }) => id));
  return {
    ...given,
    hiddenFrom: from,
    division: given.division ?? divisionsOf(boardOf(ledger.standings, from))[0],
    teams,
    // Clients count every submission that they get, so they get only those that the scoreboard counts.
    submissions: [...ledger.submissions.values()].filter(
      (submission) => counted.has(submission.id) && known.has(submission.submitter) && !isHeldBack(submission),
    ),
  };
}

/** With individual windows, the public includes contestants who have not started. It sees no results until the end. */
export function isWithheld({ ledger, at, role }: Pick<ContestView, "ledger" | "at" | "role">): boolean {
  const { timeline } = ledger.administration;
  return role === "public" && timeline.windowMs !== undefined && !isOverForAll(timeline, at);
}

/** The freeze at the end of the contest, even if it has been lifted since. Null if there was none. */
export function freezeOf({
  ledger,
  at,
}: Pick<ContestView, "ledger" | "at">): { readonly from: Instant; readonly thawed: Instant | null } | null {
  const { timeline } = ledger.administration;
  const end = endOf(timeline);
  const freeze = lastEffectiveFreeze(ledger);
  if (freeze.type === "off") {
    // A freeze that was lifted while the contest was running does not count.
    return isOver(timeline, freeze.at) ? { from: freeze.from, thawed: freeze.at } : null;
  }
  const from = hiddenFrom(withFreeze(ledger, freeze), at);
  return from === null || (end !== null && from >= end) ? null : { from, thawed: null };
}

/** A freeze that starts after the end hides nothing that counts, and must not take back `end_of_updates`. */
function lastEffectiveFreeze(ledger: Ledger): Freeze {
  const { orders, timeline, freeze: current } = ledger.administration;
  const late = orders.findIndex(({ action, at }) => action.type === "freeze" && isOver(timeline, at));
  if (late < 0) return current;
  let freeze: Freeze = { type: "auto" };
  for (const { action, at } of orders.slice(0, late)) {
    if (action.type === "freeze") freeze = { type: "on", from: at };
    if (action.type === "unfreeze")
      freeze = { type: "off", from: hiddenFrom(withFreeze(ledger, freeze), at) ?? at, at };
  }
  return freeze;
}

function withFreeze(ledger: Ledger, freeze: Freeze): Ledger {
  return { ...ledger, administration: { ...ledger.administration, freeze } };
}

/** The public sees no problem before the start, so nothing else may refer to one either. */
export function showsProblems({ ledger, at, role }: ContestView): boolean {
  return role === "admin" || at >= ledger.administration.timeline.startsAt;
}
