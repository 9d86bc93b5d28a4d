/** Real processes of release 0.11.0 begin a contest with secret tests, and today's continue it. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { describe, test } from "node:test";
import { pathToFileURL } from "node:url";
import { withApi } from "../../bin/support/api.ts";
import { PROTOCOL } from "../../protocol/model/index.ts";
import { withFixedPort } from "../../src/node/organizer/index.ts";
import { lineOf, start } from "../support/command.ts";
import { eventually } from "../support/eventually.ts";
import { writeFolder } from "../support/folders.ts";
import { repeats } from "../support/forms.ts";
import { run } from "../support/in-process.ts";
import { MAIN } from "../support/main.ts";
import { skipWithout, unpackRelease } from "./checkout.ts";

const RELEASE = "2379cfc5";
const WAIT_MS = 120_000;
const TEAMS = ["ada", "bob", "cleo", "dan"];
const LOCAL = ["--json", "--web", "off", "--listen", "/ip4/127.0.0.1/tcp/0", "--slots", "1", "--sandbox", "fake"];
const FILES = {
  "contest/contest.yaml":
    "name: Upgrade\nproblems: [sum]\nregistration: token\nevaluators: solvers\nscoreboard_freeze_duration: 0s\nduration: 1:00:00\n",
  "contest/sum/problem.yaml": "problem_format_version: 2025-09\nname: Sum\nlimits:\n  time_limit: 10\n",
  "contest/sum/statement/problem.en.md": "Add two numbers.\n",
  "contest/sum/data/sample/1.in": "1 2\n",
  "contest/sum/data/sample/1.ans": "3\n",
  "contest/sum/data/secret/1.in": "20 22\n",
  "contest/sum/data/secret/1.ans": "42\n",
};

const kill = async (...running) =>
  await Promise.all(running.map((node) => node?.process.kill("SIGKILL") && node.ended));
const until = async (what, isSo) => await eventually(what, isSo, WAIT_MS);
const sourceOf = (verdict) => `# @FAKE@ ${verdict === "AC" ? "sum" : "print 0"}\n# ${Math.random()}\n`;

async function begin(t) {
  const folder = await writeFolder(FILES);
  const [nodes, started, storage, submitted] = [new Map(), [], new Map(), new Map()];
  t.after(async () => {
    await kill(...started);
    await folder[Symbol.asyncDispose]();
  });
  const file = (name) => path.join(folder.directory, name);
  const release = unpackRelease(RELEASE, file("release"));
  const guests = `127.0.0.1:${(await withFixedPort("/ip4/127.0.0.1/tcp/0")).split("/").at(-1)}`;
  const programs = new Map();

  async function launch(who, args, program) {
    await kill(nodes.get(who));
    const options = [...LOCAL, "--data-dir", file(who), ...(who === "sage" ? ["--guests", guests] : [])];
    const node = start([...args, ...options], { DIKAST_TEST_TIMING: '{"recoveryMs":15000}' }, 5 * WAIT_MS, [], program);
    nodes.set(who, node);
    programs.set(who, program);
    started.push(node);
    return await lineOf(node, "ready", WAIT_MS);
  }

  /** Runs a command of the version that this machine has. */
  async function dikast(who, ...args) {
    const all = args.toSpliced(args.includes("--") ? args.indexOf("--") : args.length, 0, "--data-dir", file(who));
    return programs.get(who) === MAIN ? await run(...all) : await start(all, {}, WAIT_MS, [], release).ended;
  }

  const { invite } = await launch("sage", ["sage", "--contest", file("contest"), "--open-at", "4"], release);
  const restart = async (who, program) => await launch(who, who === "sage" ? ["sage"] : ["join", invite], program);
  await Promise.all(TEAMS.map((who) => launch(who, ["join", invite, "--name", who], release)));
  await Promise.all(TEAMS.map((who) => lineOf(nodes.get(who), "leader-elected", WAIT_MS)));

  return {
    release,
    file,
    dikast,
    until,
    restart,
    launch,
    invite,
    stop: async (...names) => await kill(...names.map((who) => nodes.get(who))),
    upgrade: async (...names) => await Promise.all(names.map((who) => restart(who, MAIN))),
    warns: (who, text) =>
      until(`${who} warns`, async () => text.test((await dikast(who, "status")).stdout.replaceAll(/\s+/g, " "))),
    async submit(who, verdict) {
      await writeFile(file(`${who}.py`), sourceOf(verdict));
      const { stdout, stderr } = await dikast(who, "submit", file(`${who}.py`), "--problem", "A", "--json");
      submitted.set(/"submission":"(\w+)"/.exec(stdout)?.[1] ?? assert.fail(stdout + stderr), verdict);
    },
    /** A page that is loaded again finds what the one before has stored. */
    async openPage(program) {
      const { openGuest } = await import(pathToFileURL(path.join(program, "../../src/guest-client/index.ts")).href);
      const guest = await openGuest({
        address: `http://${guests}`,
        contest: /join\/(\w+)/.exec(invite)[1],
        storage: {
          getItem: (name) => storage.get(name) ?? null,
          setItem: (name, text) => void storage.set(name, text),
          removeItem: (name) => void storage.delete(name),
        },
      });
      const submit = async (verdict) => {
        const request = { problem: "A", language: "python3", filename: "a.py", source: btoa(sourceOf(verdict)) };
        submitted.set((await guest.ask("submit", request, () => {})).submission, verdict);
      };
      const leave = guest.listen(
        () => {},
        () => {},
      );
      t.after(leave);
      return { guest, submit };
    },
    judged: () =>
      until("everything is judged", async () => {
        const { submissions } = await ask(file("sage"), { type: "submissions", of: null, countMax: 100 });
        return [...submitted].every(([id, verdict]) =>
          submissions.some((each) => each.submission === id && each.verdict === verdict),
        );
      }),
    async finalize() {
      const { startsAt } = (await dikast("sage", "status", "--json")).lines[0].status;
      await dikast(
        "sage",
        "contest",
        "extend",
        "--",
        `-${Math.floor((startsAt + 3_600_000 - Date.now()) / 1000) - 18}s`,
      );
      await until("it has ended", async () => (await ask(file("sage"), { type: "status" })).status.phase === "ended");
      await until("it is final", async () => {
        const { code, stderr } = await dikast("sage", "contest", "finalize");
        // The guest's page has not reported since the end, and gets no extra time for the upgrade.
        for (const [, id] of stderr.matchAll(/dikast decide --\w+ (\w+)/g))
          await dikast("sage", "decide", "--decline", id, "--yes");
        return code === 0;
      });
    },
    async audit() {
      await dikast("sage", "export", "--archive", file("contest.dikast-archive"));
      const { code, stdout, stderr } = await run("audit", file("contest.dikast-archive"));
      assert.equal(code, 0, stdout + stderr);
      for (const node of started) assert.doesNotMatch(node.stdout(), /"type":"(excluded|quarantined|disputed)"/);
    },
  };
}

async function ask(dataDir, request) {
  return await withApi({ dataDir }, async (api) => await api.request(request));
}

/** Everyone has solved the problem, and a guest's page is open. */
async function solvedUnderRelease(t) {
  const contest = await begin(t);
  const page = await contest.openPage(contest.release);
  await page.guest.register("Gus", /token\/([^/]+)/.exec(contest.invite)[1]);
  await Promise.all([page.submit("WA"), ...TEAMS.map((who) => contest.submit(who, "AC"))]);
  await contest.judged();
  return { contest, page };
}

async function finish(contest) {
  const { submit } = await contest.openPage(MAIN);
  await Promise.all([submit("AC"), contest.submit("bob", "WA")]);
  await contest.judged();
  await contest.finalize();
  await contest.audit();
}

describe("continuing a contest of 0.11.0", { skip: skipWithout(RELEASE) }, () => {
  test("the organizer upgrades first: she is told who must follow, and no work is lost", async (t) => {
    const { contest, page } = await solvedUnderRelease(t);
    await contest.stop("sage");
    await Promise.all([page.submit("WA"), contest.submit("ada", "WA")]);
    const [{ invite }] = await contest.upgrade("sage");
    assert.ok(invite.includes(`/v${PROTOCOL}/`), invite);
    await contest.warns("sage", /Ask these to upgrade: ada, bob, cleo and 1 more/);

    const args = ["join", contest.invite, "--name", "Eve", ...LOCAL, "--data-dir", contest.file("eve")];
    assert.match((await start(args, {}, WAIT_MS, [], contest.release).ended).stdout, /runs a newer release.*upgrade/);
    await contest.submit("cleo", "WA");
    await contest.stop("bob", "cleo", "dan");
    await contest.submit("ada", "WA");
    await contest.upgrade(...TEAMS);
    await finish(contest);
    await contest.stop("dan");
    const back = start(
      ["join", contest.invite, ...LOCAL, "--data-dir", contest.file("dan")],
      {},
      WAIT_MS,
      [],
      contest.release,
    );
    assert.match((await back.ended).stdout, /needs a newer version of dikast/);
    assert.doesNotMatch((await contest.dikast("sage", "status")).stdout, /upgrade: (ada|bob|cleo|dan)/);
  });

  test(
    "the contestants upgrade first: they are told, and no work is lost",
    repeats("test/released/upgrades.test.ts"),
    async (t) => {
      const { contest, page } = await solvedUnderRelease(t);
      await contest.upgrade(...TEAMS);
      await contest.warns("ada", /Ask the organizer to upgrade/);
      await Promise.all([page.submit("WA"), contest.submit("ada", "WA")]);
      await contest.until("the sage has its own branch", async () =>
        /Gus.*Gus/s.test((await contest.dikast("sage", "jury")).stdout),
      );
      await contest.stop("sage");
      await page.submit("WA");
      await contest.upgrade("sage");
      await finish(contest);
    },
  );

  test(
    "it was finalized after an outage: the results stay, and nothing is open",
    repeats("test/protocol/ledger/protocol-7-logs.test.ts"),
    async (t) => {
      const contest = await begin(t);
      await contest.stop("sage");
      await contest.submit("ada", "AC");
      await contest.submit("bob", "AC");
      await contest.restart("sage", contest.release);
      await contest.judged();
      await contest.finalize();
      const rows = async () => (await contest.dikast("sage", "board", "--json")).lines[0].board.rows;
      const before = await rows();

      await contest.upgrade("sage", ...TEAMS);
      await contest.submit("cleo", "AC");
      await contest.judged();
      assert.deepEqual(await rows(), before);
      assert.match((await contest.dikast("sage", "status")).stdout, /^open +nothing$/m);
      await contest.audit();
    },
  );
});
