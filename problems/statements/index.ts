/**
 * What a contestant reads of a problem, as safe HTML: a pure function of the package's files.
 *
 * ```ts
 * const { statements, samples, attachments } = renderProblem({ id: "bakery", name: "Bakery", files });
 * ```
 *
 * LaTeX, Markdown and HTML are parsed into one tree (`html.ts`), and formulas become MathML. No markup is copied to the
 * output: links lead only to http(s), images come only from the package, and a budget bounds the work. Whatever cannot
 * be shown is named in the statement's `warnings`.
 */
import { plainProblemName, type StatementFile, statementFiles } from "../../protocol/model/statement-files.ts";
import { Budget, SOURCE_BYTES_MAX } from "./budget.ts";
import { FRONT_MATTER, withoutComments } from "./comments.ts";
import { readHtml, withoutTitle } from "./html-statement.ts";
import { element, type Html, plainText, toHtml } from "./html.ts";
import { type FileUse, Images } from "./images.ts";
import { Latex, type Surroundings } from "./latex/latex.ts";
import { definitionsFor } from "./latex/preamble.ts";
import { readMarkdown } from "./markdown/index.ts";
import { mentionedFiles } from "./mentions.ts";
import type { PackageFile, ProblemFiles, RenderedProblem, RenderedSample, RenderedStatement } from "./model.ts";
import { namesOf } from "./names.ts";
import { SamplePlaces } from "./sample-places.ts";
import { samplesOf } from "./samples.ts";
import { decodeStatementFile } from "./text.ts";
import { wordsOf } from "./words.ts";

export { creditOf, requiresCredit } from "./credit.ts";
export { wordsOf };
export { isLicenceFile } from "./legal-notice.ts";
export { decodeStatementFile, type FileUse, withoutComments };
export type { PackageFile, ProblemFiles, RenderedProblem, RenderedSample, RenderedStatement };

/** problemtools and BAPCtools build the statement for DOMjudge under this name, beside problem.yaml. */
export const BUILT_PDF = "problem.pdf";
const STATEMENTS_MAX = 50;
const TITLE_CHARACTERS_MAX = 300;

export function renderProblem(problem: ProblemFiles): RenderedProblem {
  const samples = samplesOf(problem.files);
  const names = namesOf(problem.files);
  const all = statementFiles(problem.files.map(({ path }) => path));
  const shown = shownStatements(all);
  const statements = shown.map((source) => {
    const rendered = statement(problem, source, samples, names);
    if (rendered.format === "pdf" || rendered.warnings.length === 0) return rendered;
    const own = all.find(({ type, language }) => type === "pdf" && language === source.language);
    const isMain = shown.length === 1 || source.language === "en";
    const pdf = own ?? problem.files.find(({ path }) => isMain && path === BUILT_PDF);
    return pdf === undefined ? rendered : { ...rendered, pdf: pdf.path };
  });
  // A PDF beside a text statement is offered for download.
  const pdfs = new Set(all.filter((each) => each.type === "pdf" && !shown.includes(each)).map(({ path }) => path));
  const attached = problem.files.filter(({ path }) => path.startsWith("attachments/"));
  const attachments = [...attached, ...problem.files.filter(({ path }) => pdfs.has(path))].map(({ path, bytes }) => ({
    file: path,
    name: path.replace(/^attachments\/|^.*\//, ""),
    bytes: bytes.length,
  }));
  return { statements, samples, attachments };
}

/** One statement for each language, English first. A text is preferred to a PDF. */
export function shownStatements(all: readonly StatementFile[]): StatementFile[] {
  const found = new Map<string, StatementFile>();
  for (const file of all) {
    const known = found.get(file.language);
    if (known === undefined || (known.type === "pdf" && file.type !== "pdf")) found.set(file.language, file);
  }
  return [...found.values()]
    .toSorted((a, b) => (b.language !== "en" && (a.language === "en" || a.language < b.language) ? -1 : 1))
    .slice(0, STATEMENTS_MAX);
}

/** The documents and the files that they use, by path. The sources among `files` must have no comments. */
export function filesUsedBy(
  documents: readonly StatementFile[],
  files: readonly PackageFile[],
  followsLinks = true,
): Map<string, FileUse> {
  const samples = samplesOf(files);
  const found = documents.map(({ path, folder, language, type }) => {
    const budget = new Budget();
    const images = new Images("", folder, files, budget);
    images.followsLinks = followsLinks;
    const own = images.file(path.slice(folder.length), type === "pdf" ? "file" : "source");
    if (own === undefined || type === "pdf") return images.used;
    const places = new SamplePlaces(samples, budget);
    parse(textOf(own), type, { name: "", images, samples: places, words: wordsOf(language), budget });
    for (const source of images.used.source)
      for (const name of mentionedFiles(textOf(source), type)) images.mention(name);
    return images.used;
  });
  // A file with several uses gets the last of these.
  const uses = new Map<string, FileUse>();
  for (const use of ["file", "source", "listing"] as const)
    for (const { path } of found.flatMap((used) => [...used[use]])) uses.set(path, use);
  return uses;
}

/** Puts the macros that a statement needs from its contest's preambles before its text. */
export function withMacros(text: string, type: "tex" | "md", preambles: readonly string[]): string {
  const definitions = definitionsFor(withoutComments([{ text, type }]).join(""), preambles);
  if (definitions.length === 0) return text;
  if (type === "tex") return [...definitions, text].join("\n");
  const settings = FRONT_MATTER.exec(text)?.[0] ?? "";
  return [settings, ...definitions, text.slice(settings.length)].join("\n\n").trimStart();
}

function textOf({ bytes }: PackageFile): string {
  return decodeStatementFile(bytes.subarray(0, SOURCE_BYTES_MAX));
}

function statement(
  problem: ProblemFiles,
  { path, folder, language, type }: StatementFile,
  samples: readonly RenderedSample[],
  names: ReadonlyMap<string, string>,
): RenderedStatement {
  const name = names.get(language) ?? problem.name;
  if (type === "pdf") return { language, title: name, format: "pdf", file: path };
  const budget = new Budget();
  const bytes = problem.files.find((file) => file.path === path)?.bytes ?? new Uint8Array();
  if (bytes.length > SOURCE_BYTES_MAX) budget.warn("only the first 1 MiB of the statement is shown");
  const { nodes, title } = parse(decodeStatementFile(bytes.subarray(0, SOURCE_BYTES_MAX)), type, {
    name,
    images: new Images(problem.id, folder, problem.files, budget),
    samples: new SamplePlaces(samples, budget),
    words: wordsOf(language),
    budget,
  });
  const html = toHtml(nodes, budget);
  return { language, title: names.get(language) ?? title ?? name, format: "html", html, warnings: budget.warnings };
}

function parse(
  text: string,
  type: StatementFile["type"],
  surroundings: Surroundings,
): { readonly nodes: readonly Html[]; readonly title?: string | undefined } {
  if (type === "txt") return { nodes: [element("pre", [text.trimEnd()], { class: "plain-text" })] };
  if (type === "html") return { nodes: readHtml(text, surroundings.name, surroundings) };
  if (type === "md") return { nodes: withoutTitle(readMarkdown(text, surroundings), surroundings.name) };
  const latex = new Latex(text, surroundings);
  const nodes = latex.document();
  const written = plainText(latex.title).slice(0, TITLE_CHARACTERS_MAX).toWellFormed();
  return { nodes, title: plainProblemName(text) ?? (written === "" ? undefined : written) };
}
