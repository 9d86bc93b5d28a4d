/** Puts statements and editorials into a package, with their figures and macros. Every importer uses this. */
import { posix } from "node:path";
import type { StatementType } from "../../protocol/model/statement-files.ts";
import { ifError } from "../../system/errors/index.ts";
import { STATEMENT_BYTES_MAX } from "./bounds.ts";
import { withContestMacros } from "./preambles.ts";
import { IMAGE } from "./strays.ts";
import type { PackageTree } from "./tree.ts";

export interface SourceFile {
  readonly tree: PackageTree;
  readonly path: string;
}

/** A file to copy, or the data itself. */
export type Content = SourceFile | string | Uint8Array;

export interface DocumentTarget {
  /** By their path in the package. */
  readonly files: Map<string, Content>;
  /** Files of the source that were read but are not copied. */
  readonly read: Content[];
  /** The files of the source that have become statements. */
  readonly statementSources: string[];
  /** The problem's folder in the source, beside which its contest's preamble is. The default is the files' own. */
  readonly home?: string | undefined;
  warn(message: string): void;
}

export interface ImportedDocument {
  readonly language: string;
  readonly type: StatementType;
  /** The files that it is made from. Its figures are beside the first. */
  readonly sources: readonly SourceFile[];
  /** Where its figures are instead, among those of other problems. It is empty or ends with a slash. */
  readonly sharedFolder?: string;
  /** For the summary, if the sources are outside the problem's folder. */
  readonly origin?: string;
  /** Present if the importer has put the text together or changed it. */
  readonly text?: string | undefined;
}

export async function addStatement(target: DocumentTarget, document: ImportedDocument): Promise<void> {
  const [first, second] = document.sources;
  if (document.origin !== undefined) target.statementSources.push(document.origin);
  else if (first !== undefined)
    target.statementSources.push(second === undefined ? first.path : `${posix.dirname(first.path)}/`);
  await addDocument(target, document, "statement/problem");
}

/** It stays with the jury until they publish the solutions. */
export async function addEditorial(target: DocumentTarget, document: ImportedDocument): Promise<void> {
  await addDocument(target, document, "solution/solution");
}

/** For a statement that is a field of the source's settings, and so has no files beside it. */
export function addStatementText(target: DocumentTarget, language: string, type: StatementType, text: string): void {
  target.files.set(`statement/problem.${language}.${type}`, text);
}

async function addDocument(target: DocumentTarget, document: ImportedDocument, stem: string): Promise<void> {
  const { language, type, sources, text } = document;
  const [first] = sources;
  const to = `${stem}.${language}.${type}`;
  target.files.set(to, text ?? first ?? "");
  target.read.push(...sources);
  for (const { tree, path } of sources) await tree.fileToImport(path);
  if (first === undefined || type === "pdf") return;
  await addFigures(target, document, first, posix.dirname(stem));
  if (first.tree.sizeOf(first.path) > STATEMENT_BYTES_MAX) return;
  const bytes = text === undefined ? await first.tree.read(first.path, STATEMENT_BYTES_MAX) : Buffer.from(text);
  target.files.set(to, await withContestMacros(bytes, type, target.home ?? first.tree.directory));
}

/** A file that the document only links to is not taken, because in a repository that may be the solution. */
async function addFigures(
  target: DocumentTarget,
  { sources, language, type, sharedFolder }: ImportedDocument,
  { tree, path: own }: SourceFile,
  to: string,
): Promise<void> {
  const folder = sharedFolder ?? own.slice(0, own.lastIndexOf("/") + 1);
  const beside = tree.below(folder.slice(0, -1));
  const { documentFiles } = await import("./audiences/documents.ts");
  const documents = sources.map(({ path }) => ({ path, folder, language, type }));
  const shown = new Set((await documentFiles(tree, documents, beside, undefined, false)).map(({ path }) => path));
  for (const { path, sizeBytes } of beside) {
    if (sources.some((source) => source.path === path)) continue;
    if (!shown.has(path)) {
      // Other images are kept for the jury, who may need them to fix the statement.
      if (to !== "statement" || sharedFolder !== undefined || !IMAGE.test(path)) continue;
      // The tasks of a repository link to shared logos, which cannot be imported.
      if ((await tree.fileToImport(path).catch(ifError(["DIKAST_PACKAGE_LINK_ESCAPES"], undefined))) === undefined)
        continue;
    }
    const name = `${to}/${path.slice(folder.length)}`;
    const earlier = target.files.get(name);
    target.read.push({ tree, path });
    if (earlier === undefined) target.files.set(name, { tree, path });
    else if (isSourceFile(earlier) && earlier.tree.sizeOf(earlier.path) !== sizeBytes)
      target.warn(`${earlier.path} is shown in place of ${path}, which has the same name; rename one of them`);
  }
}

export function isSourceFile(content: Content): content is SourceFile {
  return typeof content !== "string" && !(content instanceof Uint8Array);
}
