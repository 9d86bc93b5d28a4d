/** Language packs in a whole contest on a real network. Only the organizer has them at the start. */
import assert from "node:assert/strict";
import { readdir, stat } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { createWasmSandbox, withPacks } from "../../../sandbox/index.ts";
import { exportArchive } from "../../../src/archive/index.ts";
import { PACK_LANGUAGES } from "../../../protocol/model/language-table.ts";
import { PACK_PROGRAMS } from "../../compliance/pack-programs.ts";
import { PROGRAMS } from "../../compliance/programs.ts";
import { testPack } from "../../sandbox/packs/test-pack.ts";
import { dikast } from "../../support/dikast.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";
import { LiveNetwork } from "../../support/live-network.ts";
import { writeTree } from "../../support/trees.ts";
import { sized } from "../../support/forms.ts";

const CONTEST = {
  "contest.yaml": "name: Packs\nduration: 1:00:00\n",
  "sum/problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
  "sum/problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd.\n",
  "sum/data/secret/1.in": "1 2\n",
  "sum/data/secret/1.ans": "3\n",
};

async function ask(network, name, command) {
  const { promise, resolve } = Promise.withResolvers();
  network.node(name).command(command, (reply, last) => last && resolve(reply));
  return await promise;
}

test("packs reach nodes that never had them, whose verdicts survive a dispute and a bit-for-bit audit", async (t) => {
  // All packs travel in the same way, and test/sandbox/ runs each of the languages.
  const languages = sized(["go"], PACK_LANGUAGES);
  const packs = [];
  for (const language of languages) packs.push(await testPack(language));
  const directory = await temporaryDirectory(t);
  const contest = path.join(directory, "contest");
  await writeTree(contest, CONTEST);
  const sandbox = await createWasmSandbox({ workers: 1 });
  const network = await LiveNetwork.start({
    directory,
    contest,
    // A dispute needs three nodes that had no part in the verdict, and the next session's draw.
    participants: 9,
    clusterSize: 3,
    sessionMs: 20_000,
    sandbox,
    organizerProfile: withPacks(sandbox, packs).profile,
    isOpenedByHand: true,
  });
  t.after(async () => {
    await network.stopAll();
    await sandbox.close();
  });
  const sage = network.node("sage");
  assert.deepEqual(
    sage.manifest().packs.map(({ language, hash }) => [language, hash]),
    packs.map(({ language, hash }) => [language, hash]),
  );

  for (const name of network.names)
    for (const { bundle } of sage.manifest().packs)
      await eventually(
        `${name} has a pack before the start`,
        () => network.node(name).archived.files.isComplete(bundle),
        180_000,
      );
  assert.equal((await ask(network, "sage", { type: "open-contest", inMs: 1000 })).type, "opening");
  await network.elected();

  for (const [index, language] of languages.entries()) {
    const name = network.names[index];
    const submission = await network.submit(
      name,
      "sum",
      language,
      PROGRAMS.sum[language],
      PACK_PROGRAMS[language].file,
    );
    assert.deepEqual([language, (await network.verdict(name, submission)).verdict], [language, "AC"]);
  }
  const [first] = languages;
  const wrong = await network.submit("p4", "sum", first, PROGRAMS.wrong[first], PACK_PROGRAMS[first].file);
  assert.equal((await network.verdict("p4", wrong)).verdict, "WA");
  const disputed = await ask(network, "p4", { type: "dispute", submission: wrong, reason: "I am sure" });
  assert.equal(disputed.type, "disputed", JSON.stringify(disputed));
  const dispute = async () => (await ask(network, "sage", { type: "disputes" })).disputes[0];
  await eventually("the dispute has ended", async () => Boolean((await dispute())?.endedAt), 90_000);
  assert.equal((await dispute()).state, "upheld");

  const archive = path.join(directory, "packs.archive");
  const noPacks = { env: { DIKAST_PACKS_DIRECTORY: path.join(directory, "installed") } };
  const audit = async (...more) => (await dikast(["audit", archive, "--json", ...more], noPacks)).json;
  const life = async () => (await ask(network, "sage", { type: "life" })).life;
  await eventually("the sage has every source", async () => (await life()).uncollected === 0, 60_000);
  // This archive only names the packs, and the auditor has none.
  await exportArchive(sage.archived, archive, { sources: true, bundles: true, packs: false });
  const sizeWithout = (await stat(archive)).size;
  const lacking = await audit("--reexecute", "all");
  assert.deepEqual(
    lacking[0].packs.map(({ hash, included }) => [hash, included]),
    packs.map(({ hash }) => [hash, false]),
  );
  assert.equal(lacking[0].disputes[0].outcome, "upheld");
  assert.equal(lacking.at(-1).notJudged, languages.length + 1);

  await exportArchive(sage.archived, archive, { sources: true, bundles: true });
  assert.ok((await stat(archive)).size > sizeWithout + packs[0].sizeBytes);
  const { executed, differing, notJudged, comparison } = (await audit("--reexecute", "all")).at(-1);
  assert.deepEqual([executed, differing, notJudged, comparison], [languages.length + 1, 0, 0, "bits"]);
  await assert.rejects(readdir(noPacks.env.DIKAST_PACKS_DIRECTORY), { code: "ENOENT" });
});
