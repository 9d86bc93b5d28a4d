/** What new organizers and contestants do without thinking: another name, the next contest, a try before submitting. */
import assert from "node:assert/strict";
import { readdir, rename, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { lineOf, run, type Running, start } from "../support/command.ts";
import { eventually } from "../support/eventually.ts";
import { publicYaml } from "../support/public-settings.ts";
import { PACKAGE, writeTree } from "../support/trees.ts";
import { openWorld } from "../support/world/index.ts";

const daemon = (...args: readonly string[]): Running =>
  start([...args, "--stop-with-input"], { DIKAST_RELAY: "never", DIKAST_WEB: "off" });

async function stopped(running: Running): Promise<void> {
  running.process.stdin?.end();
  await running.ended;
}

async function contestIn(root: string, name: string): Promise<string> {
  const files = Object.fromEntries(Object.entries(PACKAGE).map(([file, content]) => [`hello/${file}`, content]));
  const yaml = `name: ${name}\nproblems: [hello]\nregistration: token\nduration: 1h\n`;
  return await writeTree(path.join(root, name), { ...files, "contest.yaml": publicYaml(yaml) });
}

/** As the sage prints it. */
async function inviteOf(sage: Running): Promise<string> {
  let invite: string | undefined;
  const find = (): boolean => (invite = /dikast join (dikast:\S+)/.exec(sage.stdout())?.[1]) !== undefined;
  await eventually("the invite is printed", find);
  return invite ?? "";
}

async function namesIn(directory: string, contest: string): Promise<string> {
  const { lines } = await run("registration", "list", "--json", "--data-dir", directory, "--contest", contest);
  const registrations = (lines.at(-1)?.["registrations"] ?? []) as readonly { readonly displayName: string }[];
  return registrations
    .map(({ displayName }) => displayName)
    .sort()
    .join();
}

test("habits: another name, a second contest in the same directories, a test run on the node, and private sources", async (t) => {
  const world = await openWorld(t);
  const root = world.directory;
  const at = (name: string): string => path.join(root, name);
  const sage = daemon("sage", "--contest", await contestIn(root, "Spring"), "--data-dir", at("sage"));
  const invite = await inviteOf(sage);
  const first = daemon("join", invite, "--name", "Ada", "--data-dir", at("ada"));
  for (const name of ["Bob", "Cyd"]) daemon("join", invite, "--name", name, "--data-dir", at(name));
  await eventually("all are registered", async () => (await namesIn(at("sage"), "Spring")) === "Ada,Bob,Cyd");

  await stopped(first);
  const ada = daemon("join", "--name", "Ada L.", "--data-dir", at("ada"));
  await eventually("the new name", async () => (await namesIn(at("sage"), "Spring")) === "Ada L.,Bob,Cyd");

  // The next contest, while this one waits: no other directory, and no other name, is needed.
  const next = daemon("sage", "--contest", await contestIn(root, "Autumn"), "--data-dir", at("sage"));
  daemon("join", await inviteOf(next), "--data-dir", at("ada"));
  await eventually("Ada is in both", async () => (await namesIn(at("sage"), "Autumn")) === "Ada L.");
  assert.equal((await readdir(at("ada"))).includes("contests"), true);

  const opened = await run("contest", "start", "--in", "1", "--data-dir", at("sage"), "--contest", "Spring");
  assert.equal(opened.code, 0, opened.stderr);
  await eventually("her window says that it runs", () => /^Spring has started/m.test(ada.stdout()));
  const spring = ["--data-dir", at("ada"), "--contest", "Spring"];
  const status = await run("status", ...spring);
  assert.match(status.stdout, /^registered +3: Bob, Cyd, you$/m);
  assert.match(status.stdout, /^end .* left\)$/m);

  const solution = at("hello.py");
  await writeFile(solution, "# @FAKE@ print hello\n");
  const tried = await world.until("the problem is open", async () => {
    const ran = await run("test", solution, "--problem", "A", "--json", ...spring);
    return ran.code === 0 && ran;
  });
  assert.deepEqual([tried.lines.at(-1)?.["verdict"], tried.lines.at(-1)?.["tests"]], ["AC", 1], tried.stderr);

  const board = start(["board", "--watch", ...spring]);
  await eventually("the board is shown", () => /Ada L\./.test(board.stdout()));
  const before = board.stdout().length;
  const submitted = await run("submit", solution, "--problem", "A", "--watch", ...spring);
  assert.equal(submitted.code, 0, submitted.stderr + submitted.stdout);
  await eventually("her window tells her verdict", () => /^A \(Hello\): AC/m.test(ada.stdout()));
  await eventually("the board is shown again", () => /Ada L\./.test(board.stdout().slice(before)));
  board.process.kill();
  const taken = await run("export", "--submissions", at("all.zip"), ...spring);
  assert.deepEqual([taken.code, /the contest runs/.test(taken.stderr)], [1, true]);
  const given = await run("export", "--submissions", at("all.zip"), "--data-dir", at("sage"), "--contest", "Spring");
  assert.equal(given.code, 0, given.stderr);

  // The folder no longer matches the contest that was created from it.
  await stopped(sage);
  await writeFile(
    path.join(at("Spring"), "contest.yaml"),
    publicYaml("name: Spring\nproblems: [hello]\nregistration: token\nduration: 2h\n"),
  );
  const sageAgain = ["sage", "--contest", at("Spring"), "--data-dir", at("sage"), "--json"];
  const again = daemon(...sageAgain);
  assert.equal((await lineOf(again, "ready"))["invite"], invite);
  const { changes } = await lineOf(again, "folder-changed");
  assert.deepEqual(
    (changes as readonly { readonly setting: string }[]).map(({ setting }) => setting),
    ["duration"],
  );
  await stopped(again);
  const fresh = await lineOf(daemon(...sageAgain, "--new"), "ready");
  assert.notEqual(fresh["invite"], invite);
});

test("habits: two folders keep the name from `contest new`: each is a contest, and a moved one continues", async (t) => {
  const { directory } = await openWorld(t);
  const at = (name) => path.join(directory, name);
  const files = Object.fromEntries(Object.entries(PACKAGE).map(([name, content]) => [`hello/${name}`, content]));
  const contestOf = async (folder) => {
    const sage = daemon("sage", "--contest", at(folder), "--data-dir", at("sage"), "--json");
    const { contest } = await lineOf(sage, "ready");
    await stopped(sage);
    return contest;
  };
  for (const folder of ["week1", "week2"])
    await writeTree(at(folder), {
      ...files,
      "contest.yaml": publicYaml("name: My first contest\nproblems: [hello]\n"),
    });
  const first = await contestOf("week1");
  assert.notEqual(await contestOf("week2"), first);
  await rename(at("week1"), at("monday"));
  assert.equal(await contestOf("monday"), first);
});
