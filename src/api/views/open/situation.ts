/** What the list is made from. `handlers/open-items/list.ts` collects it from a node. */
import type { Difference } from "../../../../protocol/contest/index.ts";
import type { Acceptance, Claim } from "../../../../protocol/ledger/claims.ts";
import type { Ledger } from "../../../../protocol/ledger/state.ts";
import type { ReasonToWait } from "../../../../protocol/model/doubts.ts";
import type { Hash, NodeId } from "../../../../protocol/model/index.ts";
import type { ParticipantState, Status } from "../../../../sessions/index.ts";
import type { Marks } from "../../../classroom/rules/grades/index.ts";
import type { OutageReport } from "../../../classroom/rules/outages/index.ts";
import type { Pupil } from "../index.ts";

/** Reads tables that are too large to copy for each list: the roster, the desk and the time zone's rules. */
export interface Lookup {
  teamName(team: NodeId): string;
  machineName(machine: NodeId): string;
  /** Puts names in place of the log's pseudonyms. */
  named<T>(value: T): T;
  /** The team itself, unless it belongs to a person in a class. */
  personOf(team: NodeId): string;
  hasLeftClass(person: string): boolean;
  isErased(team: NodeId): boolean;
  /** Whether the organizer has answered this item, submission or team. */
  isClosed(subject: string): boolean;
  formatTime(at: number): string;
}

/** What is known even before the start. */
export interface Snapshot {
  readonly contest: string;
  readonly state: ParticipantState;
  readonly lookup: Lookup;
  readonly isReadOnly: boolean;
  readonly clockWarning: Status["clockWarning"];
  readonly failedSolutions?: readonly FailedSolution[];
  readonly editConflicts?: readonly EditConflict[];
  readonly mail?: MailTrouble;
  /** Why each backup that lacks room has failed. */
  readonly fullBackups?: readonly string[];
  /** The automatic backup opens only with a key that its owner may not have. */
  readonly needsBackupKey?: boolean;
}

export interface Period {
  readonly from: number;
  readonly until: number;
}

/** Enough to tell whether the final tests must wait. */
export interface Attendance extends Pick<Snapshot, "state" | "lookup"> {
  readonly live: NonNullable<ParticipantState["live"]>;
  readonly silent: readonly Pupil[];
  readonly givesGrades: boolean;
  readonly outage: OutageReport | null;
  /** The work that the outages have made late. */
  readonly outageClaims: readonly Acceptance[];
  readonly lastOutageEnd: number;
  readonly canGiveBack: boolean;
  /** When a command last asked for the final results, or 0. */
  readonly releasedAt: number;
}

export interface Situation extends Snapshot, Attendance {
  /** With the verdicts decrypted. */
  readonly ledger: Ledger;
  readonly marks: Marks;
  /** Where the final results differ from the log, if that changes a rank. */
  readonly outdated: readonly Difference[];
  /** Work after the end is late work in a class, and only practice elsewhere. */
  readonly isClass: boolean;
  readonly hasLateRule: boolean;
  readonly absentFromExam: Iterable<NodeId>;
  readonly claims: readonly Claim[];
  /** The outage that explains a claim, by submission. */
  readonly claimOutages: ReadonlyMap<Hash, Period>;
  readonly drafts: readonly DraftScore[];
  readonly doubts: readonly ReasonToWait[];
}

export interface DraftScore {
  readonly team: NodeId;
  readonly problem: string;
  /** Changes with the draft's text. */
  readonly id: string;
  /** When it was typed. */
  readonly at: number;
  readonly isLate: boolean;
  /** Absent until it is judged, and null if it has no fixed points or judging failed. */
  readonly micros?: number | null;
}

/** A value on the desk that two machines have changed, each without knowing of the other. */
export interface EditConflict {
  /** Several if a value has copies, as a person's address has in the columns of her list. */
  readonly places: readonly { readonly section: string; readonly id: string; readonly field: string | null }[];
  /** Such as "email" and "Ann Lee". `whose` is empty for a setting of the contest. */
  readonly what: string;
  readonly whose: string;
  readonly teams: readonly NodeId[];
  readonly values: readonly [kept: string, other: string];
  readonly isSecret: boolean;
  readonly affectsGrades: boolean;
}

export interface FailedSolution {
  readonly label: string;
  /** For example "gets Wrong answer on sample 1". */
  readonly text: string;
}

export interface MailTrouble {
  /** Why nothing goes out at present. */
  readonly fault: string | undefined;
  readonly failures: readonly MailFailure[];
}

export interface MailFailure {
  readonly key: string;
  readonly team: NodeId;
  readonly name: string;
  readonly reason: string;
  /** Only a mailing's message can be written again. */
  readonly isOfMailing: boolean;
}
