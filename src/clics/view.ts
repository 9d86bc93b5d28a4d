/** Whose eyes see the contest, when, and in which version of the API; what all objects share follows from it. */
import { type Appearance, endOf, isOver } from "../contest/index.ts";
import { hiddenFrom } from "../ledger/administration/orders.ts";
import { rankedOf } from "../ledger/clusters/history.ts";
import type { Ledger } from "../ledger/state.ts";
import type { LedgerSubmission } from "../ledger/submission.ts";
import type { Hash, Instant, NodeId, ProblemLimits, RosterGuest, TestResult } from "../model/index.ts";
import type { ApiVersion } from "./versions/index.ts";

export { API_VERSIONS, type ApiVersion } from "./versions/index.ts";

/** public: what the frozen board shows · admin: the whole truth. */
export type Role = "public" | "admin";

/** One object of an endpoint; singletons have no `id` of their own in the feed. */
export type ApiObject = Readonly<Record<string, unknown>>;

/** What a node knows beyond the log. */
export interface Knowledge {
  /** Limits of problems that are open there. */
  readonly limits: ReadonlyMap<string, ProblemLimits>;
  /** The cost of a virtual millisecond in the contest's judge profile; null: it is not at hand. */
  readonly costPerVirtualMs: number | null;
  /** Evaluators tell the submitter alone; null: not this node. */
  readonly testsOf: (submission: Hash) => readonly TestResult[] | null;
  /** Whether it hands out the files of this submission to organizers. */
  readonly hasSource: (submission: Hash) => boolean;
  /** Whether the files of this submission are on their way to this organizers' node. */
  readonly isComing: (submission: Hash) => boolean;
  /** Known at sages' nodes; null at others. */
  readonly appearance: Appearance | null;
}

/** The log is all there is. */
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
  /** Now. */
  readonly at: number;
  readonly role: Role;
  readonly version: ApiVersion;
  /** Verdicts of submissions received from here on are hidden; null: none. */
  readonly hiddenFrom: Instant | null;
  /** In the order of their admission; disqualified ones too. */
  readonly teams: readonly RosterGuest[];
  /** That count, or may count once they are judged, by their receipts. */
  readonly submissions: readonly LedgerSubmission[];
  /** Absent: the log is all there is. */
  readonly knowledge?: Knowledge;
}

/**
 * DOMjudge takes the files of a submission only when it hears of it first: organizers' readers hear of it with them, a second or two late.
 * Files that are lost keep it back no longer than this.
 */
const FILES_MS_MAX = 30_000;

export function viewOf(
  given: Pick<ContestView, "ledger" | "at" | "role" | "version"> & { readonly knowledge?: Knowledge },
): ContestView {
  const { ledger, role, at: now, knowledge } = given;
  const isHeldBack = ({ id, at }: LedgerSubmission): boolean =>
    role === "admin" && now - at < FILES_MS_MAX && knowledge?.isComing(id) === true;
  const freeze = freezeOf(given);
  const teams = rankedOf(ledger.maps);
  const known = new Set<NodeId>(teams.map(({ id }) => id));
  return {
    ...given,
    hiddenFrom: role === "public" && freeze !== null && freeze.thawed === null ? freeze.from : null,
    teams,
    // Consumers wait for a verdict of whatever they see, and count it: practice and dismissed dead letters are none of their business.
    submissions: [...ledger.submissions.values()].filter(
      (submission) =>
        !submission.practice && !submission.dismissed && known.has(submission.submitter) && !isHeldBack(submission),
    ),
  };
}

/** The freeze as it was in the end, whether it was lifted since; null: the contest's last part was never hidden. */
export function freezeOf({
  ledger,
  at,
}: Pick<ContestView, "ledger" | "at">): { readonly from: Instant; readonly thawed: Instant | null } | null {
  const { freeze, timeline } = ledger.administration;
  const end = endOf(timeline);
  if (freeze.type === "off") {
    // Lifted while the contest went on: as if it had never been.
    return isOver(timeline, freeze.at) ? { from: freeze.from, thawed: freeze.at } : null;
  }
  const from = hiddenFrom(ledger, at);
  return from === null || (end !== null && from >= end) ? null : { from, thawed: null };
}
