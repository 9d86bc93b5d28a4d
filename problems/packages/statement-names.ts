/**
 * Decides which documents of a folder are statements. Only a name that says so counts, because any other document may
 * be the solution.
 */
import { basename } from "node:path";
import type { StatementType } from "../../protocol/model/statement-files.ts";
import { isUsualLanguage, languageCode } from "./language-names.ts";
import { listed } from "./leftovers.ts";
import type { PackageTree, TreeEntry } from "./tree.ts";

const WORD =
  "(?:problem[-_ ]?)?statements?|problema?|task|descriptions?|index|testo|enunciado|[eé]nonc[eé]|enun[tț]|aufgabe|opgave|zadanie|условие|题面|題面";
const STATEMENT_WORD = new RegExp(`^(?:${WORD})(?:[-_. ]|$)`);
const FOLDER = new RegExp(`^(?:${WORD}|docs?)$`, "i");
/** These say less than "statement", so they count only for a sole document. */
const TASK_WORD = /^(?:instructions?|questions?|exercises?|assignment|prompt|challenge|spec(?:ification)?)\.\w+$/i;
const NOT_ABOUT_TASK = /^(?:licen[cs]e|changelog|header)\b/i;
const DOCUMENT = /\.(?:md|markdown|tex|html?|pdf|docx?|odt|rtf|typ)$/i;
/** In order of preference among the formats of one document. */
const TYPES: readonly StatementType[] = ["md", "tex", "html", "txt", "pdf"];
const LANGUAGE_NAMES = new Intl.DisplayNames("en", { type: "language", fallback: "none" });
/** The names under which an editorial is published after the contest. */
export const EDITORIAL_NAME = /(?:^|\/)(?:solutions?|editorial|analysis|tutorial)(?:\.[\w-]+)?\.(?:tex|md|html|pdf)$/i;

/** In a name or a heading. */
export const SOLUTION_WORD =
  /(?<!\p{L})(?:sol(?:ution|uzion[ei]|uci[oó]n|u[cç][aã]o)?s?|editorial|analysis|tutorial|approach|l[oö]e?sung|решение|разбор)(?!\p{L})|题解|題解|解説/iu;

export interface NamedStatement {
  readonly path: string;
  readonly language: string;
  readonly type: StatementType;
}

interface Candidate extends NamedStatement {
  readonly region: string | undefined;
  /** False for a document that is only named after the problem, such as `sum.pdf`. */
  readonly isCalledStatement: boolean;
}

export interface NamedStatements {
  /** At most one text and one PDF for each language. */
  readonly statements: readonly NamedStatement[];
  /** For each choice that was not made, the documents to choose from and how to do it. */
  readonly doubts: readonly string[];
  /** The only document, if its name says neither that it is the statement nor that it is not. */
  readonly unnamed?: NamedStatement;
}

/** `names` are the problem's own, besides its folder's. `primary` is the language of a file whose name states none. */
export function statementsIn(tree: PackageTree, names: readonly string[] = [], primary = "en"): NamedStatements {
  const files = statementFoldersIn(tree)
    .flatMap((folder) => tree.list(folder))
    .filter(({ type }) => type === "file");
  const own = [basename(tree.directory), ...names].map(folded);
  const all = files.flatMap((file) => candidateOf(file, own) ?? []);
  // Beside `statement.docx` or `statement.md`, `sum.pdf` is something else.
  const hasStatement = files.some(
    ({ name }) =>
      DOCUMENT.test(name) &&
      folded(name)
        .replace(/\.\w+$/, "")
        .replace(STATEMENT_WORD, "") === "",
  );
  const called = all.filter(({ isCalledStatement }) => isCalledStatement);
  const candidates = hasStatement || called.length > 0 ? called : all;
  const regions = new Map(candidates.toReversed().map(({ language, region }) => [language, region]));
  const tagOf = ({ language, region }: Candidate): string =>
    region === undefined || regions.get(language) === region ? language || primary : `${language}-${region}`;
  const statements: NamedStatement[] = [];
  const doubts: string[] = [];
  for (const rivals of Map.groupBy(candidates, (each) => `${tagOf(each)} ${each.type === "pdf"}`).values()) {
    const chosen = onlyDocument(rivals, tree);
    if (chosen !== undefined) statements.push({ path: chosen.path, language: tagOf(chosen), type: chosen.type });
    else doubts.push(howToChoose(rivals));
  }
  const documents = files.filter(({ name }) => DOCUMENT.test(name));
  if (candidates.length > 0 || documents.length === 0) return { statements, doubts };
  const [sole, other] = documents.filter(({ name }) => !EDITORIAL_NAME.test(name) && !NOT_ABOUT_TASK.test(name));
  const type = sole && other === undefined ? typeOf(sole.name) : undefined;
  if (sole === undefined || type === undefined) return { statements, doubts: [howToChoose(documents)] };
  const unnamed = { path: sole.path, language: primary, type };
  if (TASK_WORD.test(sole.name)) return { statements: [unnamed], doubts };
  return { statements, doubts: [howToChoose(documents)], ...(!SOLUTION_WORD.test(sole.name) && { unnamed }) };
}

/** The top folder comes first. */
export function statementFoldersIn(tree: PackageTree): string[] {
  const folders = tree.list("").filter(({ type, name }) => type === "directory" && FOLDER.test(name));
  return ["", ...folders.map(({ path }) => path)];
}

export function howToChoose(documents: readonly { readonly path: string }[]): string {
  const paths = listed(documents.map(({ path }) => path));
  const doubt =
    documents.length === 1
      ? `${paths} is not known to be the statement, so it is not handed out`
      : `it is not clear which of ${paths} is the statement, so none is handed out`;
  return `${doubt}; copy the statement into the package as statement/problem.en.pdf, .md or .tex, or make it the only file called "statement" in the problem's source and import again, which also brings its title, samples and figures`;
}

/** Returns undefined unless the files are copies or formats of one document. */
function onlyDocument(rivals: readonly Candidate[], tree: PackageTree): Candidate | undefined {
  // CMS needs a `statement.pdf`, which repeats one of the files that state their language.
  const stated = rivals.filter(({ language }) => language !== "");
  const [best, ...others] = (stated.length > 0 ? stated : rivals).toSorted(
    (a, b) => TYPES.indexOf(a.type) - TYPES.indexOf(b.type),
  );
  if (best === undefined) return undefined;
  const isSame = ({ path, type }: Candidate): boolean => {
    if (type !== best.type) return stemOf(path) === stemOf(best.path);
    // CMS also reads `testo/`, which tasks link to `statement/` or copy from it.
    const isItalian = [path, best.path].some((each) => /(?:^|\/)testo[./]/.test(each));
    return isItalian && tree.sizeOf(path) === tree.sizeOf(best.path);
  };
  return others.every(isSame) ? best : undefined;
}

/** Reads `statement.en.md`, `italian.tex`, `statement/fa_IR.pdf`, `sum.pdf` and `sum-statement.pdf`. */
function candidateOf({ name, path }: TreeEntry, own: readonly string[]): Candidate | undefined {
  const stem = stemOf(folded(name));
  const type = typeOf(name);
  if (type === undefined) return undefined;
  const afterName = withoutName(stem, own);
  const hasWord = STATEMENT_WORD.test(stem) || STATEMENT_WORD.test(afterName);
  const rest = withoutName(afterName.replace(STATEMENT_WORD, ""), own);
  // Tests end in .txt too.
  if (type === "txt" && !hasWord) return undefined;
  const isCalledStatement = hasWord || afterName === stem;
  if (rest === "") return { path, type, language: "", region: undefined, isCalledStatement };
  const [, word = "", region] = /^([a-z]+)(?:[_-]([a-z]{2}))?$/.exec(rest) ?? [];
  // Two letters are a language only where a statement is expected, because `pa.pdf` may be problem A.
  const mayBeCode = word.length === 2 && (rest !== stem || path !== name);
  // `sum_an.pdf` is more likely the answer than a translation into Aragonese.
  const isCode = mayBeCode && (isCalledStatement ? LANGUAGE_NAMES.of(word) !== undefined : isUsualLanguage(word));
  const language = isCode ? word : languageCode(word);
  return language === undefined
    ? undefined
    : { path, type, language, region: region?.toUpperCase(), isCalledStatement };
}

function typeOf(name: string): StatementType | undefined {
  const extension = folded(name)
    .slice(stemOf(folded(name)).length + 1)
    .replace(/^markdown$/, "md")
    .replace(/^htm$/, "html");
  return TYPES.find((each) => each === extension);
}

function withoutName(stem: string, names: readonly string[]): string {
  const name = names.find((each) => stem.startsWith(each) && /^[-_. ]?$/.test(stem.charAt(each.length)));
  return name === undefined ? stem : stem.slice(name.length + 1);
}

function stemOf(path: string): string {
  return path.replace(/\.\w+$/, "");
}

function folded(name: string): string {
  return name.normalize("NFC").toLowerCase();
}
