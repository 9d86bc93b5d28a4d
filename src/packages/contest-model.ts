/** The parsed contents of a contest folder. */
import type { Medals, Organization, TeamGroup } from "../contest/index.ts";
import type { ContestSettings } from "../contest/settings/index.ts";
import type { Language } from "../model/language.ts";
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
  /** Ids of the groups or tests that run only after the end, such as `secret/final`. Absent if there are none. */
  readonly finalTests?: readonly string[];
  /** Whether test runs may use the interactor. Absent: only where it is not secret anyway. */
  readonly interactiveSamples?: boolean;
  readonly package: ProblemPackage;
}

/** Parameters of the network; undefined where the file does not say, so that the manifest's defaults hold. */
export interface ContestNetwork {
  readonly sessionLengthMs: number | undefined;
  readonly clusterSize: number | undefined;
  readonly redundancy: number | undefined;
  /** The percentage of verdicts that a panel reruns as a spot check. */
  readonly checksPercent: number | undefined;
  readonly councilSize: number | undefined;
  readonly evaluators: "all" | "jurors" | "jurors-first" | "organizers" | "solvers" | undefined;
  readonly keepRegions: boolean | undefined;
  readonly registration: "open" | "token" | "allow-list" | undefined;
  /** The registration period, in absolute time. */
  readonly registrationOpensMs: number | undefined;
  readonly registrationClosesMs: number | undefined;
  /** Whether sages admit newcomers once the contest runs. */
  readonly lateRegistration: boolean | undefined;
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

export interface Contest {
  /** Absolute. */
  readonly directory: string;
  /** Short, for URLs and commands: lower-case letters, digits, `-`, `_`, `.`. */
  readonly id: string;
  readonly name: string;
  readonly start: ContestStart;
  readonly durationMs: number;
  /** How long before the end the board freezes; undefined = never. */
  readonly freezeDurationMs: number | undefined;
  /** Added for each rejected attempt before the accepted one. */
  readonly penaltyMs: number;
  /** Whether a compile error counts as an attempt, with its penalty. */
  readonly compilePenalty: boolean;
  /** `icpc`: problems and penalty; `ioi`: points. */
  readonly rules: "icpc" | "ioi";
  /** IOI: `max` counts the best submission, `max_subtask` the best of each group over all submissions. */
  readonly scoreMode: "max" | "max_subtask";
  /** The minimum time between one participant's submissions. */
  readonly submissionIntervalMs: number;
  /** Undefined = all that the judge profile has. */
  readonly languages: readonly Language[] | undefined;
  readonly network: ContestNetwork;
  /** The medals for the ceremony, if the file has any. */
  readonly medals: Medals | undefined;
  readonly formalName: string | undefined;
  readonly organizations: readonly Organization[];
  readonly groups: readonly TeamGroup[];
  /** The rows of the table of settings that have no field above. */
  readonly settings: ContestSettings;
  /** In the order of their labels. */
  readonly problems: readonly ContestProblem[];
  /** Warnings about the contest and every package, the latter's files below the package's folder. */
  readonly warnings: readonly Warning[];
}
