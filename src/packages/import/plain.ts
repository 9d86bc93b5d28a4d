/** A folder of tests, with an optional statement and solutions. */
import { toUtf8 } from "../../model/text.ts";
import { IMAGE, straySolutions, strayStatement } from "../strays.ts";
import type { PackageTree } from "../tree.ts";
import { Draft, type DraftTest } from "./draft.ts";
import { isSampleName, type Pair, pairFiles } from "../../model/test-file-names.ts";
import { bytesOf } from "./write.ts";

const LISTED_MAX = 5;

export async function readPlain(tree: PackageTree, id: string): Promise<Draft> {
  const draft = new Draft(id);
  // Beginners' answers differ in letter case, which the package format ignores by default.
  draft.comparison = [];
  const pairs = pairsIn(tree, "", draft);
  const secret = pairs.filter(({ name }) => !isSampleName(name));
  draft.samples.push(...pairs.filter(({ name }) => isSampleName(name)).map((pair) => testOf(tree, pair)));
  draft.tests = (secret.length > 0 ? secret : pairs).map((pair) => testOf(tree, pair));
  if (draft.samples.length === 0)
    draft.warn('no test is shown to contestants; to show one, put "sample" in its name or move it to data/sample/');
  await addStatement(draft, tree);
  const solutions = ["", "sol", "solution", "solutions"].flatMap((folder) => straySolutions(tree, folder));
  for (const { from, to } of solutions) draft.files.set(to, { tree, path: from });
  const used = new Set([
    ...pairs.flatMap(({ input, answer }) => [input, answer]),
    ...[...draft.files.values()].map((content) => (content as { path: string }).path),
  ]);
  const unused = tree
    .below("")
    .map(({ path }) => path)
    .filter((path) => !used.has(path) && !/^readme/i.test(path));
  if (unused.length > 0) draft.warn(`these files are left out: ${listed(unused)}`);
  if (unused.some((path) => /check|spj|interact/i.test(path)))
    draft.warn("a checker cannot be imported from a plain folder, so outputs are compared word by word");
  return draft;
}

/** The tests below `folder`, named relative to it. Warns about files without a partner. */
export function pairsIn(tree: PackageTree, folder: string, draft: Draft): readonly Pair[] {
  const prefix = folder === "" ? "" : `${folder}/`;
  const { pairs, unpaired } = pairFiles(tree.below(folder).map(({ path }) => path.slice(prefix.length)));
  if (unpaired.length > 0) draft.warn(`these test files have no matching input or answer: ${listed(unpaired)}`);
  return pairs.map(({ name, input, answer }) => ({ name, input: prefix + input, answer: prefix + answer }));
}

export function testOf(tree: PackageTree, { name, input, answer }: Pair): DraftTest {
  return { name, input: { tree, path: input }, answer: { tree, path: answer } };
}

/** Adds the most likely statement with the images beside it. A heading on its first line names the problem. */
export async function addStatement(draft: Draft, tree: PackageTree): Promise<void> {
  const readme = tree.list("").find(({ name }) => /^readme\.md$/i.test(name));
  const found = strayStatement(tree, "statement") ?? (readme && { from: readme.path, to: "statement/problem.en.md" });
  if (found === undefined) return;
  draft.files.set(found.to, { tree, path: found.from });
  if (found.to.endsWith(".pdf")) return;
  draft.addFolder(tree, found.from.split("/").slice(0, -1).join("/"), "statement", (path) => IMAGE.test(path));
  const head = new TextDecoder().decode(toUtf8(await bytesOf({ tree, path: found.from })).subarray(0, 1_000));
  draft.name ??= /^\s*# (.{1,200})|\\problemname\{([^{}]{1,200})\}/.exec(head)?.slice(1).join("").trim();
}

function listed(paths: readonly string[]): string {
  const more = paths.length > LISTED_MAX ? ` and ${paths.length - LISTED_MAX} more` : "";
  return paths.slice(0, LISTED_MAX).join(", ") + more;
}
