/** Reads what a contest says about its problems: their order, letters, titles and limits. */
import { readdir } from "node:fs/promises";
import { readEntries } from "../contest.ts";
import { readContestFile } from "../contest-files.ts";
import { type ProblemEntry, readProblemset } from "../contest-yaml/index.ts";
import { ContestError, formatWarning, PackageError, type Warning } from "../errors.ts";
import {
  fromOwnLabels,
  inOrder,
  labelAt,
  type Lettering,
  letteringOf,
  type ProblemFolder,
  settingsText,
} from "../labels.ts";
import { limitConflicts } from "../limit-conflicts.ts";
import { type AddedProblem, listedFields } from "../listing.ts";
import { children, parseXml } from "../polygon/index.ts";
import { type SharedLatex, sharedLatexIn } from "../preambles.ts";
import { parseYaml } from "../yaml.ts";
import type { ImportSummary } from "../../../protocol/model/problem-summary.ts";
import { badValue } from "./draft.ts";
import { limitsInBooklet, printedLimitConflicts } from "./printed-limits.ts";

/** `C`, `pC`, `problem_c` and `C-graphs`, but not `a-plus-b`. */
const LETTERED_FOLDER = /^(?:[Pp]roblem[-_ ]?([A-Za-z])|p?([A-Z])(?:[-_. ].*)?|([a-z]))$/;
/** Whether a warning says that a problem's own letter is not imported. It is moot once the contest gives it one. */
const isAboutUnusedLetter = (warning: string): boolean =>
  /: "(?:probid|short-name)" is not carried over$/.test(warning);

type Problem = ImportSummary & Pick<AddedProblem, "fields">;

export interface Member<Found extends Problem> extends ProblemFolder {
  readonly problem: Found;
}

interface Stated extends Lettering {
  readonly entries?: readonly ProblemEntry[];
}

/** The problems of `folder` in their contest's order, and the file that states it. */
export async function asContest<Found extends Problem>(
  folder: string,
  members: readonly Member<Found>[],
): Promise<{ readonly problems: Found[]; readonly file: string | undefined }> {
  const doubts: string[] = [];
  const warn = (warning: Warning): void => void doubts.push(formatWarning(warning));
  let stated: Stated | undefined = await listIn(folder).catch((error: unknown) => {
    if (!(error instanceof PackageError || error instanceof ContestError)) throw error;
    doubts.push(`its letter may be wrong, because the contest's list cannot be read: ${error.message}`);
    return undefined;
  });
  // Those in `problems/` may have got their letters there.
  if (members.every(({ problem }) => problem.label === undefined)) {
    stated ??= await letteringOf(folder, members, warn);
    stated ??= fromOwnLabels(
      "the folders' names",
      members.map(({ name }) => [name, LETTERED_FOLDER.exec(name)?.slice(1).join("")]),
    );
    stated ??= alphabetOf(members.map(({ name }) => name));
  }
  const names = [...(stated?.labels.keys() ?? [])].map((name) => name.toLowerCase());
  const booklets = await bookletsIn(folder);
  const ranked = members.map(({ name, problem }) => {
    const own = new Set([name.toLowerCase(), problem.id.toLowerCase()]);
    const at = names.findIndex((each, index) => own.has(each) || stated?.entries?.[index]?.otherIds.includes(name));
    const { summary } = problem;
    const conflicts = booklets.flatMap(({ file, text }) =>
      summary === null ? [] : printedLimitConflicts(file, limitsInBooklet(text, name), summary),
    );
    const warned = { ...problem, warnings: [...problem.warnings, ...doubts, ...conflicts] };
    return { rank: at < 0 ? names.length : at, problem: stated === undefined ? warned : placed(warned, stated, at) };
  });
  return { problems: ranked.toSorted((a, b) => a.rank - b.rank).map(({ problem }) => problem), file: stated?.file };
}

/** `a-plus-b` may be only a title, but not beside `b-trees` and `c-graphs`. */
function alphabetOf(names: readonly string[]): Lettering | undefined {
  const sorted = names.toSorted();
  const isAlphabet = sorted.every((name, index) => /^([a-z])[-_. ]/.exec(name)?.[1] === labelAt(index).toLowerCase());
  return isAlphabet && names.length > 1 ? inOrder("the folders' names", sorted) : undefined;
}

async function bookletsIn(folder: string): Promise<SharedLatex[]> {
  const { withoutComments } = await import("../../statements/index.ts");
  return (await sharedLatexIn(folder)).map(({ file, text }) => ({
    file,
    text: withoutComments([{ text, type: "tex" }]).join(""),
  }));
}

function placed<Found extends Problem>(problem: Found, { file, labels, entries }: Stated, at: number): Found {
  const label = [...labels.values()][at];
  if (label === undefined)
    return { ...problem, warnings: [...problem.warnings, `it has no letter in ${file}, so it comes after the others`] };
  const warnings = problem.warnings.filter((warning) => !isAboutUnusedLetter(warning));
  const [entry, { summary }] = [entries?.[at], problem];
  if (entry === undefined) return { ...problem, label, warnings };
  const fields = listedFields(entry);
  for (const key of Object.keys(entry.texts ?? {}).filter((each) => !(each in fields)))
    warnings.push(`${file}: "${key}" is not carried over`);
  if (summary === null) return { ...problem, label, warnings, fields };
  warnings.push(...limitConflicts(entry, summary).map(formatWarning));
  const { timeLimitMs: timeMs = summary.timeMs, memoryMiB = summary.memoryMiB } = entry;
  const name = entry.name === undefined || entry.name === entry.id ? summary.name : entry.name;
  return { ...problem, label, warnings, fields, summary: { ...summary, name, timeMs, memoryMiB } };
}

/** The contest's other settings are not imported, so warnings about them do not matter. */
function ignore(): void {}

/** Polygon's contest.xml, the tasks in CMS's contest.yaml, or a list in our own format. */
async function listIn(folder: string): Promise<Stated | undefined> {
  const xmlFile = (await readdir(folder)).find((name) => /^contest\.xml$/i.test(name)) ?? "contest.xml";
  const xml = await settingsText(folder, xmlFile);
  const listed = xml === "" ? [] : children(parseXml(xml, xmlFile, { fail: badValue }), "problems", "problem");
  if (listed.length > 0) {
    const labels = listed.map(({ attributes: { url = "", index = "" }, line }) => {
      if (!/^[A-Za-z0-9]{1,8}$/.test(index))
        badValue(`"${index}" cannot be a problem's letter`, { file: xmlFile, line });
      return [url.slice(url.lastIndexOf("/") + 1), index.toUpperCase()] as const;
    });
    return { file: xmlFile, labels: new Map(labels) };
  }
  const { text, file } = (await readContestFile(folder, "contest", ignore)) ?? { text: "{}", file: "contest.yaml" };
  const tasks = parseYaml(text, file, badValue).get("tasks", "problemi");
  if (tasks !== undefined)
    return inOrder(
      file,
      tasks.list().map((task) => task.string()),
    );
  const entries = await readEntries(folder, readProblemset(text, file, badValue), ignore);
  if (entries?.[0] === undefined) return undefined;
  const labels = new Map(entries.map(({ id, label }, index) => [id, label ?? labelAt(index)]));
  if (labels.size < entries.length) badValue("a problem is listed twice", entries[0].position);
  return { file: entries[0].position.file, labels, entries };
}
