import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { chmod, mkdir, readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { test, type TestContext } from "node:test";
import { promisify } from "node:util";
import { fc } from "../../support/properties.ts";
import { GitRepository } from "../../../bin/hook/git.ts";
import { solutionOf } from "../../../bin/hook/mapping.ts";
import { forgetWaiting, setContest, submitCommit, submitWaiting } from "../../../bin/hook/run.ts";
import { REPOSITORIES_FILE } from "../../../bin/hook/state.ts";
import { fingerprintOf, markProblemFolder } from "../../../bin/support/problem-folder.ts";
import { contestsIn, saveMembership } from "../../../src/node/config/index.ts";
import { dikast } from "../../support/dikast.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { type Tree, writeTree } from "../../support/trees.ts";

const PROBLEMS = [
  { id: "hello", label: "A" },
  { id: "lanterns", label: "B" },
  { id: "a", label: "C" },
];

const MAPPED: readonly (readonly [string, string | undefined])[] = [
  ["A/solution.cpp", "hello cpp"],
  ["hello.py", "hello python3"],
  ["week 1/lanterns/main.js", "lanterns javascript"],
  ["lanterns/old/try2.py", "lanterns python3"],
  ["B.cpp", "lanterns cpp"],
  ["b/x.c", "lanterns c"],
  ["Hello.cc", "hello cpp"],
  // The nearest one decides; the short name wins over a letter of another case.
  ["lanterns/hello/main.py", "hello python3"],
  ["a/main.py", "a python3"],
  ["A/main.py", "hello python3"],
  ["hello/B.py", "hello python3"],
  ["notes.py", undefined],
  ["hello/README.md", undefined],
  ["hello/data.in", undefined],
  [".vscode/hello.py", undefined],
  ["hello/.hidden.py", undefined],
  ["hello", undefined],
];

test("hook: a path: it gives the problem and the language, or is not a solution", () => {
  for (const [file, expected] of MAPPED) {
    const found = solutionOf(file, PROBLEMS);
    assert.equal(found === undefined ? undefined : `${found.problem} ${found.language}`, expected, file);
  }
  fc.assert(
    fc.property(fc.string({ unit: "binary" }), (file) => {
      const found = solutionOf(file, PROBLEMS);
      assert.ok(found === undefined || PROBLEMS.some(({ id }) => id === found.problem));
    }),
  );
});

class Repository {
  readonly directory: string;
  constructor(directory: string) {
    this.directory = directory;
  }
  async git(...args: readonly string[]): Promise<string> {
    const identity = [
      "-c",
      "user.name=T",
      "-c",
      "user.email=t@example.org",
      "-c",
      "commit.gpgsign=false",
      "-c",
      "init.defaultBranch=main",
    ];
    return (await promisify(execFile)("git", [...identity, ...args], { cwd: this.directory })).stdout;
  }
  async commit(tree: Tree, message = "work"): Promise<string> {
    await writeTree(this.directory, tree);
    await this.git("add", "-A");
    await this.git("commit", "-q", "-m", message);
    return (await this.git("rev-parse", "HEAD")).trim();
  }
}

async function newRepository(t: TestContext): Promise<Repository> {
  const directory = path.join(await temporaryDirectory(t), "my repo");
  await mkdir(directory);
  const repository = new Repository(directory);
  await repository.git("init", "-q");
  return repository;
}

const IDS = { One: "1".repeat(64), Two: "2".repeat(64) };

/** A repository and a data directory with these contests. `node.sent` lists what their nodes got. */
async function worldOf(t, ...names) {
  const [repository, root] = [await newRepository(t), await temporaryDirectory(t)];
  const git = await GitRepository.open(repository.directory);
  const known = (name) => contestsIn(root).find((each) => each.name === name);
  const join = async (name) => {
    const directory = path.join(root, "contests", name);
    await mkdir(directory, { recursive: true });
    await saveMembership(directory, { role: "participant", contest: IDS[name], sages: [], token: null, name });
  };
  for (const name of names) await join(name);
  const node = {
    sent: [],
    off: [],
    refusals: {},
    startsAt: 0,
    problems: PROBLEMS,
    async outline({ name }) {
      if (node.off.includes(name)) throw new Error("no node runs");
      return node;
    },
    isCutOff: async () => false,
    async submit({ name }, { problem, path: file }, files) {
      const source = files.map((each) => Buffer.from(each.source)).join(" + ");
      if (node.refusals[problem]) throw Object.assign(new Error("refused"), { code: node.refusals[problem] });
      return `submission ${node.sent.push(`${name} ${problem} ${file} ${source}`)}`;
    },
  };
  const run = async (commit, only) => await submitCommit(git, commit, { root, only }, node);
  return {
    repository,
    git,
    node,
    known,
    join,
    run,
    commit: async (...args) => await run(await repository.commit(...args)),
    flush: async (name) => await submitWaiting(git, known(name), node),
    download: async (folder, name, more = {}) =>
      await markProblemFolder(path.join(git.top, folder), {
        dataDir: root,
        contest: IDS[name],
        problem: "hello",
        ...more,
      }),
  };
}

test("hook: a solution is submitted with what it imports, and a module never alone", async (t) => {
  const { git, node, commit, download } = await worldOf(t, "One");
  await download("A", "One");
  await writeTree(git.top, { ".gitignore": "ignored.js", "A/ignored.js": "2" });
  node.problems = [{ id: "hello", label: "A", name: "Maze" }];
  const first = await commit({ "A/x.js": "require('./lib/a'); require('./ignored')", "A/lib/a.js": "1" });
  assert.deepEqual(first.skipped, []);
  assert.deepEqual([first.submitted[0].problem, first.submitted[0].problemTitle], ["hello", "A (Maze)"]);
  assert.match((await commit({ "A/lib/a.js": "3" })).skipped.join(), /a\.js was not submitted: it is part of A\/x\.js/);
  assert.deepEqual(node.sent, ["One hello A/x.js require('./lib-a.js'); require('./ignored') + 1 + 2"]);
});

for (const isDownloaded of [false, true])
  test(`hook: a ${isDownloaded ? "downloaded" : "plain"} folder: only its solution is submitted, once, as committed`, async (t) => {
    const { repository, node, run, commit, download } = await worldOf(t, "One");
    if (isDownloaded) await download("A", "One");
    const first = await repository.commit({
      "A/x.py": "1",
      "A/gen.py": "g",
      "A/attachments/main.py": "t",
      "README.md": "x",
      "b.cpp": "2",
    });
    await writeTree(repository.directory, { "A/x.py": "edited after the commit" });
    assert.match((await run(first)).skipped.join(), /^A\/gen.py was not submitted: its name[^/]*$/);
    await commit({}, "try [skip dikast]");
    assert.match((await commit({ "A/x.py": "1" })).skipped.join(), /already submitted/);
    // The other program counts although this commit does not change it.
    assert.match((await commit({ "A/y.py": "3" })).skipped.join(), /A\/x.py could also be the solution/);
    assert.match((await commit({ "b.py": "4" })).skipped.join(), /b.cpp could also be the solution/);
    assert.deepEqual(node.sent, ["One hello A/x.py 1", "One lanterns b.cpp 2"]);
  });

test("hook: an unchanged template: it is not submitted, and does not hide the solution beside it", async (t) => {
  const { node, commit, download } = await worldOf(t, "One");
  await download("A", "One", { downloaded: { "main.py": fingerprintOf(Buffer.from("template")) } });
  assert.match((await commit({ "A/main.py": "template", "A/x.py": "1" })).skipped.join(), /still your template/);
  await commit({ "A/main.py": "2" });
  assert.deepEqual(node.sent, ["One hello A/x.py 1", "One hello A/main.py 2"]);
});

test("hook: two contests: a commit goes to its own, and waits for it while only the other runs", async (t) => {
  const { git, node, commit, download, join, known, flush } = await worldOf(t, "One");
  await commit({ "b.py": "0" });
  await join("Two");
  await download("one/A", "One");
  await download("two/A", "Two");
  node.off = ["One"];
  await commit({ "one/A/x.py": "1", "two/A/x.py": "1" });
  const { waiting, skipped } = await commit({ "one/A/x.py": "2", "one/A/gen.py": "g", "b.py": "3" });
  assert.deepEqual([waiting[0].paths, skipped.length], [["one/A/x.py", "b.py"], 1]);
  await setContest(git, IDS.Two);
  await commit({ README: "x" });
  await flush("Two");
  assert.deepEqual(node.sent.splice(0), ["One lanterns b.py 0", "Two hello two/A/x.py 1"]);
  assert.deepEqual(REPOSITORIES_FILE.read(known("One").directory), [git.top]);
  node.off = [];
  await Promise.all([flush("One"), flush("One"), commit({ README: "y" })]);
  assert.deepEqual(node.sent, ["One hello one/A/x.py 1", "One lanterns b.py 3", "One hello one/A/x.py 2"]);
  assert.deepEqual(REPOSITORIES_FILE.read(known("One").directory), []);
});

test("hook: a file whose contest is unclear, also in the queue of an earlier release: it is named and not submitted", async (t) => {
  const { repository, git, node, commit, run, download } = await worldOf(t, "One", "Two");
  await download("A", "One");
  const waiting = ["f".repeat(40), await repository.commit({ "A/x.py": "old", "b.py": "old" })];
  await writeTree(git.top, { ".git/dikast-hook.json": JSON.stringify({ submitted: [], waiting }) });
  assert.match((await commit({ "c.py": "1" })).skipped.join(), /no longer has it,b.py .* unknown.*,c.py .* unknown/);
  assert.match((await run(await repository.commit({ "A/x.py": "2" }), IDS.Two)).skipped.join(), /another contest/);
  assert.deepEqual(node.sent, ["One hello A/x.py old"]);
});

test("hook: a refusal does not block the queue, and a pause only postpones", async (t) => {
  const { node, commit, flush } = await worldOf(t, "One");
  node.refusals = { hello: "DIKAST_LANGUAGE_NOT_ALLOWED", lanterns: "DIKAST_PAUSED" };
  const { skipped, waiting } = await commit({ "A/x.py": "1", "B/x.py": "2" });
  assert.deepEqual([skipped, waiting[0].paths], [["A/x.py was not submitted: refused"], ["B/x.py"]]);
  node.refusals = {};
  await flush("One");
  assert.deepEqual(node.sent, ["One lanterns B/x.py 2"]);
});

test("hook: commits before the start, after uninstalling, with many solutions or too large: not submitted", async (t) => {
  const { git, node, commit, flush } = await worldOf(t, "One");
  node.startsAt = null;
  assert.match((await commit({ "A/x.py": "template" })).skipped.join(), /had not started/);
  node.off = ["One"];
  await commit({ "C/x.py": "1" });
  assert.match((await forgetWaiting(git)).skipped.join(), /^C.* was removed$/);
  await commit({ "A/x.py": "another template" });
  node.off = [];
  assert.deepEqual((await flush("One")).skipped, [], "the node may not have heard of the start yet");
  node.startsAt = Date.now();
  assert.match((await flush("One")).skipped.join(), /^A.* had not started/);
  assert.match((await commit({ "B/x.py": "#".repeat(1024 * 1024 + 1) })).skipped.join(), /larger than/);
  node.problems = Array.from({ length: 9 }, (_, at) => ({ id: `p${at}`, label: `${at}` }));
  const many = Object.fromEntries(node.problems.map(({ id }) => [`${id}.py`, id]));
  assert.match((await commit(many)).skipped.join(), /has 9 solutions/);
  assert.deepEqual(node.sent, []);
});

test("hook: install, commit, uninstall: commits succeed, and the hook's result is logged", async (t) => {
  const repository = await newRepository(t);
  const at = { cwd: repository.directory };
  const data = path.join(repository.directory, "no node's data");
  const installed = await dikast(["hook", "install", "--data-dir", data, "--json"], at);
  assert.equal(installed.exitCode, 0, installed.stderr);
  await repository.commit({ "A/x.py": "one" });
  const log = path.join(repository.directory, ".git/dikast-hook.log");
  assert.match(await readFile(log, "utf8"), /A\/x.py was not submitted: its contest is unknown/);
  const other = await dikast(["hook", "run", "--data-dir", data, "--contest", "ffff", "--json"], at);
  assert.deepEqual([other.exitCode, other.json.at(-1).code], [1, "DIKAST_HOOK_OTHER_CONTEST"]);
  // Installing it again is harmless.
  assert.equal((await dikast(["hook", "install"], at)).exitCode, 0);
  const removed = await dikast(["hook", "uninstall", "--json"], at);
  assert.deepEqual(removed.json, [{ type: "hook-uninstalled", removed: true }]);
  assert.deepEqual((await dikast(["hook", "uninstall", "--json"], at)).json, [
    { type: "hook-uninstalled", removed: false },
  ]);
});

test("hook: DIKAST_DATA_DIR, or a relative --data-dir: the hook goes to that node wherever Git runs it", async (t) => {
  const repository = await newRepository(t);
  const hook = path.join(repository.directory, ".git/hooks/post-commit");
  const wanted = `'--data-dir' '${path.join(repository.directory, "my node")}'`;
  const at = { cwd: repository.directory };
  for (const [args, env] of [
    [[], { DIKAST_DATA_DIR: path.join(repository.directory, "my node") }],
    [["--data-dir", "my node"], {}],
  ] as const) {
    assert.equal((await dikast(["hook", "install", ...args], { ...at, env })).exitCode, 0);
    assert.ok((await readFile(hook, "utf8")).includes(wanted), await readFile(hook, "utf8"));
  }
  assert.equal((await dikast(["hook", "install"], { ...at, env: { DIKAST_DATA_DIR: undefined } })).exitCode, 0);
  assert.ok(!(await readFile(hook, "utf8")).includes("--data-dir"), "the usual one needs no name");
});

test("hook: another tool's hook, also behind core.hooksPath: it is left alone", async (t) => {
  const repository = await newRepository(t);
  const at = { cwd: repository.directory };
  await repository.git("config", "core.hooksPath", "my hooks");
  await mkdir(path.join(repository.directory, "my hooks"));
  const file = path.join(repository.directory, "my hooks/post-commit");
  await writeFile(file, "#!/bin/sh\necho mine\n");
  await chmod(file, 0o755);
  for (const action of ["install", "uninstall"]) {
    const outcome = await dikast(["hook", action, "--json"], at);
    assert.deepEqual([outcome.exitCode, outcome.json[0]?.["code"]], [1, "DIKAST_HOOK_FOREIGN"], action);
  }
  assert.equal(await readFile(file, "utf8"), "#!/bin/sh\necho mine\n");
  const outside = await dikast(["hook", "install", "--repository", "/", "--json"], at);
  assert.deepEqual([outside.exitCode, outside.json[0]?.["code"]], [1, "DIKAST_GIT_NO_REPOSITORY"]);
});

test("hook: starter code, copied unchanged or edited in place: it is named and not submitted", async (t) => {
  const { node, commit, download } = await worldOf(t, "One");
  await download("A", "One");
  const copied = await commit({ "A/attachments/starter.py": "pass", "A/main.py": "pass" });
  assert.match(copied.skipped.join(), /^A\/main.py was not submitted: it is the same as/);
  assert.match((await commit({ "A/attachments/starter.py": "1" })).skipped.join(), /it is an attachment/);
  await commit({ "A/main.py": "2" });
  assert.deepEqual(node.sent, ["One hello A/main.py 2"]);
});

test("hook: a rebase replays an old draft: it is not submitted", async (t) => {
  const { repository, git, node, run, commit } = await worldOf(t, "One");
  await repository.commit({ "hello.py": "draft" });
  await assert.rejects(repository.git("rebase", "--root", "--exec", "false"));
  assert.match((await run(await git.head())).skipped.join(), /part of a rebase/);
  await repository.git("rebase", "--continue");
  await commit({ "hello.py": "new" });
  assert.deepEqual(node.sent, ["One hello hello.py new"]);
});

test("hook: a solution that was edited in a merge is named as not submitted", async (t) => {
  const { repository, node, commit } = await worldOf(t, "One");
  await repository.commit({ "hello.py": "base" });
  await repository.git("checkout", "-b", "other");
  await repository.commit({ "hello.py": "theirs" });
  await repository.git("checkout", "-");
  await repository.commit({ "hello.py": "ours" });
  await assert.rejects(repository.git("merge", "other"));
  assert.match((await commit({ "hello.py": "both" })).skipped.join(), /hello\.py.*is a merge/);
  assert.deepEqual(node.sent, []);
});

test("hook: a hooks folder that all repositories share: it runs only where it was installed", async (t) => {
  const [own, other, shared] = [await newRepository(t), await newRepository(t), await temporaryDirectory(t)];
  for (const each of [own, other]) await each.git("config", "core.hooksPath", shared);
  await dikast(["hook", "install", "--data-dir", path.join(shared, "data")], { cwd: own.directory });
  for (const each of [own, other]) await each.commit({ "a.py": "1" });
  assert.match(await readFile(path.join(own.directory, ".git/dikast-hook.log"), "utf8"), /a\.py/);
  await assert.rejects(readFile(path.join(other.directory, ".git/dikast-hook.log")), { code: "ENOENT" });
});
