/** Statements and samples as files, in the layout that `oj test` of online-judge-tools reads. */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { stripVTControlCharacters } from "node:util";
import { ifMissing } from "../../system/files/index.ts";
import { keepOriginal } from "../../system/files/replaced/index.ts";
import { languageOfFile } from "../../protocol/model/index.ts";
import { statementFiles } from "../../protocol/model/statement-files.ts";
import type { ProblemPage } from "../../src/api/views/index.ts";
import { problemText } from "./print-statement.ts";

/** A file of a problem's package, with its content in base64. */
interface PackageFile {
  readonly path: string;
  readonly bytes: string;
}

/**
 * Writes `LABEL/test/sample-N.in` and `.out` below `directory`, and returns the number of samples. Other files there,
 * such as the contestant's solution and custom tests, are left alone.
 */
export async function writeSamples(directory: string, label: string, files: readonly PackageFile[]): Promise<number> {
  const content = new Map(files.map((file) => [file.path, file.bytes]));
  const first = (stem: string, endings: readonly string[]): string | undefined =>
    endings.map((ending) => content.get(stem + ending)).find((bytes) => bytes !== undefined);
  // The judged files come first, because those that the statement shows may be abridged.
  const samples = [
    ...new Set(files.flatMap((file) => /^(data\/sample\/.+)\.in(?:\.statement)?$/.exec(file.path)?.[1] ?? [])),
  ]
    .sort((a, b) => a.localeCompare(b, "en", { numeric: true }))
    .map((stem) => ({
      in: first(stem, [".in", ".in.statement"]),
      out: first(stem, [".ans", ".out", ".ans.statement"]),
    }))
    .filter(({ out }) => out !== undefined);
  const folder = path.join(folderOf(directory, label), "test");
  await mkdir(folder, { recursive: true });
  for (const [index, sample] of samples.entries())
    for (const [extension, bytes = ""] of Object.entries(sample))
      await save(path.join(folder, `sample-${index + 1}.${extension}`), Buffer.from(bytes, "base64"));
  return samples.length;
}

async function save(file: string, bytes: Buffer): Promise<void> {
  const existing = await readFile(file).catch(ifMissing(undefined));
  if (existing?.equals(bytes) === false) await keepOriginal(file);
  await writeFile(file, bytes);
}

/** Where a statement, a figure or an attachment is saved, relative to the problem's folder. */
export function downloadedPath(file: string): string {
  const parts = file.split("/").filter((part) => part !== ".." && !part.includes("\\"));
  if (parts[0] === "attachments") return path.join(...parts);
  return path.join("statement", ...parts.slice(/^(?:problem_)?statement\//.test(file) ? 1 : 0));
}

/**
 * Writes the statement in every language, with its images, to `LABEL/statement/`, and `LABEL/attachments/`. People
 * write their solution into the starter code, so a program that differs is kept, and the jury's becomes `NAME.new`.
 * Returns the programs that were kept.
 */
export async function writeStatement(
  directory: string,
  label: string,
  files: readonly PackageFile[],
): Promise<readonly string[]> {
  const kept: string[] = [];
  const statements = new Set(statementFiles(files.map((file) => file.path)).map((file) => file.path));
  for (const file of files) {
    const isShown = /^(?:(?:problem_)?statement|attachments)\/|\.(?:png|jpe?g|gif|svg|webp|pdf)$/i.test(file.path);
    if (!isShown && !statements.has(file.path)) continue;
    const target = path.join(folderOf(directory, label), downloadedPath(file.path));
    await mkdir(path.dirname(target), { recursive: true });
    const existing = languageOfFile(target) && (await readFile(target, "base64").catch(ifMissing(undefined)));
    const differs = existing !== undefined && existing !== file.bytes;
    if (differs) kept.push(target);
    await save(differs ? `${target}.new` : target, Buffer.from(file.bytes, "base64"));
  }
  return kept;
}

const TEXT_COLUMNS = 80;

/** Few contestants have LaTeX, or the style files that a statement needs, so each gets a text file beside it. */
export async function writePlainStatements(
  folder: string,
  files: readonly PackageFile[],
  page: ProblemPage,
): Promise<void> {
  const paths = files.map((file) => file.path);
  for (const { path: source, language, type } of statementFiles(paths)) {
    const name = source.replace(/\.\w+$/, ".txt");
    if (type === "pdf" || paths.includes(name) || !page.statements.some((each) => each.language === language)) continue;
    const text = problemText(page, { columns: TEXT_COLUMNS, language, pathOf: downloadedPath, isBodyOnly: true });
    await save(path.join(folder, downloadedPath(name)), Buffer.from(`${stripVTControlCharacters(text)}\n`));
  }
}

/** The label comes from the organizer, so it must not be able to name another folder. */
export function folderOf(directory: string, label: string): string {
  return path.join(directory, label.replaceAll(/[^\p{L}\p{N}_-]/gu, "_"));
}
