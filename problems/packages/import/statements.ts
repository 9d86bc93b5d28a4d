/** Finds a problem's statements, in each of their languages. */
import { decodeText, plainText } from "../../../protocol/model/text.ts";
import { STATEMENT_BYTES_MAX } from "../bounds.ts";
import { languageCode } from "../polygon/index.ts";
import { IMAGE, type Move, strayStatement } from "../strays.ts";
import type { PackageTree } from "../tree.ts";
import type { Draft } from "./draft.ts";
import { withoutSamples } from "./samples.ts";
import { bytesOf } from "./write.ts";

const FOLDER = /^(?:(?:problem_)?statements?|testo|descriptions?|docs?)$/i;
/** `italian.tex`, `fa_IR.pdf`, `statement.en.md`, or `index.pdf` without a language. */
const NAME =
  /^(statement|problem|task|description|index|testo|enunciado)?[._-]?([a-z]*)(?:[_-]([a-z]{2}))?\.(md|tex|pdf|html)$/i;
const LANGUAGE_NAMES = new Intl.DisplayNames("en", { type: "language", fallback: "none" });

/**
 * Adds the statements with the images beside them. `primary` is the language of a file whose name states none. Call it
 * after adding the samples that are files. A heading on a statement's first line names the problem.
 */
export async function addStatements(draft: Draft, tree: PackageTree, primary = "en"): Promise<void> {
  const hadSamples = draft.samples.length + draft.examples.length > 0;
  for (const { from, to } of statementsIn(tree, primary)) {
    const content = { tree, path: from };
    draft.files.set(to, content);
    if (to.endsWith(".pdf")) continue;
    const folder = from.split("/").slice(0, -1).join("/");
    const bytes = await bytesOf(content);
    const isFigure = (path: string): boolean => IMAGE.test(path) || (folder !== "" && isIncluded(path));
    // The tasks of a repository link to shared logos, which cannot be imported and which no statement needs.
    const unused = new Set<string>();
    for (const { name, path } of tree.below(folder).filter((entry) => isFigure(entry.path)))
      if (!bytes.includes(name.replace(/\.\w+$/, ""))) await tree.fileToImport(path).catch(() => unused.add(path));
    draft.addFolder(tree, folder, "statement", (path) => isFigure(path) && !unused.has(path));
    const decoded = bytes.length > STATEMENT_BYTES_MAX ? undefined : decodeText(bytes);
    // `contest check` explains a statement that cannot be read.
    if (decoded?.type !== "text") continue;
    const text = plainText(decoded.text);
    draft.name ??= /^\s*# (.{1,200})|\\problemname\{([^{}]{1,200})\}/
      .exec(text.slice(0, 1_000))
      ?.slice(1)
      .join("")
      .trim();
    if (!to.endsWith(".md") || hadSamples) continue;
    draft.read.push(content);
    draft.files.set(to, withoutSamples(draft, text));
  }
}

/** Figures and fragments that a LaTeX statement may include. */
function isIncluded(path: string): boolean {
  const name = path.slice(path.lastIndexOf("/") + 1);
  const [, kind, word = ""] = NAME.exec(name) ?? [];
  const isStatement = kind !== undefined || languageOf(word, true) !== undefined;
  return /\.(?:tex|pdf)$/i.test(name) && !isStatement && !/solu[tz]ion|editorial|analysis|tutorial/i.test(path);
}

function statementsIn(tree: PackageTree, primary: string): readonly Move[] {
  const folders = tree.list("").filter(({ type, name }) => type === "directory" && FOLDER.test(name));
  const candidates = ["", ...folders.map(({ path }) => path)].flatMap((folder) =>
    tree.list(folder).flatMap(({ name, path }) => {
      const [matched, kind, word = "", region, extension = ""] = NAME.exec(name) ?? [];
      const language = word === "" && kind !== undefined ? "" : languageOf(word, folder !== "" || kind !== undefined);
      if (matched === undefined || language === undefined) return [];
      return [{ from: path, language, region: region?.toUpperCase(), extension: extension.toLowerCase() }];
    }),
  );
  // A file that states its language comes before one that may be a copy of it.
  const rank = ({ language, extension }: (typeof candidates)[number]): number =>
    (language === "" ? 10 : 0) + ["md", "tex", "html", "pdf"].indexOf(extension);
  const moves = new Map<string, Move>();
  for (const { from, language, region, extension } of candidates.toSorted((a, b) => rank(a) - rank(b))) {
    // A language can have one text and one PDF.
    const slotOf = (tag: string): string => `${tag} ${extension === "pdf"}`;
    const tags = [language || primary, ...(region === undefined ? [] : [`${language}-${region}`])];
    const tag = tags.find((each) => !moves.has(slotOf(each)));
    if (tag !== undefined) moves.set(slotOf(tag), { from, to: `statement/problem.${tag}.${extension}` });
  }
  if (moves.size > 0) return [...moves.values()];
  const readme = tree.list("").find(({ name }) => /^readme\.md$/i.test(name));
  const found = strayStatement(tree, "statement") ?? (readme && { from: readme.path, to: "statement/problem.en.md" });
  return found === undefined ? [] : [{ from: found.from, to: found.to.replace(".en.", `.${primary}.`) }];
}

/** Two letters are a language only where a statement is expected, because `pa.pdf` may be problem A. */
function languageOf(word: string, acceptsCode: boolean): string | undefined {
  const isCode = acceptsCode && word.length === 2 && LANGUAGE_NAMES.of(word) !== undefined;
  return isCode ? word.toLowerCase() : languageCode(word);
}
