/** A school term: classes, logins, marks, the grade book, erasing, and a release's contests. */
import assert from "node:assert/strict";
import { readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { withVerifier } from "../../../../src/node/roster/verifiers.ts";
import { draftsOf } from "../../../../src/api/handlers/guest-drafts.ts";
import { readRegistry } from "../../../../src/classroom/store/index.ts";
import { deliverAll, queueLost } from "../../../../src/guest-client/courier.ts";
import { GuestMemory } from "../../../../src/guest-client/index.ts";
import { undeliveredWork } from "../../../../src/guest-client/undelivered.ts";
import { contestsIn } from "../../../../src/node/config/index.ts";
import { KEY_END, openStore } from "../../../../src/node/store/index.ts";
import { command, contestFolder, guestAt, Machine, newStorage, programOf, until } from "../../host/machine.ts";
import { releasedSample } from "../../../support/released.ts";
import { openWorld } from "../../../support/world/index.ts";

const HEADINGS = "Last name,First name,Class,Student ID\n";

function laptop(world, name = "teacher", port = 8080) {
  const at = (file) => world.at(file);
  const teacher = world.machine(name);
  const run = async (...args) => (await command(teacher, ...args))[0];
  const start = async () => await teacher.start(["web", "--guests", `127.0.0.1:${port}`], "page");
  const address = `http://127.0.0.1:${port}`;
  const signIn = async (contest, { username, password }, storage = newStorage()) => {
    const guest = await guestAt(address, contest, storage);
    await (password === undefined ? guest.register(username, null) : guest.signIn(username, password));
    return guest;
  };
  return { at, address, teacher, run, start, signIn };
}

async function solve(guest, salt = "") {
  const { submission } = await guest.call("submit", programOf("AC", salt));
  const isJudged = (each) => each.submission === submission && each.verdict === "AC";
  await until("it is judged", async () => (await guest.call("submissions", { of: null })).submissions.some(isJudged));
}

async function answerTo(browser) {
  return await browser.call("problems").then(
    () => "in",
    ({ code }) => code,
  );
}

/** Stores are compressed, so their records are searched too. */
async function placesWith(root, pattern) {
  const found = [];
  for (const entry of await readdir(root, { recursive: true, withFileTypes: true })) {
    const file = path.join(entry.parentPath, entry.name);
    if (entry.isFile() && pattern.test(await readFile(file, "latin1"))) found.push(file);
  }
  for (const { directory } of contestsIn(root)) {
    const store = await openStore(path.join(directory, "store"));
    for (const { key, value } of await store.read({ from: "", to: KEY_END }))
      if (pattern.test(Buffer.from(value).toString("latin1"))) found.push(key);
    await store.close();
  }
  return found;
}

/** Whether a crash counts as an outage depends on how long the test takes. */
const linesOf = (rows) => rows.map((row) => row.join().replace("Lost time in an outage: Homework", ""));

test("classes: a term follows its people", async (t) => {
  const world = await openWorld(t);
  const { at, teacher, run, start, signIn } = laptop(world);
  const importList = async (name, rows) => {
    await writeFile(at("list.csv"), HEADINGS + rows.join("\n"));
    return await run("class", "import", name, at("list.csv"), "--accept-suggestions");
  };
  const hold = async (name, settings) => {
    const folder = await contestFolder(
      at(name),
      name,
      `hide_scoreboard: true\npoints_per_test: true\nevaluators: organizers\n${settings}`,
    );
    await teacher.ask(null, "make", { folder });
    await teacher.ask(null, "open-registration", { port: 0, announce: "", isNew: true });
    const { contest } = contestsIn(teacher.root).find((each) => each.name === name);
    await teacher.ask(contest, "open-contest", { inMs: 0 });
    await until("it runs", async () => (await teacher.call(contest, "status")).status.phase === "running");
    // The grade book's columns are in the order of these starts.
    await world.pass(1_000);
    return contest;
  };
  const book = async (...args) => linesOf((await run("gradebook", ...args)).rows);
  for (const name of ["9A", "9B"]) await run("class", "new", name);
  await importList("9A", ["Birchmore,Tomas,9A,S1002", "Cedarholm,Mina,9A,S1003", "Elmsworth,Sam,9A,S1005"]);
  await importList("9B", ["Elmsworth,Sam,9B,S2001", "Firthby,Priya,9B,S2002"]);
  const [tom, mina, sam] = (await run("class", "list", "9A", "--passwords")).people;
  const [otherSam, priya] = (await run("class", "list", "9B", "--passwords")).people;
  await run("backup", at("classes alone"));
  await start();
  const [lesson, other] = [await hold("Lesson", "class: 9A"), await hold("Other", "class: 9B")];
  const oldDevice = await signIn(lesson, tom);
  assert.equal(oldDevice.name.value, "Tomas Birchmore");
  await solve(oldDevice);
  await solve(await signIn(lesson, mina), "by Cedarholm");
  for (const person of [otherSam, priya]) await solve(await signIn(other, person));
  await Promise.all([teacher.end(lesson), teacher.end(other)]);
  // These pupils have no page that could report after the end.
  for (const contest of [lesson, other]) await run("decide", "--decline", "unheard", "--contest", contest);
  await until("it is final", async () => await run("contest", "finalize", "--force", "--contest", lesson));
  const dueAt = Math.round(Date.now() / 1000 + 7 * 86_400) * 1000;
  const homework = await hold("Homework", `class: 9A\ndue_date: ${new Date(dueAt).toISOString()}`);
  await until("it ends on its due date", async () => (await teacher.call(homework, "life")).life.endsAt === dueAt);

  await t.test("a new list keeps the passwords, and reaches the running homework", async () => {
    const { changes } = await importList("9A", [
      "Birchmore,Thomas,9A,S1002",
      "Elmsworth,Sam,9A,S1005",
      "Firthby,Priya,9A,S2002",
    ]);
    assert.deepEqual(
      changes.map(({ type }) => type),
      ["renamed", "moved", "left"],
    );
    for (const person of [tom, priya]) await solve(await signIn(homework, person));
    const { board } = await run("board", "--full", "--contest", lesson);
    assert.ok(board.rows.some(({ displayName }) => displayName === "Thomas Birchmore"));
  });

  await t.test("a reset in one contest applies to all, even to a final one", async () => {
    const { team } = await run("team", "reset", tom.username, "--contest", homework);
    for (const contest of [lesson, homework]) {
      await assert.rejects(signIn(contest, tom), { code: "DIKAST_WRONG_LOGIN" });
      assert.equal((await (await signIn(contest, team)).call("submissions", { of: null })).submissions.length, 1);
    }
    await assert.rejects(oldDevice.call("submissions", { of: null }), { code: "DIKAST_LOGIN_RESET" });
  });

  const expected = [
    "Birchmore,Thomas,9A,S1002,100,,30,130,200,65,",
    "Cedarholm,Mina,9A,S1003,100,,Excused,100,100,100,Has left",
    "Elmsworth,Sam,9A,S1005,80,,100,180,200,90,Late: Lesson",
    "Firthby,Priya,9A,S2002,,100,100,200,200,100,",
  ];
  await t.test("marks, late work and a forgotten card count for the right person", async () => {
    await solve(await signIn(lesson, sam));
    await solve(await signIn(homework, { username: "Sammy" }));
    await run("class", "merge", "Sammy", sam.username);
    await run("mark", "--deduct", "20", "--contest", lesson);
    await run("mark", "Thomas Birchmore", "A", "30", "--contest", homework);
    await run("mark", mina.username, "--excuse", "--contest", homework);
    await assert.rejects(run("mark", sam.username, "A", "101", "--contest", homework), /between 0 and 100/);
    assert.deepEqual(await book("9A"), expected);
    assert.equal((await run("grades", "--contest", homework)).rows.length, 4);
  });

  await t.test("a wrong list and a wrong merge are undone, with their marks and logins", async () => {
    await writeFile(at("list.csv"), "Name,Student ID\nAnn Other,S1002\nBo Ray,S3001");
    await assert.rejects(run("class", "import", "9A", at("list.csv")), /these rows: 1 \(Ann Other\)/);
    for (const mistake of [
      ["import", "9A", at("list.csv"), "--match", `1=${tom.username}`],
      ["merge", sam.username, tom.username],
    ]) {
      await run("class", ...mistake);
      assert.notDeepEqual(await book("9A"), expected);
      await run("class", "undo");
      assert.deepEqual(await book("9A"), expected);
    }
    assert.equal((await (await signIn(lesson, sam)).call("submissions", { of: null })).submissions.length, 1);
    assert.equal((await book("9A", "--for", "moodle"))[0], "S1002,Thomas Birchmore,100,,30");
    const forCanvas = String((await run("grades", "--contest", homework, "--for", "canvas")).rows);
    assert.match(forCanvas, /S1002,,,30/);
    assert.doesNotMatch(forCanvas, /S1003/, "Mina has left the class");
  });

  await t.test("a standby gets the class with its marks, and a reset there comes back", async () => {
    const spare = laptop(world, "spare", 8081);
    await spare.start();
    const { invite } = await teacher.ask(homework, "standby-invite");
    await spare.teacher.ask(null, "join", { text: invite, name: "Spare" });
    await until("it has the grades", async () => {
      assert.deepEqual(
        (await spare.run("gradebook", "9A")).rows.map((row) => row[4]),
        [30, "Excused", 100, 100],
      );
      return true;
    });
    const { person } = await spare.run("class", "reset", priya.username);
    await until("a contest that the standby lacks has the password", async () => await signIn(other, person));
    await spare.teacher.kill();
  });

  await t.test("the grade book survives a crash, and then opens no contest", async () => {
    await teacher.kill();
    assert.deepEqual(await book("9A"), expected);
    const opened = async () => (await stat(path.join(teacher.known(homework).directory, "store/CURRENT"))).mtimeMs;
    const before = await opened();
    assert.deepEqual(await book(), [...expected, "Elmsworth,Sam,9B,S2001,,100,,100,100,100,"]);
    assert.equal(await opened(), before);
  });

  await t.test("archives combine to the grade book, and the contests can rebuild the classes", async () => {
    const whole = await book();
    for (const name of ["people.jsonl", "people.jsonl.spare"]) await rm(path.join(teacher.root, name));
    for (const contest of [lesson, other, homework]) await run("grades", "--contest", contest);
    for (const contest of [lesson, other, homework])
      await run("export", "--archive", at(contest), "--contest", contest);
    const { rows } = await run("combine", ...[lesson, other, homework].map(at));
    assert.deepEqual(linesOf(rows), whole);
  });

  await t.test("erasing leaves no trace of the name, and the log still verifies", async () => {
    assert.notDeepEqual(await placesWith(teacher.root, /cedarholm|S1003/i), []);
    await start();
    await teacher.ask(null, "continue", { contest: homework });
    const erasure = await run("class", "erase", "Mina Cedarholm", "--yes");
    assert.deepEqual([erasure.contests.toSorted(), erasure.namedIn], [["Homework", "Lesson"], []]);
    await assert.rejects(signIn(homework, mina), { code: "DIKAST_WRONG_LOGIN" });
    await teacher.kill();
    assert.deepEqual(await placesWith(teacher.root, /cedarholm|S1003/i), []);
    assert.deepEqual(await book("9A"), expected.toSpliced(1, 1));
    await run("export", "--archive", at("erased"), "--contest", lesson);
    // Grades are read only from an archive that passes the audit.
    assert.equal((await run("grades", at("erased"))).rows.length, 2);
  });
});

/** A running contest of the class 9A, whose pupils are Al and Bo. */
async function lessonOf(t, settings = "") {
  const machine = laptop(await openWorld(t));
  const { at, teacher, run, start } = machine;
  const importList = async (name, ...rows) => {
    await writeFile(at("list.csv"), `Name,Student ID\n${rows.join("\n")}`);
    await run("class", "import", name, at("list.csv"), "--accept-suggestions");
    return (await run("class", "list", name, "--passwords")).people;
  };
  await run("class", "new", "9A");
  const people = await importList("9A", "Al Lee,S1001", "Bo Ray,S1002");
  await start();
  const folder = await contestFolder(at("lesson"), "Lesson", `class: 9A\nevaluators: organizers\n${settings}`);
  await teacher.ask(null, "make", { folder });
  await teacher.ask(null, "open-registration", { port: 0, announce: "", isNew: true });
  const [{ contest }] = contestsIn(teacher.root);
  const open = async () => {
    await teacher.ask(contest, "open-contest", { inMs: 0 });
    await until("it runs", async () => (await teacher.call(contest, "status")).status.phase === "running");
  };
  return { ...machine, contest, people, importList, open };
}

test("classes: wrong lists during an exam keep its pupils in, and strangers out", async (t) => {
  const { run, signIn, contest, people, importList, open } = await lessonOf(t, "exam: true");
  const own = ["Al Lee,S1001", "Bo Ray,S1002"];
  const read = async (person) => await (await signIn(contest, person)).call("problem-page", { problem: "sum" });
  await open();
  const late = (await importList("9A", ...own, "Ed Poe,S1005")).find(({ name }) => name === "Ed Poe");
  await until("the latecomer is in", async () => await read(late));
  const stranger = (await importList("9A", "Cy Fox,S2001")).find(({ name }) => name === "Cy Fox");
  await read(people[0]);
  await read(late);
  await importList("9A", ...own);
  await read(people[1]);
  await assert.rejects(read(stranger), /not taken this exam/);
  await run("class", "move", stranger.username, "--to", "9A");
  await read(stranger);
});

test("classes: a deleted contest is restored: the old logins are refused before it has a leader", async (t) => {
  const { at, teacher, run, start, signIn, contest, people, importList, open } = await lessonOf(t);
  const [al, bo] = people;
  const own = ["Al Lee,S1001", "Bo Ray,S1002", "Cy Fox,S1003"];
  const [, , cy, di] = await importList("9A", ...own, "Di Orr,S1004");
  await t.test("a pupil who is removed before the start is told why", async () => {
    const dropped = await signIn(contest, di);
    await importList("9A", ...own);
    await assert.rejects(dropped.register(di.name, null), { message: /^the organizers have reset or removed/ });
  });
  await open();
  const browsers = [await signIn(contest, al), await signIn(contest, bo), await signIn(contest, cy)];
  await solve(browsers[1]);
  await run("backup", at("backup"));
  await teacher.kill("SIGTERM");
  await run("contest", "delete", contest, "--yes");
  const { person } = await run("class", "reset", al.username);
  await run("class", "erase", bo.username, "--yes");
  await run("restore", at("backup"), "--contest", contest, "--continue");
  await start();
  await teacher.ask(null, "continue", { contest });
  await until("the host answers", async () => (await answerTo(browsers[2])) === "in");
  await t.test("only the reset and the erased pupil are signed out", async () => {
    assert.deepEqual(await Promise.all(browsers.map(answerTo)), ["DIKAST_LOGIN_RESET", "DIKAST_LOGIN_RESET", "in"]);
    assert.equal(await answerTo(await signIn(contest, person)), "in");
  });
  await t.test("the export says that a source was erased", async () => {
    const { stdout } = await teacher.ok("export", "--archive", at("archive"), "--contest", contest);
    assert.match(stdout, /1 source was left out/);
    assert.doesNotMatch(stdout, /try again/);
  });
  await t.test("no other organizer's machine is missed", async () => {
    assert.doesNotMatch((await teacher.ok("status", "--contest", contest)).stdout, /do not answer/);
  });
});

test("classes: erased pupils' drafts and programs do not come back from browsers or files", async (t) => {
  const lesson = await lessonOf(t, "collect_drafts: true");
  const { at, address, teacher, run, start, signIn, contest, importList, open } = lesson;
  const [al, bo, cy] = await importList("9A", "Al Lee,S1001", "Bo Ray,S1002", "Cy Fox,S1003");
  const erase = async (name) => await run("class", "erase", name, "--yes");
  const type = async (guest) => {
    const drafts = guest.drafts();
    drafts.collect("sum", { language: "python3", files: [{ name: "a.py", text: "" }], isSubmitted: false }, Date.now());
    await guest.sendDrafts(drafts);
    assert.equal(storedDrafts(guest).length, 1);
  };
  const storedDrafts = (guest) => draftsOf(teacher.known(contest).directory, guest.id);

  await t.test("before the start", async () => {
    const guest = await signIn(contest, cy);
    await type(guest);
    await erase(cy.username);
    assert.deepEqual(storedDrafts(guest), []);
  });

  await open();
  const [lab, home] = [newStorage(), newStorage()];
  const guests = [await signIn(contest, al, lab), await signIn(contest, bo)];
  const visitor = await signIn(contest, { username: "Vic" }, home);
  for (const guest of [...guests, visitor]) await type(guest);
  await run("backup", at("backup"));
  await solve(guests[0]);
  await until("Al's browser has the receipt", async () => [...lab.items.values()].join().includes('"receipt"'));
  await teacher.kill("SIGTERM");
  await visitor.call("submit", programOf("AC"));
  const file = JSON.stringify(undeliveredWork(new GuestMemory(home), contest, visitor.id));
  await run("contest", "delete", contest, "--yes");
  await erase(al.username);
  await run("restore", at("backup"), "--contest", contest, "--continue");
  await erase("Vic");
  await start();
  await teacher.ask(null, "continue", { contest });
  await until("the host answers", async () => (await answerTo(guests[1])) === "in");

  await t.test("a file that someone without a login had saved", async () => {
    const { submissions, refusals } = await teacher.call(contest, "import-work", { file });
    assert.deepEqual([submissions, refusals], [0, ["the organizers have erased this contestant"]]);
    assert.equal(await answerTo(visitor), "DIKAST_LOGIN_RESET");
  });
  await t.test("a shared browser with a receipt that the restored log lacks", async () => {
    const memory = new GuestMemory(lab);
    await queueLost(address, memory, contest);
    await deliverAll(address, memory);
    const refusals = memory.unloggedIn(contest).map(({ view }) => view.refusal);
    assert.deepEqual(refusals, ["the organizers have erased this contestant"]);
  });
  await t.test("only the other pupil's draft is left", () => {
    assert.deepEqual(
      [...guests, visitor].map((guest) => storedDrafts(guest).length),
      [0, 1, 0],
    );
  });
});

test("classes: a lost store is repaired in two steps: the erasure waits for the second", async (t) => {
  const { teacher, run, signIn, contest, people, open } = await lessonOf(t);
  await open();
  await solve(await signIn(contest, people[0]));
  await teacher.kill("SIGTERM");
  await run("class", "erase", people[0].username, "--yes");
  await rm(path.join(teacher.root, "local-backup"), { recursive: true, force: true });
  await rm(path.join(teacher.known(contest).directory, "store"), { recursive: true });
  assert.match((await teacher.command(["repair", "--contest", contest])).stdout, /asks the others/);
  assert.deepEqual([...readRegistry(teacher.root).erasing], [contest]);
});

test("classes: the contests of 0.4.0 are grouped, and keep their grades", async () => {
  using sample = releasedSample("7d256bc");
  const teacher = new Machine(path.join(sample.directory, "term/sage"));
  const run = async (...args) => (await command(teacher, ...args))[0];
  const contests = contestsIn(teacher.root).map(({ contest }) => contest);
  const sheets = async () => [
    await run("grades", "--contest", contests[0]),
    await run("grades", "--contest", contests[1]),
  ];
  const logins = async () => await readFile(path.join(teacher.root, "roster.csv"), "utf8");
  const { groups } = await run("class", "group");
  assert.deepEqual(
    groups.map((group) => group.contests.length),
    [2],
  );
  assert.deepEqual(await run("class", "list"), { type: "classes", classes: [], ungrouped: 2 });
  const verified = (await logins()).replaceAll(
    /(\w+),(sample-password-\d)/g,
    (_, username, password) => `${username},${withVerifier({ username, password }).password}`,
  );
  const before = [await sheets(), verified];
  await run("class", "group", "--yes");
  assert.deepEqual([await sheets(), await logins()], before);
  const [first, second] = before[0].map(totals);
  assert.deepEqual(
    totals(await run("gradebook")),
    first.map((points, row) => points + second[row]),
  );
  const [person] = (await run("class", "list", groups[0].name)).people;
  assert.equal((await run("class", "erase", person.id, "--yes")).namedIn.length, 2);
  assert.deepEqual((await sheets()).map(totals), [first.slice(1), second.slice(1)]);
});

function totals({ columns, rows }) {
  return rows.map((row) => row[columns.findIndex((each) => /^(?:Total|Solved)$/.test(each))]);
}
