/** A contest follows its class, and the organizers' machines exchange the class through the contest. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { isSamePassword } from "../../../../src/node/roster/verifiers.ts";
import {
  changePerson,
  classRoster,
  mergePeople,
  movePerson,
  resetPerson,
  saveClass,
} from "../../../../src/classroom/store/editing/index.ts";
import { followRegistry } from "../../../../src/classroom/store/file.ts";
import {
  ClassLink,
  classOfFolder,
  editRegistry,
  everyoneIn,
  isPseudonym,
  keepInitialClass,
  personNamed,
  put,
  readRegistry,
  saveEdit,
} from "../../../../src/classroom/store/index.ts";
import { pseudonymOf, withNames } from "../../../../src/classroom/store/pseudonyms.ts";
import { hashOfText } from "../../../../protocol/model/index.ts";
import { saveMembership } from "../../../../src/node/config/index.ts";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { TeamStore } from "../../../../src/node/roster/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { MemoryStore } from "../../../support/memory-store.ts";
import { emptyRegistry, rowOf, school, teamsIn } from "./school.ts";

const erase = (registry, id) => put(registry.people, { id, revision: 0, mergedInto: null });

/** What a machine knows of a contest that has started. By default it has an hour left. */
function liveWith({ durationMs = 3_600_000, finalized = null, orders = [], teams = [], blockAt = 0 } = {}) {
  const timeline = { startsAt: Date.now() - 1000, durationMs };
  const logged = new Map(teams.map(([id, entry]) => [id, { id, ...entry }]));
  return {
    ledger: { blockAt, administration: { timeline, finalized, orders, teams: logged, disqualified: new Map() } },
  };
}

/** An organizer's machine with one contest. `own` is what the test can change about it. */
async function machineOf(t, desk = new LwwMap(new MemoryStore(), () => {})) {
  const root = await temporaryDirectory(t);
  const store = new TeamStore(desk);
  const own = {
    live: null,
    now: 0,
    clock: { offsetMs: 0 },
    protocol: 7,
    isOrganizer: true,
    hasStandby: true,
    errors: [],
    calls: [],
    rewrites: 0,
  };
  const record =
    (name) =>
    async (...args) =>
      own.calls.push([name, ...args]) && "from the roster";
  const roster = {
    teams: teamsIn(store, []),
    recordOf: (id) => store.recordOf(id),
    teamsOf: (person) => store.teamsOfPerson(person).map((id) => store.recordOf(id)),
    isShutOut: () => false,
    awaitsRecord: async () => false,
    async rewrite(work) {
      own.rewrites += 1;
      await work(own.live !== null);
    },
    change: record("change"),
    reset: record("reset"),
    resetAll: record("resetAll"),
    remove: record("remove"),
  };
  const link = new ClassLink({
    contest: "quiz",
    dataDirectory: root,
    machine: { participant: own, sage: () => null, manifest: () => ({ protocol: own.protocol }) },
    desk,
    store,
    roster,
    isOrganizer: () => own.isOrganizer,
    hasStandby: () => own.hasStandby,
    onError: (error) => own.errors.push(error.code),
  });
  t.after(() => link.stop());
  return Object.assign(own, {
    root,
    desk,
    store,
    roster,
    link,
    names: () =>
      store
        .records()
        .map(({ name }) => name)
        .sort(),
    teamOf: (name) => store.records().find((team) => team.name === name),
    personOf: (name) => personNamed(readRegistry(root), name),
    edit: (name, work) => editRegistry(root, (registry) => work(registry, personNamed(registry, name))),
  });
}

/** The contest was created for 9A, which has Al and Bo, or for the club, which has Cy. */
async function laptopOf(t, className = "9A") {
  const laptop = await machineOf(t);
  const { a, club } = await saveEdit(laptop.root, (registry) => {
    const made = school(["Al", "Bo"], registry);
    made.save(made.club, ["Cy"]);
    return made;
  });
  await keepInitialClass(className, laptop.root);
  await laptop.link.start();
  return Object.assign(laptop, { a, club, editor: classRoster(laptop.roster, laptop.link, a) });
}

test("class link: a class's contest gets its people under pseudonyms, and the desk has the class for other machines", async (t) => {
  const { root, link, desk, a, personOf, teamOf, names } = await laptopOf(t);
  const registry = readRegistry(root);
  const record = registry.classes.get(a.id);
  const al = personOf("Al");
  assert.deepEqual(
    [names(), link.record, link.hasStarted, [...registry.contests]],
    [["Al", "Bo"], record, false, [["quiz", a.id]]],
  );
  assert.deepEqual(
    [desk.setting("class").get(), desk.section("person").versioned(al.id)],
    [{ record, hidesNames: true }, registry.people.versionOf(al.id)],
  );
  const { pseudonym } = teamOf("Al");
  assert.deepEqual(
    [pseudonym, existsSync(path.join(root, "initial-class.json"))],
    [`Pupil ${al.id.toUpperCase()}`, false],
  );
  link.onNotice({ type: "desk-changed" });
  const event = { rows: [{ name: pseudonym }] };
  assert.deepEqual(
    [link.named(event), link.named(pseudonym), link.named(null)],
    [{ rows: [{ name: "Al" }] }, "Al", null],
  );
  link.onNotice({ type: "progress" });
  assert.equal(link.named(event), link.named(event), "an event for many pages stays one object");
});

test("class link: a club's contest logs names, and a contest without a class is left alone", async (t) => {
  const { teamOf, root } = await laptopOf(t, "chess");
  assert.equal(teamOf("Cy").pseudonym, undefined);
  await assert.rejects(keepInitialClass("Latin", root), /Latin/);
  await keepInitialClass("9A", root);
  assert.ok(existsSync(path.join(root, "initial-class.json")));
  await keepInitialClass(null, root);
  assert.ok(!existsSync(path.join(root, "initial-class.json")));
  const alone = await machineOf(t);
  await alone.link.start();
  assert.deepEqual(
    [alone.rewrites, alone.link.record, alone.errors, readRegistry(alone.root)],
    [0, undefined, [], emptyRegistry()],
  );
  assert.equal(alone.link.departureOf("anyone"), undefined);
});

test("class link: a contest that joins a class later keeps logging names, and its folder leads to the class", async (t) => {
  const { root, link, teamOf } = await machineOf(t);
  const contest = hashOfText("quiz");
  const a = await saveEdit(root, (registry) => {
    const made = school(["Al"], registry);
    registry.contests.set("quiz", made.a.id).set(contest, made.a.id);
    return made.a;
  });
  await link.follow();
  assert.equal(teamOf("Al").pseudonym, undefined);
  await saveMembership(root, { role: "sage", contest, sages: [], source: "folder" });
  assert.deepEqual([classOfFolder(root, "folder"), classOfFolder(root, "other")], [a.id, undefined]);
});

test("class link: only an organizer's open contest follows, and it knows who has left", async (t) => {
  const laptop = await laptopOf(t);
  const { link, edit, names, a, personOf } = laptop;
  const rename = (name) => edit("al", (registry, al) => changePerson(registry, al, { name }));
  laptop.live = liveWith();
  await edit("Bo", (registry, bo) => movePerson(registry, bo, a));
  assert.deepEqual(
    ["Al", "Bo"].map((name) => link.departureOf(personOf(name).id)),
    [undefined, "left"],
  );
  await edit("Bo", (registry, bo) =>
    put(registry.people, { ...bo, places: { [a.id]: { hasLeft: true, isUndone: true } } }),
  );
  assert.equal(link.departureOf(personOf("Bo").id), "undone");
  laptop.isOrganizer = false;
  await rename("Ali");
  laptop.isOrganizer = true;
  link.stop();
  await rename("Alf");
  assert.deepEqual(names(), ["Al", "Bo"]);
  await link.follow();
  assert.deepEqual(names(), ["Alf", "Bo"]);
});

test("class link: a standby rebuilds the class from the desk, and both machines take each other's newer edits", async (t) => {
  const laptop = await laptopOf(t);
  const standby = await machineOf(t, laptop.desk);
  const notified = t.mock.fn(async () => {});
  t.after(followRegistry(standby.root, notified));
  await standby.link.follow();
  const { classes, contests } = readRegistry(standby.root);
  assert.deepEqual(
    [[...classes.values()], [...contests.keys()], standby.personOf("Bo")],
    [[laptop.link.record], ["quiz"], laptop.personOf("Bo")],
  );
  const saves = notified.mock.callCount();
  await standby.link.follow();
  assert.equal(notified.mock.callCount(), saves, "nothing is saved while nothing has changed");

  await saveEdit(standby.root, (registry) => saveClass(registry, { ...laptop.link.record, best: 2 }));
  for (const { link } of [standby, laptop]) await link.follow();
  assert.equal(readRegistry(laptop.root).classes.get(laptop.a.id).best, 2);
  await laptop.edit("Al", (registry, al) => mergePeople(registry, al, personNamed(registry, "Cy")));
  await standby.link.follow();
  assert.deepEqual([standby.personOf("Cy"), readRegistry(standby.root).erasing], [laptop.personOf("Cy"), new Set()]);
});

test("class link: an erasure wins over any later edit, and marks every contest of the other machine", async (t) => {
  const laptop = await laptopOf(t);
  const standby = await machineOf(t, laptop.desk);
  await standby.link.follow();
  const al = laptop.personOf("Al");
  const edited = { ...al, name: "Ali" };
  await saveEdit(standby.root, ({ people, contests }) => [people.set(al.id, edited), contests.set("exam", "other")]);
  await standby.link.follow();
  await saveEdit(laptop.root, (registry) => erase(registry, al.id));
  for (const { link } of [laptop, standby]) await link.follow();
  const { people, erasing } = readRegistry(standby.root);
  assert.deepEqual([people.get(al.id).mergedInto, [...erasing], laptop.names()], [null, ["quiz", "exam"], ["Bo"]]);
  assert.doesNotMatch(JSON.stringify(laptop.desk.entries()), /"Ali?\\"/);
});

test("class link: a newcomer joins a running contest, unless it is over, final, damaged or behind", async (t) => {
  const laptop = await laptopOf(t);
  const { link, desk, names, a } = laptop;
  const orders = [
    { at: 5, action: { type: "extend" } },
    { at: 7, action: { type: "extend" } },
    { at: 9, action: { type: "notice" } },
  ];
  laptop.live = liveWith({ orders });
  await saveEdit(laptop.root, (registry) => movePerson(registry, personNamed(registry, "Cy"), undefined, a));
  for (const [live, now = 0] of [
    [{ orders, blockAt: 7, durationMs: 1000 }],
    [{ blockAt: 6 }],
    [{ blockAt: 7 }, Date.now() + 7_200_000],
    [{ blockAt: 7, finalized: {} }],
    [{ blockAt: 7, teams: [["lost", { enrolled: true }]] }],
  ]) {
    Object.assign(laptop, { live: liveWith(live), now });
    await link.follow();
    assert.deepEqual([names(), desk.get("class-progress").value], [["Al", "Bo"], "7"], JSON.stringify(live));
  }
  laptop.live = liveWith({ blockAt: 7, teams: [[laptop.teamOf("Al").id, { enrolled: true }]] });
  await link.follow();
  assert.deepEqual([names().at(-1), link.hasStarted], ["Cy", true]);
});

test("class link: a reset signs devices out, except in a contest that can only be read", async (t) => {
  const laptop = await laptopOf(t);
  for (const [protocol, finalized, signsOut] of [
    [6, null, false],
    [7, null, true],
    [7, {}, true],
  ]) {
    Object.assign(laptop, { protocol, live: liveWith({ finalized }) });
    const before = laptop.teamOf("Al").login.loginKey;
    await laptop.edit("Al", (registry, al) => resetPerson(registry, al, ""));
    assert.equal(laptop.teamOf("Al").login.loginKey !== before, signsOut);
  }
});

test("class link: notices make it follow after 200 ms, and a machine without the log tries again every 3 s", async (t) => {
  const laptop = await laptopOf(t);
  const { link, errors } = laptop;
  t.mock.timers.enable({ apis: ["setTimeout"] });
  async function followsAfter(ms) {
    const { rewrites } = laptop;
    t.mock.timers.tick(ms);
    await new Promise(setImmediate);
    return laptop.rewrites - rewrites;
  }
  laptop.live = liveWith();
  await link.follow();
  for (const type of [
    "repair",
    "desk-changed",
    "roster",
    "latecomer",
    "caught-up",
    "authority-passed",
    "contest-changed",
  ]) {
    link.onNotice({ type, node: "someone" });
    link.onNotice({ type, node: "someone" });
    assert.deepEqual([await followsAfter(199), await followsAfter(1)], [0, 1], type);
  }
  link.onNotice({ type: "progress" });
  assert.equal(await followsAfter(200), 0);

  laptop.live = null;
  await assert.rejects(link.follow(), { code: "DIKAST_STARTING", message: /not received the contest's log/ });
  link.onNotice({ type: "roster" });
  assert.deepEqual([await followsAfter(200), await followsAfter(2999), await followsAfter(1)], [0, 0, 0]);
  link.stop();
  assert.deepEqual([await followsAfter(3000), errors], [0, ["DIKAST_STARTING", "DIKAST_STARTING"]]);
});

const outcomeOf = (plan) => [plan.rows.map(({ row, known }) => `${row.username} ${known?.name}`), plan.notes];

test("a class's roster: an import changes the class, and its preview changes nothing", async (t) => {
  const { editor, names, root } = await laptopOf(t);
  const rows = [rowOf("Bo"), rowOf("Di")];
  const expected = [["bo Bo", "di undefined"], ["This changes 9A in all of its contests."]];
  assert.deepEqual([outcomeOf(await editor.plan(rows)), names()], [expected, ["Al", "Bo"]]);
  assert.deepEqual([outcomeOf(await editor.import(rows)), names()], [expected, ["Al", "Bo", "Di"]]);
  assert.equal(readRegistry(root).lastChange.people.length, 1);
  assert.equal((await editor.plan([rowOf("Cy")])).notes.length, 2);
});

test("a class's roster: a person's details go to the class, and seats and visitors stay in the contest", async (t) => {
  const { editor, calls, teamOf, personOf, store } = await laptopOf(t);
  const id = await editor.add(rowOf("Di", { seat: "4" }));
  const namesake = await editor.add(rowOf("Al"));
  assert.deepEqual(
    [id, namesake, calls.splice(0)],
    [teamOf("Di").id, teamOf("Al (2)").id, [["change", [id], { seat: "4" }]]],
  );
  await editor.change([namesake], { name: "Al (2)", room: undefined });
  await editor.change([id], { name: "Dee" });
  assert.deepEqual([personOf("al2").name, personOf("di").name, calls], ["Al", "Dee", []]);
  await store.write([{ id: "visitor", name: "Visitor", login: null }]);
  const change = { country: "DEU", room: "1" };
  await editor.change([id, "visitor", "unknown"], change);
  assert.deepEqual(calls, [
    ["change", ["visitor", "unknown"], change],
    ["change", [id, "visitor", "unknown"], { room: "1" }],
  ]);
  assert.deepEqual([personOf("di").country, personOf("di").room, personOf("di").seat], ["DEU", undefined, undefined]);
  for (const same of [{ name: "X" }, { username: "x" }])
    await assert.rejects(editor.change([id, namesake], same), { code: "DIKAST_NAME_TAKEN", message: /several teams/ });
});

test("a class's roster: resetting all logins changes those of the class in one step, and leaves visitors to the contest", async (t) => {
  const laptop = await laptopOf(t);
  const { editor, calls, teamOf, personOf } = laptop;
  const passwords = () => ["Al", "Bo", "Cy"].map((name) => personOf(name).password);
  const before = passwords();
  await editor.resetAll([teamOf("Al").id, teamOf("Bo").id, "visitor"]);
  assert.deepEqual(
    passwords().map((password, index) => password !== before[index]),
    [true, true, false],
  );
  assert.equal(teamOf("Bo").login.password, personOf("Bo").password);
  assert.deepEqual(calls, [["resetAll", ["visitor"]]]);
});

test("a class's roster: resets and removals reach the class, but after the start only the contest can refuse one", async (t) => {
  const laptop = await laptopOf(t);
  const { editor, calls, teamOf, personOf, names } = laptop;
  const before = teamOf("Bo").id;
  const id = await editor.reset(before, "pear");
  assert.deepEqual(
    [id, id === before, isSamePassword(personOf("Bo").password, "pear")],
    [teamOf("Bo").id, false, true],
  );
  await editor.remove(teamOf("Al").id);
  assert.deepEqual([names(), await editor.reset("visitor", "plum")], [["Bo"], "from the roster"]);
  await editor.remove("visitor");
  laptop.live = liveWith({ finalized: {} });
  await editor.remove(id);
  assert.deepEqual(calls, [
    ["reset", "visitor", "plum"],
    ["remove", "visitor"],
    ["remove", id],
  ]);
  await assert.rejects(editor.add(rowOf("Di")), {
    code: "DIKAST_OVER",
    message: /^Di is in 9A now, but not in this contest/,
  });
});

test("pseudonyms: only whole ones are replaced, and what has none is not copied", () => {
  const pseudonym = pseudonymOf("3f9a61c07b2e99");
  assert.equal(pseudonym, "Pupil 3F9A61C07B2E");
  assert.deepEqual([pseudonym, `${pseudonym}0`, `A ${pseudonym}`, "Pupil 1"].map(isPseudonym), [
    true,
    false,
    false,
    false,
  ]);
  const rest = { text: `by ${pseudonym}`, none: null, count: 1, error: Object.assign(new Error("x"), { pseudonym }) };
  const reply = { rows: [pseudonym, "Bo"], rest };
  const named = withNames(reply, new Map([[pseudonym, "Al"]]));
  assert.deepEqual([named.rows, reply.rows[0]], [["Al", "Bo"], pseudonym]);
  assert.equal(named.rest, rest);
});

test("class link: two machines edit one person while apart: both edits count, and one field is a conflict", async (t) => {
  const laptop = await laptopOf(t);
  const standby = await machineOf(t);
  async function meet() {
    await standby.desk.merge(laptop.desk.entries());
    await laptop.desk.merge(standby.desk.entries());
    for (const { link } of [laptop, standby]) await link.follow();
  }
  await meet();
  await laptop.edit("al", (registry, al) => resetPerson(registry, changePerson(registry, al, { country: "DEU" }), ""));
  const { password } = laptop.personOf("al");
  await standby.edit("al", (registry, al) => changePerson(registry, al, { name: "Ali", country: "FRA" }));
  await standby.link.follow();
  await meet();
  for (const { personOf, teamOf, desk } of [laptop, standby]) {
    assert.deepEqual(
      [personOf("al").name, personOf("al").password, teamOf("Ali").login.password],
      ["Ali", password, password],
    );
    assert.deepEqual(
      desk.sections().flatMap(({ section }) => section.conflicts().map(({ field }) => field)),
      ["country"],
    );
  }
});

test("class link: a recovered machine has the desk before the log: it has the class's people at once", async (t) => {
  const laptop = await laptopOf(t);
  laptop.live = liveWith();
  await laptop.link.follow();
  const recovered = await machineOf(t, laptop.desk);
  await assert.rejects(recovered.link.follow(), { code: "DIKAST_STARTING" });
  assert.deepEqual(recovered.personOf("Al"), laptop.personOf("Al"));
});

test("class link: those who have left are on the desk only for a standby, which then has everyone", async (t) => {
  const laptop = await machineOf(t);
  laptop.hasStandby = false;
  await saveEdit(laptop.root, (registry) => {
    const { a, club, save } = school(["Al", "Bo"], registry);
    save(a, ["Al"]);
    save(club, ["Cy"]);
    registry.contests.set("quiz", a.id);
  });
  const standby = await machineOf(t, laptop.desk);
  for (const [hasStandby, expected] of [
    [false, ["Al"]],
    [true, ["Al", "Bo"]],
  ]) {
    laptop.hasStandby = hasStandby;
    for (const { link } of [laptop, standby]) await link.follow();
    assert.deepEqual(
      everyoneIn(readRegistry(standby.root))
        .map(({ name }) => name)
        .sort(),
      expected,
    );
  }
});
