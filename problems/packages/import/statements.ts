/** The statements and editorials of a problem whose settings do not say where they are. */
import { cp, realpath, rm, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { statementFiles } from "../../../protocol/model/statement-files.ts";
import { decodeText, plainText } from "../../../protocol/model/text.ts";
import { ifError } from "../../../system/errors/index.ts";
import { STATEMENT_BYTES_MAX } from "../bounds.ts";
import { checkStatements } from "../check/rules/statements.ts";
import { formatWarning } from "../errors.ts";
import { addEditorial, addStatement } from "../imported-statements.ts";
import type { ProblemPackage } from "../model.ts";
import { withContestMacros } from "../preambles.ts";
import { EDITORIAL_NAME, statementsIn } from "../statement-names.ts";
import { type PackageTree, scanPackage } from "../tree.ts";
import type { Draft } from "./draft.ts";
import { withoutSamples } from "./samples.ts";

const TITLE = /^\s*# (.{1,200})|\\problemname\{([^{}]{1,200})\}/;

/**
 * `primary` is the language of a file whose name states none. Call it after adding the samples that are files. A
 * heading on a statement's first line names the problem.
 */
export async function addStatements(draft: Draft, tree: PackageTree, primary = "en"): Promise<void> {
  const hadSamples = draft.samples.length + draft.examples.length > 0;
  const { statements, doubts } = statementsIn(tree, [draft.id, draft.name ?? draft.id], primary);
  for (const doubt of doubts) draft.warn(doubt);
  for (const { path, language, type } of statements) {
    const written = type === "pdf" ? undefined : await textOf(tree, path);
    draft.name ??= TITLE.exec(written?.slice(0, 1_000) ?? "")
      ?.slice(1)
      .join("")
      .trim();
    const text = type === "md" && !hadSamples ? written && withoutSamples(draft, written) : undefined;
    await addStatement(draft, { language, type, sources: [{ tree, path }], text });
  }
  for (const type of ["md", "tex", "html", "pdf"] as const) {
    const [only, other] = tree.below("").filter(({ path }) => EDITORIAL_NAME.test(path) && path.endsWith(`.${type}`));
    if (only !== undefined && other === undefined && (await isOwnFile(tree, only.path)))
      await addEditorial(draft, { language: primary, type, sources: [{ tree, path: only.path }] });
  }
}

async function isOwnFile(tree: PackageTree, path: string): Promise<boolean> {
  return (await tree.fileToImport(path).catch(ifError(["DIKAST_PACKAGE_LINK_ESCAPES"], undefined))) !== undefined;
}

/** `contest check` explains a statement that cannot be read. */
async function textOf(tree: PackageTree, path: string): Promise<string | undefined> {
  if (tree.sizeOf(path) > STATEMENT_BYTES_MAX) return undefined;
  const decoded = decodeText(await tree.read(path, STATEMENT_BYTES_MAX));
  return decoded.type === "text" ? plainText(decoded.text) : undefined;
}

/**
 * A package leaves its contest's preamble behind, so its statements take their macros with them. Returns the package's
 * folder, which is a copy if anything has changed.
 */
export async function withOwnMacros(
  directory: string,
  home: string,
  newFolder: () => Promise<string>,
): Promise<string> {
  // Reading the package reports this error later.
  const tree = await scanPackage(directory).catch(ifError(["PackageError"], undefined));
  if (tree === undefined) return directory;
  let copy: string | undefined;
  for (const { path, type } of statementFiles(tree.below("").map((entry) => entry.path))) {
    if (tree.sizeOf(path) > STATEMENT_BYTES_MAX) continue;
    const bytes = await tree.read(path, STATEMENT_BYTES_MAX);
    const complete = await withContestMacros(bytes, type, home);
    // Writing through a link could change the source.
    if (complete === bytes || (await realpath(join(tree.directory, path))) !== join(tree.directory, path)) continue;
    if (copy === undefined) {
      copy = join(await newFolder(), basename(directory));
      await cp(tree.directory, copy, { recursive: true, verbatimSymlinks: true });
    }
    await rm(join(copy, path));
    await writeFile(join(copy, path), complete);
  }
  return copy ?? directory;
}

/** The places where the page may show a statement differently than its author meant. */
export async function doubtsAbout(read: ProblemPackage): Promise<string[]> {
  const doubts: string[] = [];
  await checkStatements(
    { package: read, tree: await scanPackage(read.directory) },
    (_severity, rule, position, message) => {
      if (["statement-incomplete", "image-missing", "solution-handed-out"].includes(rule))
        doubts.push(formatWarning({ ...position, message }));
    },
  );
  return doubts;
}
