/** Listing, resuming, leaving and deleting the contests of a data directory. */
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { writeTree } from "../../support/trees.ts";
import { openWorld } from "../../support/world/index.ts";
import { command, contestFolder, programOf, until } from "./machine.ts";

async function statesAt(machine) {
  const [{ contests }] = await command(machine, "contest", "list");
  return Object.fromEntries(
    contests.map(({ name, isOnline, hasLeft }) => [name, hasLeft ? "left" : isOnline ? "online" : "offline"]),
  );
}

async function answers(machine, { contest }) {
  await until("the contest answers", async () => await machine.call(contest, "status"));
}

test("several contests on an organizer's and a contestant's machine", async (t) => {
  const world = await openWorld(t);
  const [teacher, ada] = [world.machine("teacher"), world.machine("ada")];
  const guests = "127.0.0.1:8080";
  const host = async (name, ...options) =>
    await teacher.start(["sage", "--contest", await contestFolder(world.at(name), name), "--lead", "1", ...options]);
  const solve = async ({ contest }, salt) => {
    const { submission } = await until(
      "a submission",
      async () => await ada.call(contest, "submit", programOf("AC", salt)),
    );
    await until("its verdict", async () => (await ada.call(contest, "submission", { submission })).submission.verdict);
  };
  let one, two, past;

  await t.test("simultaneous commands on an empty data directory get a contest each", async () => {
    await teacher.start(["web"], "page");
    [one, two] = await Promise.all([host("One", "--guests", guests, "--open-at", "1"), host("Two")]);
    past = await host("Past", "--open-at", "1");
    assert.deepEqual(await statesAt(teacher), { One: "online", Two: "online", Past: "online" });
    for (const each of [one, past]) await ada.start(["join", each.invite, "--name", "Ada"]);
    for (const each of [one, past]) await solve(each);
    await teacher.end(past.contest);
    await command(teacher, "contest", "finalize", "--force", "--contest", "Past");
    await until("Ada knows", async () => (await ada.call(past.contest, "status")).status.final);
  });

  await t.test("a plain restart resumes what is not over, with its options", async () => {
    for (const [machine, name] of [
      [teacher, "sage"],
      [ada, "join"],
    ]) {
      await command(machine, "stop", "--all");
      await Promise.all(machine.processes.map(async ({ ended }) => await ended));
      assert.notEqual((await machine.start([name])).contest, past.contest);
      await answers(machine, one);
    }
    await answers(teacher, two);
    assert.deepEqual(await statesAt(teacher), { One: "online", Two: "online", Past: "offline" });
    await until("guests are served", async () =>
      (await teacher.ask(one.contest, "guests")).addresses[0].includes(guests),
    );
    assert.equal((await until("the page", async () => await teacher.ask(two.contest, "guests"))).isOn, false);
  });

  await t.test("a command for a stopped contest says how to resume that one", async () => {
    await assert.rejects(command(teacher, "status", "--contest", "Past"), {
      code: "DIKAST_NOT_RUNNING",
      message: /^"Past" is not running .* dikast sage --contest Past$/,
    });
    await assert.rejects(command(ada, "peers", "--contest", "Past"), /dikast join --contest Past$/);
  });

  await t.test("a contest that was left stays offline, even if it is opened, until it is joined again", async () => {
    await assert.rejects(command(ada, "registration", "withdraw"), /dikast contest leave/);
    await assert.rejects(command(teacher, "contest", "leave", "One"), { code: "DIKAST_NOT_CONFIRMED" });
    await command(ada, "contest", "leave");
    assert.equal((await ada.processes.at(-1).ended).code, 0);
    await ada.start(["web"], "page");
    await ada.ask(null, "continue", { contest: one.contest });
    await assert.rejects(ada.call(one.contest, "ask", { text: "Hello?" }), { code: "DIKAST_READ_ONLY" });
    assert.deepEqual(await statesAt(ada), { One: "left", Past: "offline" });
    await ada.start(["join", "--contest", "One"]);
    assert.equal((await statesAt(ada)).One, "online");
  });

  await t.test(
    "deleting the first contest asks first, and keeps the key, the others and the user's files",
    async () => {
      await writeTree(ada.root, { "notes.txt": "mine", "problems/mine.txt": "mine" });
      const key = await readFile(path.join(ada.root, "key"), "utf8");
      await assert.rejects(command(ada, "contest", "delete", "--yes"), /name the contest/);
      const asked = await ada.command(["contest", "delete", "One"]);
      assert.equal(asked.code, 1);
      assert.match(asked.stderr, /cannot be undone[^]*your 1 submission[^]*add --yes/);
      assert.equal((await statesAt(ada)).One, "online");
      await command(ada, "contest", "delete", "One", "--yes");
      assert.deepEqual(await statesAt(ada), { Past: "offline" });
      const left = (await readdir(ada.root, { recursive: true })).filter(
        (name) => !/^(contests|process|key|deleted|page)/.test(name),
      );
      assert.deepEqual(left.sort(), ["log", "notes.txt", "problems", path.join("problems", "mine.txt")]);
      assert.equal(await readFile(path.join(ada.root, "key"), "utf8"), key);
      assert.equal((await ada.ask(null, "history")).submissions.length, 1);
    },
  );

  await t.test("after deleting a contest, a node that joins it again catches up before it signs", async () => {
    await teacher.kill();
    await ada.start(["join", one.invite, "--name", "Ada"]);
    assert.notEqual((await ada.call(one.contest, "status")).status.repair, undefined);
    await teacher.start(["sage"]);
    await solve(one, "again");
  });

  await t.test("the home page deletes running and stopped contests, and stays open after the last", async () => {
    await answers(teacher, two);
    assert.partialDeepStrictEqual(await teacher.ask(null, "contest-losses", { contest: one.contest }), {
      organizes: true,
      isOver: false,
      keptSource: world.at("One"),
    });
    for (const { contest } of [past, two, one]) {
      // A deletion knows by the backup's new time that it has saved the contest.
      await world.pass(1);
      await teacher.ask(null, "delete-contest", { contest });
    }
    assert.deepEqual((await teacher.ask(null, "contests")).earlier, []);
    const left = (await readdir(teacher.root, { recursive: true })).filter(
      (name) => !/^(process|key|deleted|page|local-backup|lock\.ba(ckup|nk)|bank.bank\.json|\.cache)/.test(name),
    );
    assert.deepEqual(left.sort(), ["bank", path.join("bank", "problems"), "contests", "log", "problems"]);
    assert.notEqual((await host("One")).contest, one.contest);
  });
});
