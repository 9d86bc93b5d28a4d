/** The parsed contents of a contest folder. */
import type { Medals, Organization, TeamGroup } from "../../protocol/contest/index.ts";
import type { ContestSettings, StatedSettings } from "../../protocol/contest/settings/index.ts";
import type { Language } from "../../protocol/model/language.ts";
import type { Warning } from "./errors.ts";
import type { ProblemPackage } from "./model.ts";

export type ContestStart =
  /** No start is given, so the organizer starts it. The demo starts at once. */
  | { readonly type: "unset" }
  | { readonly type: "absolute"; readonly epochMs: number }
  /** After the network was started. */
  | { readonly type: "relative"; readonly inMs: number };

export interface ContestProblem {
  /** `A`, `B`, …; unique. */
  readonly label: string;
  /** Name of the package's folder; unique. */
  readonly id: string;
  readonly name: string;
  /** A colour's name, as written. */
  readonly color: string | undefined;
  /** `#rrggbb`, lower case. */
  readonly rgb: string | undefined;
  /** Points of a full solution, in millionths; undefined: as the package says, 100 for pass-fail problems. */
  readonly pointsMicros: number | undefined;
  /** The limit on one participant's submissions, if any. */
  readonly submissionsMax: number | undefined;
  /** The decimal places to which the points for this problem are rounded, if they are. */
  readonly scorePrecision?: number;
  /** Ids of the groups or tests that run only after the end, such as `secret/final`. Absent if there are none. */
  readonly finalTests?: readonly string[];
  /** Whether test runs may use the interactor. Absent: only where it is not secret anyway. */
  readonly interactiveSamples?: boolean;
  readonly package: ProblemPackage;
}

/** The machines that contest.yaml names. */
export interface ContestNetwork {
  /** Nodes of the policy `allow-list`. */
  readonly allowed: readonly string[] | undefined;
  /** The other sages. `dikast sage card` prints these entries. */
  readonly sages: readonly SageEntry[] | undefined;
}

export interface SageEntry {
  readonly id: string;
  /** Multiaddrs without `/p2p/…`. */
  readonly addresses: readonly string[];
  /** The tip of its hash chain. Without one it does not contribute to the beacon. */
  readonly beacon: string | undefined;
}

/** The parts of a contest that go into the manifest, apart from its problems. */
export interface ContestPlan {
  readonly name: string;
  readonly start: ContestStart;
  /** How long before the end the board freezes; undefined = never. */
  readonly freezeDurationMs: number | undefined;
  /** Undefined = all that the judge profile has. */
  readonly languages: readonly Language[] | undefined;
  readonly network: ContestNetwork;
  /** The value of each row of the table of settings, except those of the kind `custom`. */
  readonly settings: ContestSettings;
  /** The same without defaults. */
  readonly stated: StatedSettings;
}

export interface Contest extends ContestPlan {
  /** The problems with points, if only they make a contest that also has others rank by points. */
  readonly pointsImpliedBy?: readonly string[];
  /** Absolute. */
  readonly directory: string;
  /** Short, for URLs and commands: lower-case letters, digits, `-`, `_`, `.`. */
  readonly id: string;
  /** The medals for the ceremony, if the file has any. */
  readonly medals: Medals | undefined;
  readonly organizations: readonly Organization[];
  readonly groups: readonly TeamGroup[];
  /** The text of each setting that is packed into the problems, by key. A problem's own keys are `ID: KEY`. */
  readonly problemSettings: Readonly<Record<string, string>>;
  /** In the order of their labels. */
  readonly problems: readonly ContestProblem[];
  /** Warnings about the contest and every package, the latter's files below the package's folder. */
  readonly warnings: readonly Warning[];
}
