/** The teams and the grade book that a class's people get. Derived keys are stored, so they must never change. */
import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import {
  mergePeople,
  movePerson,
  personForTeam,
  resetPerson,
  changePerson,
} from "../../../../src/classroom/store/editing/index.ts";
import { bookOf, contestsForBook, GRADES_FILE, put } from "../../../../src/classroom/store/index.ts";
import { defaultDetails, idOfKey } from "../../../../src/node/roster/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { contestIn, registered, rowOf, school } from "./school.ts";

const derived = (secret, purpose) => createHmac("sha256", secret).update(`dikast/class/${purpose}`).digest("hex");
const RETIRED_LOGIN = { username: "", password: "", isGenerated: false, issue: "retired" };

async function contestOf(rows, usual) {
  const own = school(rows);
  const contest = contestIn(own.registry, own.a.id, usual);
  const erase = (name) => put(own.registry.people, { id: own.person(name).id, revision: 0, mergedInto: null });
  return { ...own, ...contest, erase, teams: await contest.follow() };
}

test("teams: a person's team has their details, a derived key and a pseudonym, and keeps the contest's own fields", async () => {
  const details = { members: ["A"], category: "9a", organization: "Elm", country: "DEU", unofficial: true };
  const { teams, person, follow, store, registry, a } = await contestOf([
    "Bo",
    rowOf("Al", { ID: "S1", password: "pear", ...details }),
  ]);
  const { id, secret, listed } = person("Al");
  const key = derived(secret, "team/quiz");
  const issue = derived(secret, "issue").slice(0, 16);
  assert.deepEqual(teams[0], {
    id: idOfKey(key),
    name: "Al",
    ...details,
    login: { username: "al", password: "pear", isGenerated: false, issue, key, loginKey: null },
    listed: { ...listed, position: 1 },
    person: id,
    pseudonym: `Pupil ${id.toUpperCase()}`,
  });
  assert.deepEqual(teams[1].listed, { headings: [], rows: [], position: 0 });
  const seated = [{ ...teams[0], seat: "4", pseudonym: "Pupil 1" }, teams[1]];
  await store.write(seated);
  const { revision } = store;
  for (const hasStarted of [false, true]) assert.deepEqual(await follow({ hasStarted }), seated);
  assert.equal(store.revision, revision, "a second pass changes nothing");

  const other = contestIn(registry, a.id);
  assert.deepEqual(await other.follow({ takesNewcomers: false }), []);
  const [again] = await other.follow({ hasDropped: (team) => team === teams[0].id });
  assert.equal(again.login.key, derived(secret, key));
  const [next] = await contestIn(registry, a.id).follow({ contest: "exam" });
  assert.equal(next.login.key, derived(secret, "team/exam"));
});

test("teams: a reset gives a new key before the start, and afterwards a new login key", async () => {
  for (const situation of [{}, { canSignOut: false }, { hasStarted: false }]) {
    const { teams, person, follow, registry, store } = await contestOf([rowOf("Al", { password: "pear" })]);
    const [{ id, login }] = teams;
    await store.write([{ ...teams[0], seat: "4" }]);
    const { secret, password } = resetPerson(registry, person("Al"), "");
    const reset = { ...login, password, isGenerated: true, issue: derived(secret, "issue").slice(0, 16) };
    if (situation.hasStarted === false) reset.key = derived(secret, "team/quiz");
    else if (situation.canSignOut !== false) reset.loginKey = derived(secret, `login/${id}`);
    const after = await follow(situation);
    assert.deepEqual(
      [after.map((team) => [team.login, team.seat]), store.hasDropped(id)],
      [[[reset, "4"]], situation.hasStarted === false],
    );
  }
});

test("teams: a login that is older than the class is kept with its vault, unless its password differs", async () => {
  const { teams, person, registry, a } = await contestOf([rowOf("Al", { password: "pear" })]);
  const login = { username: "old", password: "pear", isGenerated: true, key: "key", loginKey: null };
  registry.teams.set("old", person("Al").id);
  async function loginAfter(password) {
    const { store, follow } = contestIn(registry, a.id);
    await store.write([registered("old", "Alf", { login: { ...login, password } })]);
    const revision = store.revisionOf("old");
    const [team] = await follow();
    assert.deepEqual([team.name, store.personOf("old"), store.revisionOf("old") > revision], ["Al", undefined, true]);
    return team.login;
  }
  assert.deepEqual(await loginAfter("pear"), { ...login, username: "al", issue: teams[0].login.issue });
  assert.equal((await loginAfter("plum")).loginKey, derived(person("Al").secret, "login/old"));
});

test("teams: someone who has left loses the team before the start, and keeps it afterwards", async () => {
  const { teams, person, follow, registry, a } = await contestOf(["Al"]);
  movePerson(registry, person("Al"), a);
  assert.deepEqual([await follow(), await contestIn(registry, a.id).follow()], [teams, []]);
  assert.deepEqual(await follow({ hasStarted: false }), []);
});

test("teams: an erased person's team goes before the start, and afterwards keeps only its key and its rank", async () => {
  for (const situation of [{}, { canSignOut: false }, { hasStarted: false }]) {
    const { teams, follow, erase, store } = await contestOf([rowOf("Al", { category: "9a", ID: "S1" })]);
    const [{ id, login, person, pseudonym }] = teams;
    const ranked = { hidden: true, unofficial: true, division: "Juniors" };
    await store.write([{ ...teams[0], ...ranked, seat: "14", externalId: "S1" }]);
    erase("Al");
    const name = `Erased ${id.slice(-6)}`;
    const loginKey = situation.canSignOut === false ? null : derived(login.issue, login.key);
    const retired = { ...RETIRED_LOGIN, key: login.key, loginKey };
    const left = {
      id,
      name,
      ...defaultDetails(name, null),
      ...ranked,
      login: retired,
      person,
      pseudonym,
      isErased: true,
    };
    for (const isUnofficial of [() => true, () => false])
      assert.deepEqual(await follow({ ...situation, isUnofficial }), situation.hasStarted === false ? [] : [left]);
  }
});

test("teams: a visitor who is merged into a pupil gets the pupil's name, but neither a login nor the pseudonym", async () => {
  for (const hasStarted of [false, true]) {
    const { teams, person, follow, registry, strangers } = await contestOf(["Al"]);
    strangers.push(...["visitor", "stranger"].map((id) => registered(id, id, { seat: id })));
    mergePeople(registry, personForTeam(registry, "visitor", "Ali"), person("Al"));
    const pseudonym = `Pupil ${derived("visitor", "pseudonym").slice(0, 12).toUpperCase()}`;
    const merged = { ...teams[0], id: "visitor", name: "Al (2)", seat: "visitor", login: null, pseudonym };
    assert.deepEqual(await follow({ hasStarted }), [teams[0], merged]);
  }
});

test("teams: of merged teams, the remaining person's own one keeps the login, and the others are signed out", async () => {
  const { teams, person, follow, registry } = await contestOf(["Al", "Bo", "Cy"]);
  for (const name of ["Al", "Bo"]) mergePeople(registry, person(name), person("Cy"));
  const [kept, ...retired] = await follow();
  assert.deepEqual(kept, teams[2]);
  assert.deepEqual(
    retired.map(({ name, login }) => [name, login.password, login.loginKey !== null]),
    [
      ["Cy (2)", "", true],
      ["Cy (3)", "", true],
    ],
  );
  assert.deepEqual(await follow({ hasStarted: false }), [kept]);
});

test("teams: namesakes keep their numbers in any order, and a visitor cannot take their name", async () => {
  const [first, second] = ["S1", "S2"].map((ID) => rowOf("Sam Elm", { ID }));
  const { follow, strangers, save, a, registry, person } = await contestOf([first, second]);
  save(a, [second, first]);
  strangers.push(registered("visitor", "Sam Elm"));
  const names = async () => (await follow()).map(({ name, listed }) => [name, listed?.rows[0][1]]);
  assert.deepEqual(await names(), [
    ["Sam Elm", "S1"],
    ["Sam Elm (2)", "S2"],
    ["Sam Elm (3)", undefined],
  ]);
  changePerson(registry, person((await follow())[0].person), { name: "Al" });
  assert.deepEqual((await names()).slice(0, 2), [
    ["Al", "S1"],
    ["Sam Elm", "S2"],
  ]);
});

test("teams: a team whose record is on its way from another machine is not renamed as a visitor", async () => {
  const { teams, follow, strangers, awaited } = await contestOf(["Al"]);
  strangers.push(registered("reset", "Al"));
  awaited.add("reset");
  assert.deepEqual(await follow(), teams);
});

const gradeOf = (team, person, submissions = 1) => ({
  team,
  person,
  name: team,
  submissions,
  cells: [{ micros: 1e6 }],
});
const gradesOf = (contest, teams) => ({
  contest,
  name: contest,
  startsAt: 1,
  hasPoints: true,
  problems: [{ maxMicros: 1e6 }],
  teams,
});
const peopleIn = (book) => book.rows.map(({ name, status }) => `${name}: ${status}`);

test("grade book: it lists members, those who have left and visitors with work, but no one who was erased", async () => {
  const { registry, a, b, person, save, erase } = await contestOf(["Al", "Bo", "Cy"]);
  save(b, ["Di", "Ed"]);
  const teams = ["Al", "Bo", "Cy", "Di"].map((name) => gradeOf(`${name}'s team`, person(name).id));
  const contests = [
    gradesOf("quiz", [...teams, gradeOf("idle", person("Ed").id, 0), gradeOf("Visitor", undefined, 0)]),
  ];
  registry.contests.set("quiz", a.id);
  movePerson(registry, person("Bo"), a, b);
  erase("Cy");
  const book = bookOf(registry, [a], contests, null);
  assert.deepEqual(peopleIn(book), ["Al: member", "Bo: left", "Di: unlisted", "Visitor: unlisted"]);
  assert.deepEqual(peopleIn(bookOf(registry, [a, b], [], null)), [
    "Al: member",
    "Di: member",
    "Ed: member",
    "Bo: member",
  ]);
});

const named = (count, prefix) => Array.from({ length: count }, (_, index) => `${prefix} ${index}`);

for (const [moved, others, from, to, bringsGrades] of [
  [2, 0, "a", "b", true],
  [3, 3, "a", "b", true],
  [3, 2, "a", "b", false],
  [1, 0, "a", "club", false],
  [1, 0, "club", "b", false],
] as const) {
  test(`grade book: ${moved} move from ${from} to ${others} others in ${to}: their grades ${bringsGrades ? "come along" : "stay"}`, () => {
    const own = school();
    const [stayer, ...movers] = own.save(own[from], named(moved + 1, "Old")).people;
    own.save(own[to], named(others, "New"));
    for (const mover of movers) movePerson(own.registry, mover, own[from], own[to]);
    own.registry.contests.set("old", own[from].id).set("new", own[to].id).set("missed", own[from].id);
    const ids = bringsGrades ? ["old", "new", "missed"] : ["new"];
    assert.deepEqual([...contestsForBook(own.registry, [own[to]])], ids);
    const grades = [stayer, ...movers].map(({ id }) => gradeOf(id, id));
    const book = bookOf(
      own.registry,
      [own[to]],
      [gradesOf("old", grades), gradesOf("missed", grades.slice(0, 1))],
      null,
    );
    assert.deepEqual(
      [book.contests.map(({ name }) => name), book.rows.length],
      [bringsGrades ? ["old"] : [], moved + others],
    );
  });
}

test("grades.json: a summary of an earlier release is read, and a damaged one counts as missing", async (t) => {
  const directory = await temporaryDirectory(t);
  const summary = { isCurrent: true, grades: { contest: "quiz", teams: [] } };
  for (const [saved, expected] of [
    [summary, summary],
    [{ ...summary, grades: {} }, undefined],
  ]) {
    writeFileSync(path.join(directory, "grades.json"), JSON.stringify(saved));
    assert.deepEqual(GRADES_FILE.read(directory), expected);
  }
});
