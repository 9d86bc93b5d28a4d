/** The teams and the grade book that a class's people get. Derived keys are stored, so they must never change. */
import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { mergePeople, movePerson, personForTeam, resetPerson } from "../../../../src/classroom/store/editing/index.ts";
import { bookOf, contestsForBook, GRADES_FILE, put } from "../../../../src/classroom/store/index.ts";
import { teamsFor } from "../../../../src/classroom/store/teams.ts";
import { defaultDetails, idOfKey } from "../../../../src/node/roster/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { rowOf, school } from "./school.ts";

const derived = (secret, purpose) => createHmac("sha256", secret).update(`dikast/class/${purpose}`).digest("hex");
const RETIRED_LOGIN = { username: "", password: "", isGenerated: false, issue: "retired" };

function contestOf(rows) {
  const own = school(rows);
  const usual = { contest: "quiz", classId: own.a.id, hidesNames: true, hasStarted: true, takesNewcomers: true };
  const follow = (teams, situation) =>
    teamsFor(own.registry, teams, { ...usual, canSignOut: true, hasDropped: () => false, ...situation });
  const erase = (name) => put(own.registry.people, { id: own.person(name).id, revision: 0, mergedInto: null });
  return { ...own, follow, erase, teams: follow([]).records };
}

test("teams: a person's team has their details, a derived key and a pseudonym, and keeps the contest's own fields", () => {
  const details = { members: ["A"], category: "9a", organization: "Elm", country: "DEU", unofficial: true };
  const { teams, person, follow } = contestOf(["Bo", rowOf("Al", { ID: "S1", password: "pear", ...details })]);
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
  for (const hasStarted of [false, true])
    assert.deepEqual(follow(seated, { hasStarted }), { records: seated, removed: [] });
  assert.equal(follow([], { hasDropped: (team) => team === teams[0].id }).records[0].login.key, derived(secret, key));
  assert.deepEqual(follow([], { takesNewcomers: false }), { records: [], removed: [] });
});

test("teams: a reset gives a new key before the start, and afterwards a new login key", () => {
  const { teams, person, follow, registry } = contestOf([rowOf("Al", { password: "pear" })]);
  const [{ id, login }] = teams;
  const { secret, password } = resetPerson(registry, person("Al"), "");
  const reset = { ...login, password, isGenerated: true, issue: derived(secret, "issue").slice(0, 16) };
  assert.deepEqual(follow(teams).records[0].login, { ...reset, loginKey: derived(secret, `login/${id}`) });
  assert.deepEqual(follow(teams, { canSignOut: false }).records[0].login, reset);
  const { records, removed } = follow([{ ...teams[0], seat: "4" }], { hasStarted: false });
  assert.deepEqual(
    [records[0].login, records[0].seat, removed],
    [{ ...reset, key: derived(secret, "team/quiz") }, "4", [id]],
  );
});

test("teams: a login that is older than the class is kept with its vault, unless its password differs", () => {
  const { teams, person, follow, registry } = contestOf([rowOf("Al", { password: "pear" })]);
  const login = { username: "old", password: "pear", isGenerated: true, key: "key", loginKey: null };
  registry.teams.set("old", person("Al").id);
  const loginAfter = (password) => follow([{ id: "old", name: "Al", login: { ...login, password } }]).records[0].login;
  assert.deepEqual(loginAfter("pear"), { ...login, username: "al", issue: teams[0].login.issue });
  assert.equal(loginAfter("plum").loginKey, derived(person("Al").secret, "login/old"));
});

test("teams: someone who has left loses the team before the start, and keeps it afterwards", () => {
  const { teams, person, follow, registry, a } = contestOf(["Al"]);
  movePerson(registry, person("Al"), a);
  assert.deepEqual(follow(teams, { hasStarted: false }), { records: [], removed: [teams[0].id] });
  assert.deepEqual([follow(teams).records, follow([]).records], [teams, []]);
});

test("teams: an erased person's team goes before the start, and afterwards keeps only its key and pseudonym", () => {
  const { teams, follow, erase } = contestOf([rowOf("Al", { category: "9a", ID: "S1" })]);
  const [{ id, login, person, pseudonym }] = teams;
  erase("Al");
  assert.deepEqual(follow(teams, { hasStarted: false }), { records: [], removed: [id] });
  const name = `Erased ${id.slice(-6)}`;
  const retired = { ...RETIRED_LOGIN, key: login.key, loginKey: derived(login.issue, login.key) };
  const records = [{ id, name, ...defaultDetails(name, null), login: retired, person, pseudonym, isErased: true }];
  for (const before of [teams, records]) assert.deepEqual(follow(before), { records, removed: [] });
  assert.equal(follow(teams, { canSignOut: false }).records[0].login.loginKey, null);
  const older = [{ ...teams[0], login: { ...login, issue: undefined } }];
  assert.notEqual(
    follow(older).records[0].login.loginKey,
    follow(older).records[0].login.loginKey,
    "no one can derive it",
  );
});

test("teams: a visitor who is merged into a pupil gets the pupil's name, but neither a login nor the pseudonym", () => {
  const { teams, person, follow, registry } = contestOf(["Al"]);
  const [visitor, stranger] = ["visitor", "stranger"].map((id) => ({ id, name: id, login: null, seat: id }));
  mergePeople(registry, personForTeam(registry, "visitor", "Ali"), person("Al"));
  const pseudonym = `Pupil ${derived("visitor", "pseudonym").slice(0, 12).toUpperCase()}`;
  const merged = { ...teams[0], id: "visitor", name: "Al (2)", seat: "visitor", login: null, pseudonym };
  for (const hasStarted of [false, true])
    assert.deepEqual(follow([stranger, visitor, ...teams], { hasStarted }), {
      records: [teams[0], merged],
      removed: [],
    });
  assert.deepEqual(follow([visitor]).records, [teams[0], merged]);
  assert.deepEqual(follow([visitor], { takesNewcomers: false }).records, [{ ...merged, name: "Al" }]);
});

test("teams: of two merged teams, the remaining person's own one keeps the login, and else the one that still has one", () => {
  const { teams, person, follow, registry } = contestOf(["Al", "Bo", "Cy"]);
  const withLogin = (own) => follow(own).records.flatMap(({ id, login }) => (login.issue === "retired" ? [] : id));
  const [al, bo, cy] = teams;
  for (const name of ["Al", "Bo"]) mergePeople(registry, person(name), person("Cy"));
  assert.deepEqual(withLogin(teams), [cy.id]);
  assert.deepEqual(withLogin([{ ...al, login: { ...al.login, issue: "retired" } }, bo]), [bo.id]);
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

test("grade book: it lists members, those who have left and visitors with work, but no one who was erased", () => {
  const { registry, a, b, person, save, erase } = contestOf(["Al", "Bo", "Cy"]);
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
