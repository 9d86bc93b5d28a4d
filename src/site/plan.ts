/** Decides what a site publishes. Nothing is written before the organizer has seen this. */
import path from "node:path";
import { statOf } from "../../system/files/index.ts";
import type { PackReference } from "../../sandbox/index.ts";
import { programLanguagesOf } from "../../sandbox/packs/using/index.ts";
import { type ContestRecord, editorialOf, referenceSolutionsOf, type UnpackedProblems } from "../api/archive/index.ts";
import type { ContestSummary, ProblemSummary, SiteKind, SiteRemark } from "../api/operations/website.ts";
import type { StoredSubmission } from "../archive/index.ts";
import { fileNameOf } from "../../protocol/contest/export/index.ts";
import type { JudgeRecord } from "../../protocol/model/judge-profile.ts";
import { type Language, LANGUAGE_TABLE, LANGUAGES } from "../../protocol/model/language-table.ts";
import { testsOf } from "../../protocol/model/problem.ts";
import { SiteError } from "./errors.ts";
import type { SiteSubmission } from "./format.ts";

/** One archive or practice set, reduced to what may be published. */
export interface Publication {
  readonly kind: SiteKind;
  readonly record: ContestRecord;
  readonly unpacked: UnpackedProblems;
  readonly judge: JudgeRecord | null;
  readonly packs: readonly PackReference[];
  readonly submissions: readonly PublishedSubmission[];
  readonly isAnonymous: boolean;
  readonly remarks: readonly SiteRemark[];
  /** The language in which the editor opens for a new visitor. */
  readonly language?: Language | undefined;
}

export interface PublishedSubmission extends Omit<SiteSubmission, "files" | "tests"> {
  readonly stored: StoredSubmission;
}

export interface SitePlan {
  readonly contests: readonly { readonly publication: Publication; readonly summary: ContestSummary }[];
  /** Also those of checkers and interactors. */
  readonly toolchains: readonly { readonly language: Language; readonly pack: PackReference | undefined }[];
}

/** Undefined unless more than three quarters of these are one language. */
export function usualLanguage(used: readonly (Language | null | undefined)[]): Language | undefined {
  return LANGUAGES.find((language) => used.filter((each) => each === language).length > 0.75 * used.length);
}

const RESERVED_FOLDERS = ["assets", "data", "licenses", "toolchains"];

/** A pack that a contest brought is preferred to an installed one. @throws SiteError */
export async function planSite(
  publications: readonly Publication[],
  installed: readonly PackReference[],
): Promise<SitePlan> {
  const packs = [...publications.flatMap((each) => each.packs), ...installed];
  const packOf = (language: Language): PackReference | undefined => packs.find((each) => each.language === language);
  const isAvailable = (language: Language): boolean =>
    LANGUAGE_TABLE[language].sandbox === "wasm" || packOf(language) !== undefined;
  const folders = new Set(RESERVED_FOLDERS);
  const contests: SitePlan["contests"][number][] = [];
  for (const publication of publications) {
    const { contest, manifest } = publication.record;
    if (contests.some((each) => each.publication.record.contest === contest))
      throw new SiteError("DIKAST_SITE_INPUT", `"${manifest.name}" is named twice`);
    const plain = fileNameOf(manifest.name);
    const folder = folders.has(plain) ? `${plain}-${contest.slice(0, 8)}` : plain;
    folders.add(folder);
    contests.push({ publication, summary: await summaryOf(publication, folder, isAvailable) });
  }
  const needed = new Set(publications.flatMap(languagesOf));
  const languages = LANGUAGES.filter((language) => needed.has(language) && isAvailable(language));
  if (languages.length === 0)
    throw new SiteError("DIKAST_SITE_INPUT", "none of the contest's languages can be judged in a browser");
  return { contests, toolchains: languages.map((language) => ({ language, pack: packOf(language) })) };
}

function languagesOf({ record, unpacked }: Publication): readonly Language[] {
  const opened = [...unpacked.problems.values(), ...unpacked.statements.values()];
  return [
    ...new Set([...record.manifest.languages, ...opened.flatMap(({ problem }) => programLanguagesOf(problem))]),
  ].filter((language) => LANGUAGES.includes(language));
}

async function summaryOf(
  publication: Publication,
  folder: string,
  isAvailable: (language: Language) => boolean,
): Promise<ContestSummary> {
  const { kind, record, unpacked, submissions, isAnonymous, remarks } = publication;
  const problems: ProblemSummary[] = [];
  for (const { id, label, name } of record.manifest.problems) {
    const hasStatement = record.problems.some((each) => each.id === id);
    const opened = unpacked.problems.get(id);
    const tests = opened === undefined ? [] : testsOf(opened.problem.root);
    let testBytes = 0;
    for (const file of new Set(tests.flatMap(({ inputFile, answerFile }) => [inputFile, answerFile])))
      testBytes += (await statOf(path.join(opened?.directory ?? "", file)))?.size ?? 0;
    problems.push({
      label,
      name,
      hasStatement,
      tests: opened === undefined ? null : tests.length,
      testBytes,
      hasEditorial: hasStatement && (await editorialOf(unpacked, id)) !== null,
      referenceSolutions: hasStatement ? referenceSolutionsOf(unpacked, id).length : 0,
    });
  }
  const untested = problems.filter(({ tests }) => tests === null).map(({ label }) => label);
  const missing = languagesOf(publication).filter((language) => !isAvailable(language));
  return {
    name: record.manifest.name,
    folder,
    kind,
    problems,
    teams: record.teams.length,
    isAnonymous,
    announcements: record.notices.length + record.questions.length,
    sources: submissions.length,
    languages: record.manifest.languages.filter(isAvailable),
    remarks: [
      ...remarks,
      ...(untested.length === 0 ? [] : [{ type: "no-tests", problems: untested } as const]),
      ...missing.map((language) => ({ type: "no-compiler", language }) as const),
    ],
  };
}
