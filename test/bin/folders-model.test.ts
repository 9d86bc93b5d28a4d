/**
 * Creates, edits, copies, moves, deletes and hosts folders in any order. The sage's own plan chooses and signs each
 * contest; only its node is not started. `SEED` draws other walks.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFile, cp, mkdir, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { nat, noBias, sample } from "fast-check";
import { planSage } from "../../bin/commands/sage/plan.ts";
import { settingsOf } from "../../bin/support/options.ts";
import { otherTerminal } from "../../bin/support/output.ts";
import { FakeSandbox } from "../../sandbox/index.ts";
import { keyOf } from "../../src/host/key.ts";
import { contestsIn, isFinished, saveMembership, SCHEDULE_FILE } from "../../src/node/config/index.ts";
import { fastSigner } from "../../src/node/identity/index.ts";
import { contestsFrom, ownSourceOf } from "../../src/node/organizer/index.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { sized } from "../support/forms.ts";
import { run } from "../support/in-process.ts";
import { writeTree } from "../support/trees.ts";

const SEED = Number(process.env["SEED"] ?? 1);
const WALKS = sized(2, 20);
const STEPS = 25;
const RELEASES = ["23a96d0", "2971946", "55a38c2", "780ddfc", "7d256bc", "23db08c", "f2bfc31", "85cd43f"];

async function host(root, folder, options = {}) {
  let printed = "";
  const given = await settingsOf({ dataDir: root, sandbox: "fake", listen: "/ip4/127.0.0.1/tcp/0" });
  const { settings, prepare } = await planSage({ contest: folder, ...options }, given);
  await mkdir(settings.dataDirectory, { recursive: true });
  const context = { settings, root, signer: fastSigner(await keyOf(root)), sandbox: async () => new FakeSandbox() };
  const prepared = await otherTerminal.run({ write: (_, text) => (printed += text) }, prepare, context);
  await saveMembership(settings.dataDirectory, { ...prepared, usedAt: Date.now() });
  return { contest: prepared.contest, printed };
}

async function writeByHand(folder, id, files = {}) {
  await writeTree(folder, {
    "contest.yaml": "name: My first contest\n",
    [`${id}/problem.yaml`]: "name: Echo\nlimits: {time_limit: 1}\n",
    [`${id}/data/secret/1.in`]: "1\n",
    [`${id}/data/secret/1.ans`]: "2\n",
    ...files,
  });
}

/** Leaves the data directory `sage`, and its folder `contest` in another place than the release recorded. */
function unpack(release, work) {
  execFileSync("tar", [
    "-xzf",
    path.resolve(import.meta.dirname, `../fixtures/released/${release}.tar.gz`),
    "-C",
    work,
    "./sage",
    "./contest",
  ]);
  return contestsIn(path.join(work, "sage"))[0].contest;
}

class World {
  /** The model: the contest of each folder that exists, or null. */
  folders = new Map();
  contests = new Set();
  #count = 0;

  constructor(work, pick) {
    Object.assign(this, { work, pick, root: path.join(work, "sage") });
  }

  #unusedPath() {
    return path.join(this.work, `folder-${(this.#count += 1)}`);
  }

  /** Often the path at which another contest's folder has been. */
  #freePath() {
    const paths = ["contest", "spring", "week"].map((name) => path.join(this.work, name));
    return this.pick(paths.filter((each) => !this.folders.has(each))) ?? this.#unusedPath();
  }

  async create() {
    const folder = this.#freePath();
    if (this.pick([true, false])) await run("contest", "new", folder);
    else await writeByHand(folder, path.basename(this.#unusedPath()));
    this.folders.set(folder, null);
  }

  async edit(folder) {
    // A folder without an id that has moved needs its title, until its new path is known.
    if (this.folders.get(folder) !== null) await this.host(folder);
    // With a new title and new tests, a finished round's folder is the next round.
    const known = contestsIn(this.root).find(({ contest }) => contest === this.folders.get(folder));
    if (known !== undefined && isFinished(known.directory)) return;
    const file = path.join(folder, "contest.yaml");
    await writeFile(
      file,
      (await readFile(file, "utf8")).replace(/^name: .*/m, `name: ${this.pick(["Cup", "My first contest"])}`),
    );
    for (const name of await readdir(folder, { recursive: true }))
      if (name.endsWith(".ans")) await appendFile(path.join(folder, name), "1\n");
  }

  async copy(folder) {
    // Otherwise an original without an id could not be told from its copy, once that is gone.
    await this.host(folder);
    const to = this.#freePath();
    await run("contest", "copy", folder, to, "--name", "My first contest", "--data-dir", this.root);
    this.folders.set(to, null);
  }

  /** It is removed again, because without its original it cannot be told from a moved folder. */
  async copyByHand(folder) {
    await this.host(folder);
    const to = this.#unusedPath();
    await cp(folder, to, { recursive: true });
    assert.notEqual((await contestsFrom(this.root, to))[0]?.contest, this.folders.get(folder));
    await rm(to, { recursive: true });
  }

  async move(folder) {
    const contest = this.folders.get(folder);
    // With neither its id nor its title, a moved folder is a new contest.
    const { name } = contestsIn(this.root).find((known) => known.contest === contest) ?? {};
    const hasTitle = (await readFile(path.join(folder, "contest.yaml"), "utf8")).includes(`name: ${name}\n`);
    if (contest !== null && !hasTitle && !(await readdir(folder)).includes(".dikast-id")) return;
    const to = contest === null ? this.#unusedPath() : this.#freePath();
    await rename(folder, to);
    this.folders.set(to, contest).delete(folder);
  }

  async delete(folder) {
    await rm(folder, { recursive: true });
    this.folders.delete(folder);
  }

  async host(folder, options) {
    const expected = options?.new ? null : this.folders.get(folder);
    const { contest, printed } = await host(this.root, folder, options);
    if (expected === null) assert.ok(!this.contests.has(contest), "an earlier contest is served");
    else assert.equal(contest, expected);
    assert.equal(printed.startsWith("Resuming "), expected !== null, printed);
    this.folders.set(folder, contest);
    this.contests.add(contest);
  }

  async hostAsNew(folder) {
    await this.host(folder, { new: true });
  }

  async check() {
    assert.deepEqual(new Set(contestsIn(this.root).map(({ contest }) => contest)), this.contests);
    for (const [folder, contest] of this.folders)
      assert.equal((await contestsFrom(this.root, folder))[0]?.contest ?? null, contest, folder);
  }
}

for (let seed = SEED; seed < SEED + WALKS; seed += 1) {
  const release = seed % 2 === 0 ? RELEASES[(seed / 2 - 1) % RELEASES.length] : undefined;
  test(`folders: from ${release ?? "nothing"}, seed ${seed}: each serves its own contest, and none is lost`, async (t) => {
    const numbers = sample(noBias(nat()), { seed, numRuns: STEPS * 5 });
    const pick = (items) => items[numbers.pop() % items.length];
    const world = new World(await temporaryDirectory(t), pick);
    if (release !== undefined) {
      const [folder, contest] = [path.join(world.work, "contest"), unpack(release, world.work)];
      world.folders.set(folder, contest);
      world.contests.add(contest);
      await world.create();
      await world.check();
      await world.host(folder);
    }
    for (let step = 0; step < STEPS; step += 1) {
      const folder = pick([...world.folders.keys()]);
      const actions = ["create", "edit", "copy", "copyByHand", "move", "delete", "host", "host", "host", "hostAsNew"];
      await world[folder === undefined ? "create" : pick(actions)](folder);
      await world.check();
    }
  });
}

test("folders: every release's contest is found from its folder, and not from a new one with its title", async (t) => {
  for (const release of RELEASES) {
    const work = await temporaryDirectory(t);
    const [contest, root] = [unpack(release, work), path.join(work, "sage")];
    await writeByHand(path.join(work, "other"), "echo", { "contest.yaml": `name: ${contestsIn(root)[0].name}\n` });
    assert.equal((await contestsFrom(root, path.join(work, "contest")))[0]?.contest, contest, release);
    assert.deepEqual(await contestsFrom(root, path.join(work, "other")), [], release);
  }
});

test("folders: one that is cloned again or taken to another machine resumes, and a new one at its path does not", async (t) => {
  const work = await temporaryDirectory(t);
  const at = (name) => path.join(work, name);
  const carry = async (from, to) => {
    await cp(at(from), at(to), { recursive: true });
    await rm(at(from), { recursive: true });
  };
  await run("contest", "new", at("cup"));
  const { contest } = await host(at("sage"), at("cup"));
  await carry("cup", "origin");
  await carry("origin", "cup");
  await appendFile(at("cup/sum/problem.yaml"), "source: Ours\n");
  assert.equal((await host(at("sage"), at("cup"))).contest, contest);

  await rm(at("cup"), { recursive: true });
  await run("contest", "new", at("cup"));
  assert.equal(await ownSourceOf(at("sage")), null);
  const next = await host(at("sage"), at("cup"));
  assert.notEqual(next.contest, contest);
  await carry("sage", "laptop");
  await carry("cup", "brought");
  assert.equal((await host(at("laptop"), at("brought"))).contest, next.contest);
});

test("folders: one that moves back resumes its newest contest, and not the one that it had there", async (t) => {
  const work = await temporaryDirectory(t);
  const [root, here, away] = ["sage", "here", "away"].map((name) => path.join(work, name));
  await writeByHand(here, "echo");
  await host(root, here);
  const { contest } = await host(root, here, { new: true });
  await rename(here, away);
  await host(root, away);
  await rename(away, here);
  assert.equal((await host(root, here)).contest, contest);
});

test("folders: a round under way resumes from a deployed copy, and a doubtful folder is refused", async (t) => {
  const work = await temporaryDirectory(t);
  const at = (name) => path.join(work, name);
  await writeByHand(at("1"), "echo", { "contest.yaml": "name: Cup\n", ".dikast-id": "first" });
  const { contest } = await host(at("sage"), at("1"));
  await cp(at("1"), at("2"), { recursive: true });
  assert.deepEqual(await contestsFrom(at("sage"), at("2")), []);
  await SCHEDULE_FILE.write(at("sage"), { startsAt: 1, endsAt: null, isFinal: false });
  assert.equal((await host(at("sage"), at("2"))).contest, contest);

  await writeTree(at("2"), { ".dikast-id": "regenerated" });
  assert.equal((await host(at("sage"), at("2"))).contest, contest);
  await rm(at("2"), { recursive: true });
  await writeByHand(at("3"), "other", { "contest.yaml": "name: Cup\n" });
  await assert.rejects(host(at("sage"), at("3")), /is under way.*--new/);
  await writeByHand(at("4"), "unrelated");
  assert.notEqual((await host(at("sage"), at("4"))).contest, contest);
  assert.notEqual((await host(at("sage"), at("3"), { new: true })).contest, contest);
});

for (const original of ["kept", "deleted"])
  test(`folders: a deleted trial copy does not take the place of a round whose folder was ${original}`, async (t) => {
    const work = await temporaryDirectory(t);
    const at = (name) => path.join(work, name);
    await writeByHand(at("1"), "echo", { "contest.yaml": "name: Cup\n", ".dikast-id": "first" });
    const { contest } = await host(at("sage"), at("1"));
    for (const copy of ["trial", "2"]) await cp(at("1"), at(copy), { recursive: true });
    assert.notEqual((await host(at("sage"), at("trial"))).contest, contest);
    await rm(at("trial"), { recursive: true });
    await SCHEDULE_FILE.write(at("sage"), { startsAt: 1, endsAt: null, isFinal: false });
    if (original === "deleted") await rm(at("1"), { recursive: true });
    assert.equal((await host(at("sage"), at("2"))).contest, contest);
  });

test("signing: a checker that would be ignored is refused on every way, and so is another contest's folder", async (t) => {
  const work = await temporaryDirectory(t);
  const [root, one, two] = ["sage", "one", "two"].map((name) => path.join(work, name));
  await writeByHand(one, "a");
  await writeByHand(one, "b", { "contest.yaml": "problems: [a]\n" });
  const { contest, printed } = await host(root, one);
  assert.match(printed, /^b: warning: .*does not name it[^]*^A a: 1 test, .*compares words/m);
  await writeByHand(two, "a", { "a/checker.py": "exit(42)\n" });
  const unused = /checker\.py.*is not used/;
  await assert.rejects(host(root, two), unused);
  assert.match((await run("contest", "pack", two, "--out", path.join(work, "packed"))).stderr, unused);
  const replace = async (...args) => (await run("contest", "replace", "A", ...args, "--data-dir", root)).stderr;
  await writeTree(two, { "contest.yaml": "name: Next week\n" });
  for (const folder of [two, path.join(two, "a")]) assert.match(await replace(folder), /is not the folder of/);
  assert.match(await replace(two, "--contest", contest), unused);
});
