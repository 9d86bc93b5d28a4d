/**
 * Gives a problem its own pages of the contest's PDF booklet. The whole booklet is never handed out, because other
 * problems may open later or belong to another level.
 */
import { readdir, realpath, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { testsOf } from "../../../../protocol/model/problem.ts";
import { ifError } from "../../../../system/errors/index.ts";
import { listed } from "../../leftovers.ts";
import { readPackage } from "../../package.ts";
import { shownFiles } from "../../shown/index.ts";
import type { PackageTree } from "../../tree.ts";
import type { Draft } from "../draft.ts";
import { hasInteractor, missingInteractor } from "../plausibility.ts";
import { type Limits, printedLimitConflicts } from "../printed-limits.ts";
import { summaryOf } from "../summary.ts";
import { bytesOf } from "../write.ts";
import { PdfReader } from "./reader.ts";
import { sectionOf } from "./sections.ts";

export const CALLED_STATEMENTS = /^(?:statements?|problems|problem[-_ ]?set)\.pdf$/i;
/** The booklet of solutions may have one of these names too. */
const CALLED_BOOKLET = /^(?:main|booklet|contest)(?:\.[a-z]{2})?\.pdf$/i;
/** A booklet with photographs has about 10 MiB. */
const BOOKLET_MIB_MAX = 64;
/** The first lines are enough to recognize a sample. */
const SAMPLE_BYTES_MAX = 200;

/** What is known about a problem that needs its pages. */
interface Need {
  readonly title: string;
  readonly sample: string | undefined;
  readonly limits: Limits | undefined;
  readonly canInteract: boolean;
  /** The path of the PDF in the package. */
  readonly path: string;
  /** The doubtful statement that it accompanies. */
  readonly beside?: string;
}

export class Booklets {
  /** The real paths of those that pages were taken from. */
  readonly used = new Set<string>();
  /** A contest's problems are read one after another, so one booklet is open at a time. */
  #open: { readonly file: string; readonly reader: PdfReader } | undefined;

  /** For a converted problem that has no statement, or only `placeholders`. */
  async completeDraft(draft: Draft, home: string, placeholders: readonly string[]): Promise<void> {
    const file = await bookletBeside(home, (message) => draft.warn(message));
    if (file === undefined) return;
    const {
      timeMs = null,
      memoryMiB,
      samples: [first],
    } = draft;
    const [path = "statement/problem.en.pdf", ...others] = placeholders;
    const isAdded = await this.#addPages(draft, file, {
      title: draft.name ?? basename(home),
      sample: first && (await bytesOf(first.input)).toString("utf8", 0, SAMPLE_BYTES_MAX),
      limits: memoryMiB === undefined ? undefined : { timeMs, memoryMiB },
      canInteract:
        draft.communication !== undefined || draft.checker?.isInteractor === true || draft.graderLanguages.size > 0,
      path,
    });
    if (isAdded) for (const other of others) draft.files.delete(other);
  }

  /** For a package without a statement, or with a doubtful one. `additions` gets the PDF. */
  async completePackage(additions: Draft, home: string, tree: PackageTree, hasStatement: boolean): Promise<void> {
    const file = await bookletBeside(home, hasStatement ? undefined : (message) => additions.warn(message));
    if (file === undefined) return;
    const need = await needOf(tree).catch(ifError(["PackageError"]));
    if (need !== undefined) await this.#addPages(additions, file, need);
  }

  async close(): Promise<void> {
    await this.#open?.reader.close();
    this.#open = undefined;
  }

  async #addPages(draft: Draft, file: string, need: Need): Promise<boolean> {
    const name = basename(file);
    const refuse = (reason: string): boolean => {
      draft.warn(
        `nothing from the booklet ${name} is handed out, because ${reason}; save the problem's own pages in its package as ${need.path}`,
      );
      return false;
    };
    if ((await stat(file)).size > BOOKLET_MIB_MAX * 2 ** 20) return refuse(`it is larger than ${BOOKLET_MIB_MAX} MiB`);
    if (this.#open?.file !== file) await this.close();
    this.#open ??= { file, reader: new PdfReader(file) };
    const { reader } = this.#open;
    const booklet = await reader.read();
    if (booklet.type === "refused") return refuse(booklet.reason);
    const section = sectionOf(booklet.pages, { ...need, isCalledStatements: CALLED_STATEMENTS.test(name) });
    if (section.type === "refused") return refuse(section.reason);
    const cut = await reader.cut(section.pages);
    if (cut.type === "refused") return refuse(cut.reason);

    draft.files.set(need.path, cut.bytes);
    draft.statementSources.length = 0;
    if (need.beside !== undefined) draft.statementSources.push(need.beside);
    draft.statementSources.push(`../${name}`);
    this.used.add(file);
    const [first, last] = [Math.min(...section.pages) + 1, Math.max(...section.pages) + 1];
    const pages = first === last ? `page ${first}` : `pages ${first} to ${last}`;
    draft.warn(`contestants get ${pages} of the booklet ${name}; check ${need.path} before the contest`);
    if (need.limits !== undefined)
      for (const conflict of printedLimitConflicts(name, section.text, need.limits)) draft.warn(conflict);
    if (!need.canInteract) for (const doubt of missingInteractor(name, section.text)) draft.warn(doubt);
    return true;
  }
}

async function bookletBeside(home: string, warn?: (message: string) => void): Promise<string | undefined> {
  const contest = await realpath(dirname(home));
  const pdfs = (await readdir(contest, { withFileTypes: true }))
    .filter((entry) => entry.isFile() && /\.pdf$/i.test(entry.name))
    .map(({ name }) => name);
  if (pdfs.length === 0) return undefined;
  const called = pdfs.filter((each) => CALLED_STATEMENTS.test(each));
  const [name, rival] = called.length > 0 ? called : pdfs.filter((each) => CALLED_BOOKLET.test(each));
  if (name !== undefined && rival === undefined) return join(contest, name);
  warn?.(
    `no booklet is handed out, because it could contain solutions (found ${listed(pdfs)}); to take the statements from one, call it problems.pdf, move any others away and import again`,
  );
  return undefined;
}

async function needOf(tree: PackageTree): Promise<Need | undefined> {
  const read = await readPackage(tree.directory);
  const [statement, other] = read.statements;
  // With several statements, the booklet's language is unknown.
  if (other !== undefined) return undefined;
  const first = testsOf(read.problem.root).find(({ id }) => id.startsWith("sample/"));
  const sample = first && (await tree.readHead(first.inputFile, SAMPLE_BYTES_MAX));
  const known = {
    title: read.problem.name,
    sample,
    canInteract: hasInteractor(read.problem),
    limits: summaryOf(read, undefined),
  };
  if (statement === undefined) {
    const folder = tree.hasDirectory("problem_statement") ? "problem_statement" : "statement";
    return { ...known, path: `${folder}/problem.en.pdf` };
  }
  const { renderProblem } = await import("../../../statements/index.ts");
  const files = await shownFiles(read.directory, read.problem);
  const [shown] = renderProblem({ id: read.problem.id, name: read.problem.name, files }).statements;
  if (shown?.format !== "html" || shown.pdf !== undefined) return undefined;
  if (shown.warnings.length === 0) return undefined;
  return { ...known, path: statement.file.replace(/\w+$/, "pdf"), beside: statement.file };
}
