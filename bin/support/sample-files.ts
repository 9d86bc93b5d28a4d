/** Statements and samples as files, in the layout that `oj test` of online-judge-tools reads. */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { ifMissing } from "../../system/files/index.ts";
import { keepOriginal } from "../../system/files/replaced/index.ts";
import { languageOfFile } from "../../protocol/model/index.ts";
import { statementFiles } from "../../protocol/model/statement-files.ts";
import { plainStatement } from "./statement-text.ts";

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

const asText = (source: string): string => source.replace(/\.tex$/, ".txt");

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
    const [first = "", ...rest] = file.path.split("/").filter((part) => part !== ".." && !part.includes("\\"));
    const isStatement = statements.has(file.path) || /^(?:problem_)?statement$/.test(first);
    if (!isStatement && first !== "attachments") continue;
    const name = rest.length === 0 ? [first] : rest;
    const target = path.join(folderOf(directory, label), isStatement ? "statement" : first, ...name);
    await mkdir(path.dirname(target), { recursive: true });
    const existing = languageOfFile(target) && (await readFile(target, "base64").catch(ifMissing(undefined)));
    const differs = existing !== undefined && existing !== file.bytes;
    if (differs) kept.push(target);
    const bytes = Buffer.from(file.bytes, "base64");
    await save(differs ? `${target}.new` : target, bytes);
    // Few contestants have LaTeX, or the style files that a statement needs.
    if (statements.has(file.path) && !files.some((other) => other.path === asText(file.path)))
      await save(asText(target), Buffer.from(`${plainStatement(bytes.toString(), "tex")}\n`));
  }
  return kept;
}

/** The label comes from the organizer, so it must not be able to name another folder. */
export function folderOf(directory: string, label: string): string {
  return path.join(directory, label.replaceAll(/[^\p{L}\p{N}_-]/gu, "_"));
}
