/** The bundles of a marked contest, without a network. `../secrecy/audiences.long.test.ts` runs that contest. */
import assert from "node:assert/strict";
import path from "node:path";
import { after, test } from "node:test";
import { PROBLEM_KEYS, yamlWithOnly } from "../../../../problems/packages/audiences/settings.ts";
import { readContest, readPackage } from "../../../../problems/packages/index.ts";
import { shownFiles } from "../../../../problems/packages/shown/index.ts";
import { hashOf } from "../../../../protocol/model/index.ts";
import { statementKeyOf, testsKeyOf } from "../../../../protocol/model/secrecy.ts";
import { exposuresOf } from "../../../../src/api/handlers/exposures.ts";
import { packageMaterials } from "../../../../src/archive/package-materials.ts";
import {
  distributionOf,
  openSealed,
  packContestProblem,
  packProblem,
  PROBLEM_FILE,
} from "../../../../src/node/packing/index.ts";
import { problemTextOf } from "../../../../src/node/runtime/problem-text.ts";
import { packageFiles, writeFolder } from "../../../support/folders.ts";
import { guestNamed, memoryNode } from "../../../support/memory-node.ts";
import { collect } from "../../../support/streams.ts";
import { readTree } from "../../../support/trees.ts";
import { markersFor, markersIn, PACKAGES } from "../secrecy/marked.ts";

const KEY = new Uint8Array(32).fill(7);
const within = (name, files) => Object.entries(files).map(([file, text]) => [`${name}/${file}`, text]);
const folder = await writeFolder({
  "contest.yaml": "name: Marked\nevaluators: organizers\nproblems: [a, { id: b, final_tests: [secret/2] }]\n",
  ...Object.fromEntries([...within("a", packageFiles("", PACKAGES.a)), ...within("b", PACKAGES.b)]),
});
after(folder[Symbol.asyncDispose]);
const contest = await readContest(folder.directory);

const bundles = new Map();
const store = {
  async add(source) {
    const bytes = await collect(source);
    bundles.set(hashOf(bytes), bytes);
    return hashOf(bytes);
  },
  chunks: (bundle) => [bundles.get(bundle)],
};
let count = 0;
async function opened(bundle, key) {
  const directory = path.join(folder.directory, `.opened-${(count += 1)}`);
  await openSealed(store.chunks(bundle), key, directory);
  return directory;
}
const textOf = (files) => files.map((file) => file.path + Buffer.from(file.bytes).toString()).join();
const READ = ["readers", "downloads"];

for (const [evaluators, part, audiences] of [
  ["organizers", "sealedBundle", ["contestants"]],
  ["solvers", "secretTests", ["contestants", "judges"]],
  ["all", "sealedBundle", ["contestants", "judges"]],
] as const)
  test(`audiences: evaluators: ${evaluators}: the ${part} has only what its audience needs`, async () => {
    let text = "";
    for (const problem of contest.problems) {
      const entry = await packContestProblem(problem, KEY, store, { evaluators });
      const { bundle = entry.sealedBundle, content } = entry[part];
      const key = content === undefined ? statementKeyOf(KEY, entry) : testsKeyOf(KEY, content);
      text += Object.entries(await readTree(await opened(bundle, key))).join();
    }
    assert.deepEqual(markersIn(text), markersFor(...READ, ...audiences));
  });

test("audiences: afterwards: the editorials appear with their figures", async () => {
  const files = [];
  for (const problem of contest.problems)
    files.push(...(await Array.fromAsync(packageMaterials(problem.package.directory))));
  assert.deepEqual(markersIn(textOf(files)), markersFor("upsolvers"));
  assert.match(textOf(files), /solution\/proof\.png.*solution\/solution\.tex/s);
});

test("audiences: whole folders, as 0.7.0 packed them: a node serves only what is used, and warns its organizer", async (t) => {
  const [problems, served] = [[], []];
  for (const {
    id,
    label,
    package: { directory, problem },
  } of contest.problems) {
    const extra = { [PROBLEM_FILE]: Buffer.from(JSON.stringify(problem)) };
    const { sealedBundle } = await packProblem({ id, name: id, directory, key: KEY, extra }, store);
    problems.push({ id, label, sealedBundle });
    served.push(...(await problemTextOf({ id }, problem, await opened(sealedBundle, KEY))).files);
  }
  assert.deepEqual(markersIn(textOf(served)), markersFor(...READ));

  const { node, start } = await memoryNode(t, "name: Old\nproblems: [sum]\n");
  await start({ Ann: guestNamed("Ann") });
  const download = async ({ sealedBundle }) => await node.archived.files.add(store.chunks(sealedBundle));
  // Today's node cannot pack such a contest, so it is given these problems in place of its own.
  const manifest = {
    ...node.manifest(),
    problems: [await packContestProblem(contest.problems[0], KEY, node.archived.files)],
  };
  t.mock.method(node, "manifest", () => manifest);
  node.organized.problemKeys.push(...problems.map(({ id }) => ({ problem: id, key: KEY })));
  assert.deepEqual(await exposuresOf(node), []);
  const { revisions } = node.state.live.ledger.administration;
  revisions.set("a", [{ sealedBundle: problems[0].sealedBundle, key: KEY }]);
  assert.deepEqual(await exposuresOf(node), [], "a replacement is still being downloaded");
  revisions.set("a", [{ sealedBundle: await download(problems[0]), key: KEY }]);
  assert.partialDeepStrictEqual(await exposuresOf(node), [{ unused: ["problem_statement/solution.tex"] }]);
  revisions.clear();
  manifest.problems = await Promise.all(
    problems.map(async (each) => ({ ...each, sealedBundle: await download(each) })),
  );
  assert.partialDeepStrictEqual(await exposuresOf(node), [
    {
      label: "A",
      unused: ["problem_statement/solution.tex"],
      unredacted: ["problem_statement/bounds.tex", "problem.yaml"],
    },
    { label: "B", unused: ["output_validator/proof.md"] },
  ]);
});

test("audiences: the organizer's overview says who gets each file", async () => {
  const [, { groups, redacted }] = await distributionOf(contest);
  assert.deepEqual(Object.fromEntries(groups.map(({ to, paths }) => [to, paths.join(" ")])), {
    contestants:
      "data/sample/ problem.yaml statement/problem.de.html statement/problem.en.md statement/problem.en.pdf statement/tool.py",
    judges:
      "data/secret/1.ans data/secret/1.in data/secret/1.yaml output_validator/check.py output_validator/helper.py output_validator/table.dat",
    final: "data/secret/2.ans data/secret/2.in",
    solutions: "solution/solution.en.md",
    organizer: "output_validator/proof.md output_validator/solution.py",
  });
  assert.deepEqual(redacted, [
    "statement/problem.de.html",
    "statement/problem.en.md",
    "problem.yaml",
    "data/sample/1.yaml",
  ]);
});

test("audiences: a statement in UTF-16 loses its comments, and cannot include a test or a solution", async () => {
  const source = "\uFEFFÄ % note\r\n\\input{../data/secret/1.in}\\input{../solution/solution}";
  await using own = await writeFolder(
    packageFiles("name: A\n", {
      "problem_statement/problem.en.tex": Buffer.from(source, "utf16le"),
      "solution/solution.tex": "note",
    }),
  );
  const files = await shownFiles(own.directory, (await readPackage(own.directory)).problem);
  assert.deepEqual(
    files.map((file) => file.path),
    ["problem.yaml", "problem_statement/problem.en.tex"],
  );
  assert.match(textOf(files), /Ä %\n/);
});

test("audiences: the settings that stay keep their spelling", () => {
  const kept = 'name: 007\nLimits:\n  Time-Limit: 1.50\n  memory:\ntype: "scoring"\n';
  assert.equal(yamlWithOnly(`${kept}keywords: dp\n# note`, PROBLEM_KEYS), kept);
  assert.equal(yamlWithOnly("# note\n", PROBLEM_KEYS), "{}\n");
});
