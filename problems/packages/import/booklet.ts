/** Statements that a contest keeps together, outside its problems' folders. */
import { readdir, realpath } from "node:fs/promises";
import { basename, dirname, join, posix } from "node:path";
import { ifError } from "../../../system/errors/index.ts";
import { STATEMENT_BYTES_MAX } from "../bounds.ts";
import {
  addStatement,
  type Content,
  type DocumentTarget,
  type ImportedDocument,
  isSourceFile,
} from "../imported-statements.ts";
import { listed } from "../leftovers.ts";
import { sharedLatexIn } from "../preambles.ts";
import { howToChoose } from "../statement-names.ts";
import { type PackageTree, scanPackage } from "../tree.ts";

const FOLDER = /^(?:statements?|tex|latex|booklet)$/i;
/** No PDF with a page is this short. */
const PLACEHOLDER_BYTES_MAX = 100;
/** The parts that may follow `statement.tex`, with their headings. */
const SECTIONS = {
  input: "Input",
  output: "Output",
  interaction: "Interaction",
  spec: "Constraints",
  constraints: "Constraints",
  scoring: "Scoring",
  hint: "Hint",
  note: "Note",
};

/** Looks for `statements/NAME.pdf`, `tex/problems/NAME.tex` and `tex/NAME/statement.tex` beside the problem `home`. */
export async function addBookletStatement(target: DocumentTarget, home: string): Promise<void> {
  const [contest, name] = [dirname(home), basename(home)];
  const found = [];
  for (const entry of await readdir(contest, { withFileTypes: true })) {
    if (!entry.isDirectory() || !FOLDER.test(entry.name)) continue;
    // The import reports such a folder as unused.
    const tree = await scanPackage(join(contest, entry.name)).catch(ifError(["PackageError"]));
    if (tree === undefined) continue;
    // `tex/NAME.tex` could as well be a part of the editorial.
    const stems = [
      `${name}/statement`,
      `${name}/problem`,
      `problems/${name}`,
      ...(/^statement/i.test(entry.name) ? [name] : []),
    ];
    for (const stem of stems)
      for (const type of ["md", "tex", "pdf"] as const)
        if (tree.has(`${stem}.${type}`))
          found.push({ tree, path: `${stem}.${type}`, type, shown: `../${entry.name}/${stem}` });
  }
  if (new Set(found.map(({ shown }) => shown)).size > 1)
    return target.warn(howToChoose(found.map(({ shown, type }) => ({ path: `${shown}.${type}` }))));
  for (const { tree, path, type, shown } of found) {
    const document = { language: "en", type, sources: [{ tree, path }], origin: `${shown}.${type}` };
    const sections = path === `${name}/statement.tex` ? await withSections(target, tree, path) : {};
    // LaTeX looks for figures from the booklet's folder.
    await addStatement(target, {
      ...document,
      ...sections,
      sharedFolder: type === "tex" ? "" : path.replace(/[^/]*$/, ""),
    });
  }
}

/** CMS requires a PDF for each task, so a jury that hands out a booklet puts a few bytes there. */
export function isPlaceholder(content: Content | undefined): boolean {
  if (content === undefined || !isSourceFile(content)) return false;
  return content.path.endsWith(".pdf") && content.tree.sizeOf(content.path) <= PLACEHOLDER_BYTES_MAX;
}

/** Replaces a folder by its remaining files if statements were taken from it. `taken` has real paths. */
export async function notTaken(contest: string, name: string, taken: ReadonlySet<string>): Promise<string[]> {
  const path = join(await realpath(contest), name);
  if (taken.has(path)) return [];
  if (!name.endsWith("/") || ![...taken].some((each) => each.startsWith(path))) return [name];
  return (await scanPackage(path))
    .below("")
    .flatMap((file) => (taken.has(join(path, file.path)) ? [] : name + file.path));
}

/** A section counts only if the booklet includes it. */
async function withSections(
  target: DocumentTarget,
  tree: PackageTree,
  first: string,
): Promise<Pick<ImportedDocument, "sources" | "text">> {
  const { withoutComments } = await import("../../statements/index.ts");
  const booklet = withoutComments(
    (await sharedLatexIn(tree.directory)).map(({ text }) => ({ text, type: "tex" })),
  ).join("\n");
  const folder = posix.dirname(first);
  const paths = [first];
  let text = await tree.readText(first, STATEMENT_BYTES_MAX);
  for (const [section, heading] of Object.entries(SECTIONS)) {
    const path = `${folder}/${section}.tex`;
    if (!tree.has(path) || !new RegExp(`[{/]${section}(?:\\.tex)?\\}`).test(booklet)) continue;
    paths.push(path);
    text += `\n\n\\section*{${heading}}\n${await tree.readText(path, STATEMENT_BYTES_MAX)}`;
  }
  const others = tree
    .list(folder)
    .map(({ path }) => path)
    .filter((path) => path.endsWith(".tex") && !paths.includes(path));
  if (paths.length > 1)
    target.warn(`the statement was put together from ${paths.join(", ")}; compare it with the booklet`);
  if (others.length > 0) target.warn(`these files beside the statement were not added to it: ${listed(others)}`);
  return { sources: paths.map((path) => ({ tree, path })), text };
}
