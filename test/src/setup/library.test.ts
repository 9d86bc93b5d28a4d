/** The problem library, for contests that have no folder. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { hashOf } from "../../../protocol/model/index.ts";
import { testsOf } from "../../../protocol/model/problem.ts";
import { BundleFiles } from "../../../src/node/bundles/index.ts";
import { saveMembership } from "../../../src/node/config/index.ts";
import { fastSigner } from "../../../src/node/identity/index.ts";
import { organize } from "../../../src/node/organizer/index.ts";
import { zipFiles } from "../../../problems/packages/archive/index.ts";
import { readContest } from "../../../problems/packages/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { secretKeyFor } from "../../support/keys.ts";
import { writeTree } from "../../support/trees.ts";
import { setupRig } from "./rig.ts";

const filesOf = (settings: string) => ({
  "contest.yaml": `name: Spring\n${settings}`,
  "roster.csv": "Name\nAda\nBo\n",
  "sum/problem.yaml": "name: Sum\n",
  "sum/problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd.\n",
  "sum/submissions/accepted/a.py": "print(1)\n",
  ...Object.fromEntries(
    ["sample/1", "secret/1", "secret/large/1"].flatMap((name) =>
      ["in", "ans"].map((end) => [`sum/data/${name}.${end}`, "1\n"]),
    ),
  ),
});

for (const [source, settings] of [
  ["spring.zip", ""],
  ["spring.dikast", ""],
  ["deleted", "evaluators: organizers\n"],
  ["deleted", "evaluators: solvers\nfinal_tests: [large]\n"],
])
  test(`library: a contest from ${source} with ${JSON.stringify(settings)} gives its whole problem`, async (t) => {
    const root = await temporaryDirectory(t);
    const [files, isZip] = [filesOf(settings), source.endsWith(".zip")];
    const folder = await writeTree(path.join(root, "spring"), files);
    const read = await readContest(folder);
    read.problems[0].package.problem.limits.timeMs = 1_500;
    const { contest } = await organize({
      dataDirectory: root,
      files: new BundleFiles(path.join(root, "bundles")),
      contest: read,
      signer: fastSigner(secretKeyFor("organizer")),
      profile: { hash: hashOf(new Uint8Array()), languages: ["python3"] },
      deterministic: true,
      listen: [],
      announce: ["/ip4/127.0.0.1/tcp/1"],
      nowMs: 0,
    });
    await rm(folder, { recursive: true });
    const entries = Object.entries(files).map(([name, text]) => ({ path: name, bytes: Buffer.from(text) }));
    if (isZip) await writeFile(path.join(root, source), zipFiles(entries));
    await saveMembership(root, {
      role: "sage",
      contest,
      sages: [],
      token: null,
      name: "Spring",
      source: path.join(root, source),
    });

    const rig = await setupRig(t, { home: root });
    const [{ directory, name, uses }, ...others] = (await rig.ask("library", {})).problems;
    assert.deepEqual([name, uses, others], ["Sum", [{ type: "planned", name: "Spring" }], []]);
    await rig.ask("take-from-library", { directory });
    const [{ package: taken }] = (await readContest((await rig.making()).folder)).problems;
    assert.deepEqual(
      testsOf(taken.problem.root).map(({ id }) => id),
      ["sample/1", "secret/1", "secret/large/1"],
    );
    assert.ok(existsSync(path.join(taken.directory, "problem_statement/problem.en.tex")));
    if (isZip) assert.ok(existsSync(path.join(taken.directory, "submissions/accepted/a.py")));
    else assert.equal(taken.problem.limits.timeMs, 1_500, "the measured limit is kept");
  });

test("upload: a whole contest brings its list of teams, but replaces none", async (t) => {
  const rig = await setupRig(t);
  const files = Object.fromEntries(Object.entries(filesOf("")).map(([name, text]) => [`spring/${name}`, text]));
  await rig.drop(files);
  assert.equal((await rig.ask("draft-roster", {})).count, 2);
  const { remarks } = await rig.drop({ ...files, "spring/roster.csv": "Name\nCy\n" }, true);
  assert.match(remarks.join(), /roster.csv was ignored/);
  assert.equal((await rig.ask("draft-roster", {})).count, 2);
});

test("library: registration is opened while a problem is being added: it waits for that problem", async (t) => {
  const order = [];
  const { ask } = await setupRig(t, { openRegistration: () => order.push("opened") });
  const [first, second] = (await ask("library", {})).shipped;
  await ask("take-from-library", { directory: first.directory });
  await Promise.all([
    ask("take-from-library", { directory: second.directory }).then(() => order.push("added")),
    ask("open-registration", { port: 0, announce: "", isNew: false }),
  ]);
  assert.deepEqual(order, ["added", "opened"]);
});
