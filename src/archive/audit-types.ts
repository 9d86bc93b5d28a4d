/** What an audit takes and returns. */
import type { PackReference } from "../../sandbox/index.ts";
import type { AuditedContest, AuditedSubmission, LogAudit } from "../../sessions/index.ts";
import type { Hash, Manifest, Verifier } from "../../protocol/model/index.ts";
import type { JudgeRecord } from "../../protocol/model/judge-profile.ts";
import type { ProblemKeys } from "../node/packing/index.ts";
import type { AuditFault } from "./fault.ts";
import type { StoredMaterial } from "./materials.ts";
import type { Measure } from "../../protocol/model/messages/manifest.ts";
import type { ResultComparison } from "../../protocol/ledger/comparison/compare.ts";
import type { Figures } from "../../protocol/model/messages/facts.ts";

export interface AuditedArchive {
  readonly contest: Hash;
  readonly manifest: Manifest;
  /** The parts of the manifest's judge profile; null in archives of version 1. */
  readonly judge: JudgeRecord | null;
  readonly log: AuditedContest;
  /** The titles that the manifest hides and the archive's keys open, by label. */
  readonly titles: ReadonlyMap<string, string>;
  readonly blocks: number;
  readonly terms: number;
  readonly entries: Readonly<Record<string, number>>;
  /** Void entries, counted by kind and reason. */
  readonly voids: Readonly<Record<string, number>>;
  readonly signatures: number;
  readonly sources: number;
  /** Bundles whose content was opened with its key. */
  readonly opened: number;
  readonly bundles: number;
  /** The language packs that the archive includes, as files in the audit's directory. */
  readonly packs: readonly PackReference[];
  /** Observations that do not make the archive invalid. */
  readonly remarks: readonly string[];
  /** The submissions chosen for re-execution. */
  readonly kept: readonly StoredSubmission[];
  /** Null before protocol 7, where the fold refuses any other scoreboard than the log's. */
  readonly comparison: ResultComparison | null;
  /** With `keepsDiffering`: the differing verdicts whose sources and tests the archive has. */
  readonly differing: readonly StoredSubmission[];
  readonly materials: readonly StoredMaterial[];
  readonly ledger: LogAudit["ledger"];
}

export interface StoredSubmission {
  readonly submission: AuditedSubmission;
  /** The final verdict, if the log lacks or contradicts it. A re-execution then checks this one. */
  readonly finalFigures?: Figures | undefined;
  /** The submitted names and the paths on disk, the main file first. */
  readonly files: readonly { readonly name: string; readonly file: string }[];
  /** Folder of the problem's opened package. */
  readonly directory: string;
  /** At a secret level: the key that opens the signed source, and the one that its certified digest is keyed with. */
  readonly sourceKey?: Uint8Array | undefined;
  readonly digestKey?: Uint8Array | undefined;
  /** The figure of its verdict that ranks the team, if any. */
  readonly measure?: Measure | undefined;
  /** Whether the scoreboard uses its verdict's `testValues`. */
  readonly hasTestValues?: boolean;
  /** Whether the scoreboard adds up the best `groupScoresMicros` of a team's submissions. */
  readonly addsSubtasks?: boolean;
  /** See `beganWithOtherPrices`. */
  readonly hadOtherPrices?: boolean;
}

export type AuditResult =
  | { readonly ok: true; readonly audited: AuditedArchive }
  | { readonly ok: false; readonly fault: AuditFault; readonly blocks: number };

export interface AuditOptions {
  readonly verifier: Verifier;
  /** The expected contest. If absent, any contest is accepted. */
  readonly contest?: Hash | undefined;
  /** How many verdicts to choose at random for re-execution. Their sources and problems go into `directory`. */
  readonly reexecute?: number | "all" | undefined;
  readonly keepsDiffering?: boolean;
  /** The problems' root keys, if the organizer gave them to this auditor instead of publishing them. */
  readonly keys?: ProblemKeys | undefined;
  /** Where bundles are opened; emptied by `cleanUp`. */
  readonly directory: string;
  readonly onProgress?: ((offset: number) => void) | undefined;
  /** A number from 0 to `below` − 1. */
  readonly random?: (below: number) => number;
}
