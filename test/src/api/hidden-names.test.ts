/** Before the start, nothing that leaves the organizer's machine has a problem's title or its folder's name. */
import assert from "node:assert/strict";
import { createReadStream, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { readContest, withPublicIds } from "../../../problems/packages/index.ts";
import { fastVerifier } from "../../../src/node/identity/index.ts";
import { auditArchive } from "../../../src/archive/index.ts";
import { changesSince, REPLACED_FILE } from "../../../src/node/organizer/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";
import { writeTree } from "../../support/trees.ts";
import { setupRig } from "../setup/rig.ts";

const NAMES = /lighthouse|keepers/i;
const packageIn = (folder) => ({
  [`${folder}/problem.yaml`]: "name: Keepers\nlimits:\n  time_limit: 1\n",
  [`${folder}/problem_statement/problem.en.md`]: "Add two numbers.\n",
  [`${folder}/data/secret/1.in`]: "1 2\n",
  [`${folder}/data/secret/1.ans`]: "3\n",
});
const SETTINGS = "name: Round\nduration: 10m\nevaluators: organizers\nregistration: open\nhide_folder_names: true\n";
const hostOf = async (t) => await memoryNode(t, `${SETTINGS}problems: [lighthouse, sum]\n`, packageIn("lighthouse"));

test("hidden names: before the start: the manifest, the bundles, the forum's entry and a guest's replies lack them", async (t) => {
  const host = await hostOf(t);
  const ann = await host.browserOf(await host.enroll("Ann"));
  ann.listen();
  const { entry } = await host.call("directory-entry");
  assert.equal(typeof entry, "object");
  const replies = [entry, ann.events, host.node.manifest()];
  for (const name of ["invitation", "problems", "status", "node", "classroom"]) replies.push(await ann.call(name));
  const text = JSON.stringify(replies);
  const decoded = text.match(/[\w+/-]{40,}/g).map((each) => Buffer.from(each, "base64").toString("latin1"));
  const bundles = path.join(host.dataDirectory, "bundles");
  const files = readdirSync(bundles).map((name) => readFileSync(path.join(bundles, name), "latin1"));
  assert.match(decoded.join(), /problem-a/);
  assert.doesNotMatch([text, decoded, files].join(), NAMES);
});

test("hidden names: after the start: the folder's name selects the problem, and exports have its title", async (t) => {
  const host = await hostOf(t);
  await host.start({ Ann: guestNamed("Ann") });
  const { id, shortName, name } = (await host.call("problems")).problems[0];
  assert.deepEqual([id, shortName, name], ["problem-a", "lighthouse", "Keepers"]);
  assert.equal(host.node.problemNamed("lighthouse"), "problem-a");
  assert.equal(host.node.library.newTitleOf(id), "Keepers", "which is where a node of 0.9.0 looks");
  const folder = path.join(host.dataDirectory, "source");
  await host.call("exchange-tests", { problem: "A", folder, reason: "" });
  await host.until(
    "the replacement opens",
    () => host.node.library.latest(id) !== id && host.node.library.newTitleOf(id) === "Keepers",
  );
  assert.match(JSON.stringify(await host.call("clarifications")), /The problem was corrected/);
  const exported = async (what) =>
    await host.settle(host.service.download((await host.call("download", { what })).file));
  assert.match(readFileSync(await exported("feed"), "utf8"), /"name":"Keepers"/);
  const options = { verifier: fastVerifier, directory: await host.settle(temporaryDirectory(t)) };
  const audit = await host.settle(auditArchive(createReadStream(await exported("archive")), options));
  assert.equal(audit.audited.titles.get("A"), "Keepers");
});

test("hidden names: the folder is reordered and a package is corrected: it still is the same problem", async (t) => {
  const host = await hostOf(t);
  const source = path.join(host.dataDirectory, "source");
  const { manifest: _signed, ...organized } = host.node.organized;
  const compared = {
    ...organized,
    dataDirectory: host.dataDirectory,
    manifest: host.node.manifest(),
    languages: host.node.manifest().languages,
  };
  const changes = async () =>
    await host.settle(readContest(source).then((contest) => changesSince({ ...compared, contest, overrides: {} })));
  assert.deepEqual(await changes(), []);
  writeFileSync(path.join(source, "contest.yaml"), `${SETTINGS}problems: [sum, lighthouse]\n`);
  assert.deepEqual(
    (await changes()).map(({ setting }) => setting),
    ["problems"],
  );
  for (const folder of [source, path.join(source, "lighthouse")]) {
    await host.call("exchange-tests", { problem: "lighthouse", folder, reason: "" });
    assert.deepEqual(Object.keys(REPLACED_FILE.read(host.dataDirectory)), ["problem-a"]);
  }
  await assert.rejects(host.call("exchange-tests", { problem: "A", folder: path.join(source, "sum"), reason: "" }), {
    message: /sum is problem B/,
  });
});

test("hidden names: neutral names stay, a new id takes no other folder's, and the setting turns it off", async (t) => {
  const files = Object.assign({}, ...["qaly", "problem-a", "c", "problem-12"].map(packageIn));
  const idsWith = async (settings) => {
    const yaml = `${settings}problems: [qaly, problem-a, c, problem-12]\n`;
    const folder = await writeTree(await temporaryDirectory(t), { ...files, "contest.yaml": yaml });
    return withPublicIds(await readContest(folder)).problems.map(({ id }) => id);
  };
  assert.deepEqual(await idsWith(""), ["problem-1", "problem-a", "c", "problem-12"]);
  assert.deepEqual(await idsWith("hide_folder_names: false\n"), ["qaly", "problem-a", "c", "problem-12"]);
});

test("hidden names: a contest is created in the page, and another system's contest is uploaded: they stay hidden", async (t) => {
  const { ask, drop, making } = await setupRig(t);
  await ask("make", { name: "Club" });
  await drop({ "contest.yaml": "name: Regional\nproblems: [lighthouse]\n", ...packageIn("lighthouse") });
  const { problems } = withPublicIds(await readContest((await making()).folder));
  assert.equal(problems[0].id, "problem-a");
});
