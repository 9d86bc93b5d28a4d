/** Makes a problem's folder: the statement, the samples and the contestant's template. */
import { existsSync } from "node:fs";
import { mkdir, readFile } from "node:fs/promises";
import path from "node:path";
import { type Language, languageOfFile } from "../../protocol/model/index.ts";
import { SOURCE_BYTES_MAX } from "../../protocol/model/limits.ts";
import { starterLanguageOf } from "../../protocol/model/starter-code.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import type { ProblemPage, ProblemView } from "../../src/api/views/index.ts";
import { writeAtomic } from "../../system/files/index.ts";
import { DISK } from "../solution/files.ts";
import { partsOf } from "../solution/imports.ts";
import { checked } from "./api.ts";
import { choiceIn } from "./folder-programs.ts";
import { settingsOf, type SharedOptions } from "./options.ts";
import { usageError } from "./output.ts";
import { fingerprintOf, markerIn, markProblemFolder, TEST_FOLDER } from "./problem-folder.ts";
import type { SerializedStatement } from "./print-statement.ts";
import { folderOf, writePlainStatements, writeSamples, writeStatement } from "./sample-files.ts";

export interface Template {
  readonly language: Language;
  /** The solution's name in each folder. */
  readonly name: string;
  readonly content: Uint8Array;
  /** What it imports, by the path from the solution. */
  readonly companions?: readonly { readonly name: string; readonly content: Uint8Array }[];
}

export const TEMPLATE_OPTION = [
  "--template <file>",
  "the program that each solution starts from (default: the setting template)",
] as const;

/** Undefined if the user has none. @throws CommandError if it is missing or not a program */
export async function templateOf(
  options: SharedOptions & { readonly template?: string },
): Promise<Template | undefined> {
  const { dataDir } = options;
  const file = options.template ?? (await settingsOf(dataDir === undefined ? {} : { dataDir })).template;
  if (file === "") return undefined;
  const language = languageOfFile(file) ?? "text";
  if (language === "text") throw usageError(`the template "${file}" needs a language's file extension`);
  const name = `${language === "java" ? "Main" : "main"}${path.extname(file)}`;
  const [main, ...imported] = await partsOf([file], DISK, SOURCE_BYTES_MAX);
  const companions = imported
    .filter(({ fault }) => fault === undefined)
    .map((part) => ({
      name: path.relative(path.dirname(file), part.file),
      content: part.content,
    }));
  return { language, name, content: main?.content ?? new Uint8Array(), companions };
}

export interface DownloadTarget {
  readonly directory: string;
  readonly dataDir: string;
  readonly contest: string;
  readonly template: Template | undefined;
}

export interface Downloaded {
  /** Null for an interactive problem, whose input and answer files are meant for the interactor. */
  readonly samples: number | null;
  /** The solution that was created from the template. */
  readonly solution: string | undefined;
  readonly hasStarters: boolean;
  readonly notes: readonly string[];
}

/** Call it inside `keepingReplaced`. It never overwrites a solution. */
export async function downloadProblem(
  api: ApiClient,
  { id, label }: Pick<ProblemView, "id" | "label">,
  { directory, dataDir, contest, template }: DownloadTarget,
): Promise<Downloaded> {
  const { statement } = checked(await api.request({ type: "statement", problem: id }));
  const { files, name: title } = statement;
  const { page } = await api.call("problem-page", { problem: id });
  const folder = folderOf(directory, label);
  const notes = (await writeStatement(directory, label, files)).map(
    (file) => `kept your ${file}; the contest's version is beside it, with the extension .new`,
  );
  await writePlainStatements(folder, files, page);
  const samples = page.interactive ? null : await writeSamples(directory, label, files);
  const before = markerIn(folder);
  const downloaded = { ...before?.downloaded };
  for (let number = 1; number <= (samples ?? 0); number++)
    for (const name of [`${TEST_FOLDER}/sample-${number}.in`, `${TEST_FOLDER}/sample-${number}.out`])
      downloaded[name] = fingerprintOf(await readFile(path.join(folder, name)));
  await markProblemFolder(folder, {
    ...(before?.contest === contest && before),
    dataDir,
    contest,
    problem: id,
    title,
    edition: editionOf(statement),
    downloaded,
  });
  const { solution, note } = await addTemplate(folder, page, template);
  if (note !== undefined) notes.push(note);
  const hasStarters = files.some((file) => starterLanguageOf(file.path) !== undefined);
  return { samples, solution, hasStarters, notes };
}

/** Changes with what a contestant reads, but not with the hidden tests or their settings. */
export function editionOf({ limits, files }: SerializedStatement): string {
  const read = files.filter((file) => !file.path.endsWith(".yaml")).map((file) => `${file.path} ${file.bytes}`);
  return fingerprintOf(Buffer.from([limits.timeMs, limits.memoryMiB, ...read.sort()].join("\n")));
}

/** Creates the solution in a problem's folder that has none. The note says why that was not possible. */
export async function addTemplate(
  folder: string,
  page: ProblemPage,
  template: Template | undefined,
): Promise<{ readonly solution?: string; readonly note?: string }> {
  const marker = markerIn(folder);
  if (marker === undefined || template === undefined || page.answers !== undefined) return {};
  if ((await choiceIn(folder)).candidates.length > 0) return {};
  if (!page.languages.includes(template.language))
    return { note: `problem ${path.basename(folder)} does not allow the language of your template` };
  const { name } = template;
  const content = startOf(page, template);
  const needed = content === template.content ? (template.companions ?? []) : [];
  const missing = needed.filter((each) => each.name !== name && !existsSync(path.join(folder, each.name)));
  // The solution comes last, so that the next attempt completes a folder that a full disk left unfinished.
  const created = [...missing.filter((each) => !each.name.startsWith("..")), { name, content }];
  const prints = Object.fromEntries(created.map((each) => [each.name, fingerprintOf(each.content)]));
  // The marker comes first, so that a template is never taken for a solution.
  await markProblemFolder(folder, { ...marker, downloaded: { ...marker.downloaded, ...prints } });
  for (const each of created) {
    await mkdir(path.dirname(path.join(folder, each.name)), { recursive: true });
    await writeAtomic(path.join(folder, each.name), each.content, { isNew: true });
  }
  const outside = missing.find((each) => !created.includes(each));
  const note = outside && `your template imports ${outside.name}, which cannot be found from ${folder}`;
  return { solution: name, ...(note !== undefined && { note }) };
}

/** A problem that has starter code needs it, for example to declare the function that it asks for. */
function startOf({ starters }: ProblemPage, { language, content }: Template): Uint8Array {
  const starter = starters?.[language];
  return starter === undefined ? content : Buffer.from(starter);
}
