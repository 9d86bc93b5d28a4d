/**
 * The files of a static website, as its page reads them.
 *
 * | path | content |
 * |---|---|
 * | `index.html` | the list of contests, with a {@link SiteIndex} inside |
 * | `FOLDER/index.html` | one contest's page, which names its {@link SiteContest} |
 * | `data/` | everything about the contests; each name is the content's hash, so it can be cached forever |
 * | `assets/`, `toolchains/`, `service-worker.js` | the page, the compilers, and the cache for offline use |
 *
 * Files named `.bin` are compressed with gzip. No name comes from a package, so no server runs or hides such a file.
 */
import type { JudgeProfile } from "../../sandbox/index.ts";
import type { ContestRecord, Solution } from "../api/archive/index.ts";
import type { SiteKind } from "../api/operations/website.ts";
import type { ProblemPage } from "../api/views/index.ts";
import type { StoredSubmission } from "../archive/index.ts";
import type { Language, NodeId, Problem, Verdict } from "../../protocol/model/index.ts";
import type { JudgeRecord } from "../../protocol/model/judge-profile.ts";

/** A file below `data/`. */
export type DataName = string;

export type { SiteKind };

export type SiteIndex = readonly {
  readonly folder: string;
  readonly name: string;
  readonly kind: SiteKind;
  readonly startsAt: number;
  readonly problems: number;
  readonly teams: number;
}[];

export interface SiteContest {
  readonly version: string;
  readonly record: ContestRecord;
  /** The sandbox that the site carries, and the one that judged the contest. */
  readonly profile: JudgeProfile;
  readonly judge: JudgeRecord | null;
  /** The language in which the editor opens for a new visitor. */
  readonly language?: Language | undefined;
  readonly problems: Readonly<Record<string, SiteProblem>>;
  /** The {@link SiteSubmission} of each published submission, by its id. */
  readonly submissions: Readonly<Record<string, DataName>>;
}

export interface SiteProblem {
  /** A {@link SiteStatement}. */
  readonly statement: DataName;
  /** A {@link SiteSolutions}. */
  readonly solutions: DataName;
  /** A {@link SiteTests}. */
  readonly tests: DataName;
}

/** For each `/files/…` address in a page: a path below the site's root, or a data URL. */
export type SiteAddresses = Readonly<Record<string, string>>;

export interface SiteStatement {
  readonly page: ProblemPage;
  readonly addresses: SiteAddresses;
}

export interface SiteSolutions {
  readonly editorial: ProblemPage | null;
  readonly addresses: SiteAddresses;
  readonly solutions: readonly Solution[];
  /** The files of the reference solutions, by id. */
  readonly references: Readonly<Record<string, readonly SiteSource[]>>;
}

/** The files that judging reads are joined in judging order and cut into parts, which load when a run reaches them. */
export interface SiteTests {
  readonly problem: Problem;
  readonly parts: readonly DataName[];
  readonly files: Readonly<Record<string, readonly Slice[]>>;
}

export type Slice = readonly [part: number, start: number, end: number];

/** `source` is base64, like all bytes in these types. */
export interface SiteSource {
  readonly filename: string;
  readonly source: string;
}

export interface SiteSubmission
  extends Pick<StoredSubmission, "measure" | "hasTestValues" | "addsSubtasks" | "hadOtherPrices"> {
  readonly submitter: NodeId;
  readonly problem: string;
  readonly language: Language;
  readonly files: readonly SiteSource[];
  /** The {@link SiteTests} of the revision that it was judged on. */
  readonly tests: DataName;
  /** The message that the contestant signed. Null if names are replaced, because it contains their key. */
  readonly signed: string | null;
  /** The result that the judges signed, and their signatures. If names are replaced, only the organizers' are kept. */
  readonly statement: string;
  readonly votes: readonly { readonly evaluator: NodeId; readonly signature: string }[];
  /** At a secret level. They follow from the keys that the contest's log has published. */
  readonly sourceKey?: string;
  readonly digestKey?: string;
  readonly resultKey?: string;
  /** The jury's ruling, which counts instead of the result. */
  readonly override?: Verdict;
}
