/** Changes to classes and people: imports, edits, moves and merges, and undoing them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { fingerprintOf } from "../../../../src/classroom/rules/roster/index.ts";
import {
  addPerson,
  changePerson,
  classLike,
  createClass,
  deleteClass,
  importList,
  mergePeople,
  movePerson,
  newClassFor,
  personForTeam,
  saveClass,
  undoEffects,
  undoLastChange,
} from "../../../../src/classroom/store/editing/index.ts";
import {
  classNamed,
  everyoneIn,
  isErased,
  isPerson,
  personBehind,
  put,
} from "../../../../src/classroom/store/index.ts";
import { mergesOf } from "../../../../src/classroom/store/records.ts";
import { fieldsOf } from "../../../../src/node/roster/index.ts";
import { copyOf, emptyRegistry, rowOf, rowsOf, school } from "./school.ts";

const DETAILS = { members: ["Al"], category: "9a", organization: "Elm School", country: "DEU", unofficial: true };
const linesOf = ({ summary }) => summary.map((change) => Object.values(change).join(" "));

test("classes: the id begins with a word of the name, and no two classes have the same name", () => {
  const { registry, a } = school();
  assert.partialDeepStrictEqual(classNamed(registry, "9a"), { id: a.id, name: "9A", kind: "class", best: null });
  for (const [name, word] of [
    ["(Year 10)", "year"],
    ["九年级", "club"],
    ["x".repeat(30), "x".repeat(20)],
  ])
    assert.match(createClass(registry, name, "club").id, new RegExp(`^${word}-[0-9a-f]{8}$`));
  assert.throws(() => createClass(registry, "9a", "club"), {
    code: "DIKAST_NAME_TAKEN",
    message: /already a class 9a$/,
  });
  saveClass(registry, { ...a, best: 3 });
  assert.equal(classNamed(registry, a.id).best, 3);
  assert.throws(() => classNamed(registry, "Latin"), /class/);
});

test("classes: one for a list is named after its class column, if that has one value", () => {
  const { registry } = school();
  const nameFor = (...categories) =>
    saveClass(
      registry,
      newClassFor(
        registry,
        categories.map((category) => rowOf("Al", { category })),
        "Quiz",
        "class",
      ),
    ).name;
  assert.deepEqual(
    [nameFor("9C", "", "9C"), nameFor("9A"), nameFor("9D", "9E"), nameFor()],
    ["9C", "9A (2)", "Quiz", "Quiz (2)"],
  );
});

test("classes: a list is a version of the class with which it shares more than half of its people, or its name", () => {
  const { registry, b, save } = school(["Al", "Bo", "Cy", "Di"]);
  const likeOf = (...rows) => classLike(registry, rowsOf(rows))?.name;
  assert.deepEqual(
    [likeOf("Al", "Bo", "Cy"), likeOf("Al", "Bo"), likeOf("Al", "Bo", "Cy", "X", "Y", "Z")],
    ["9A", undefined, undefined],
  );
  assert.deepEqual(
    [likeOf(rowOf("Al", { category: "9a" })), likeOf(rowOf("X", { category: "9a" }))],
    ["9A", undefined],
  );
  save(b, ["Al", "Bo", "Cy"]);
  assert.deepEqual([likeOf("Al", "Bo", "Cy"), likeOf("Al", "Bo", "Cy", "Di")], ["9B", "9A"]);
});

test("import: a new person is stored with the row's details, a login, and a place in the class", () => {
  const row = rowOf("Al Lee", { ID: "S1", username: "al", password: "pear", ...DETAILS });
  const { person, a } = school([row, "Bo Ray"]);
  const { id, revision, secret, ...stored } = person("al");
  const places = { [a.id]: { position: 0, hasLeft: false, row: fingerprintOf(row) } };
  assert.deepEqual(stored, { ...row, isGenerated: false, places });
  assert.match(`${id} ${secret} ${revision}`, /^[0-9a-f]{12} [0-9a-f]{64} \d{13}$/);
  assert.partialDeepStrictEqual(person("Bo Ray"), { username: "bo.ray", isGenerated: true, unofficial: false });
  assert.throws(() => person("Zed"), /person/);
});

test("import: a row changes the fields that it has, and its empty cells change nothing", () => {
  const { a, save, person } = school([rowOf("Al Lee", { ID: "S1" })]);
  const full = { username: "al", ...DETAILS };
  assert.deepEqual(linesOf(save(a, [rowOf("Al Lee", full)])), ["changed Al Lee"]);
  const before = person("al");
  assert.partialDeepStrictEqual(before, { ...full, listed: { rows: [["Al Lee", "S1"]] } });
  assert.deepEqual([linesOf(save(a, ["Al Lee"])), person("al")], [[], before]);
  assert.deepEqual(linesOf(save(a, [rowOf("Ali Lee", { ID: "S1", unofficial: false })])), ["renamed Ali Lee Al Lee"]);
  assert.equal(person("al").unofficial, false);
});

const MERGE_NOTE = "If someone who leaves is on the new list with another spelling, merge the two afterwards.";

for (const [mode, names, changes, notes] of [
  ["replace", ["(Al)", "Di", "(Bo)", "Cy"], ["added Di", "left Al", "left Bo"], [MERGE_NOTE]],
  ["replay", ["(Al)", "Di", "(Bo)", "Cy"], ["added Di", "left Al", "left Bo"], [MERGE_NOTE]],
  ["add", ["Al", "Bo", "Cy", "Di"], ["added Di"], []],
  ["past", ["Al", "Bo", "Cy", "(Di)"], ["added Di"], []],
] as const) {
  test(`import: Al, Bo and Cy get the list Di, Cy in the mode ${mode}: the class is ${names.join(", ")}`, () => {
    const { a, save, namesIn } = school(["Al", "Bo", "Cy"]);
    const imported = save(a, ["Di", "Cy"], mode);
    assert.deepEqual([namesIn(a), linesOf(imported), imported.notes], [names, changes, notes]);
  });
}

test("import: only a contest's own roster replaces a password, and an earlier contest changes no one", () => {
  for (const [mode, password, resets, category, note] of [
    ["replace", "old", undefined, "9a", "Al keeps the present password, although this list has another one."],
    ["past", "old", undefined, "", "Al keeps the present password, although this list has another one."],
    ["replay", "new", 1, "9a", "Al has several passwords. Only the latest will work."],
  ]) {
    const { a, save, person } = school([rowOf("Al", { password: "old" })]);
    for (const same of ["", "old"]) assert.deepEqual(save(a, [rowOf("Al", { password: same })], mode).notes, []);
    const { notes } = save(a, [rowOf("Al", { password: "new", category: "9a" })], mode);
    const al = person("Al");
    assert.deepEqual([notes, al.password, al.resets, al.category], [[note], password, resets, category], mode);
  }
});

test("import: guesses and dropped columns are noted, and leaving alone is not", () => {
  const { a, b, save } = school(["Al", "Al", "Bo"]);
  assert.deepEqual(save(a, ["Al", "Al"]).notes, [
    "Several people are called Al, so they are matched in the order of the list.",
  ]);
  assert.deepEqual(save(b, [rowOf("Bo", { room: "1", seat: "2" })]).notes, [
    'These fields are not imported: "Room", "Seat". A class does not keep them; set them in a contest with `dikast team edit`.',
    "Bo is added beside the namesake bo. If they are one person, merge them.",
  ]);
});

test("import: a username that the list gives to someone else is a question, and its owner gets another", () => {
  const { a, b, save, person, registry } = school([rowOf("Al Lee", { ID: "S1", username: "pc1" })]);
  save(b, [rowOf("Cy Fox", { username: "pc1" })]);
  const rows = [rowOf("Bo Ray", { ID: "S2", username: "PC1", category: "9a" })];
  const [{ candidates, ...question }] = importList(copyOf(registry), a, rows, "add").questions;
  assert.partialDeepStrictEqual(question, { row: 1, name: "Bo Ray", details: "ID S2, PC1, 9a", reason: "username" });
  assert.deepEqual(
    [candidates.map(({ name }) => name), question.suggestion, question.answer],
    [["Al Lee"], "new", null],
  );
  const past = copyOf(registry);
  assert.deepEqual(importList(past, a, rows, "past").notes, []);
  assert.deepEqual(save(a, rows, "add", { 1: "new" }).notes, [
    "Al Lee gets the username al.lee, because the list gives theirs to someone else.",
  ]);
  assert.deepEqual(
    ["Al Lee", "Bo Ray", "Cy Fox"].map((name) => person(name).username),
    ["al.lee", "PC1", "pc1"],
  );
  undoLastChange(registry);
  assert.deepEqual(
    everyoneIn(registry).map(({ username }) => username),
    ["pc1", "pc1"],
  );
});

const AL = { ID: "S100", category: "9a" };

for (const [situation, target, row, reason, change, stays] of [
  ["with the same class column joins", "b", AL, undefined, "joined Al", true],
  ["without a class column joins", "b", { ID: "S100" }, undefined, "joined Al", true],
  ["with another class column moves", "b", { ...AL, category: "9b" }, "other-class", "moved Al 9A", false],
  ["with another class column joins a club", "club", { ...AL, category: "9b" }, undefined, "joined Al", true],
  ["with another username joins", "b", { ...AL, username: "al2" }, "other-class", "joined Al", true],
  ["with his own username joins", "b", { ...AL, username: "AL" }, undefined, "joined Al", true],
] as const) {
  test(`import: a pupil of 9A on another list ${situation}`, () => {
    const own = school([rowOf("Al", AL)]);
    const { id } = own.person("Al");
    const imported = importList(own.registry, own[target], [rowOf("Al", row)], "replace");
    const candidates = [{ id, name: "Al", username: "al", details: "ID S100, al, 9A" }];
    assert.deepEqual(
      imported.questions.map((question) => [question.reason, question.candidates, question.suggestion]),
      reason === undefined ? [] : [[reason, candidates, id]],
    );
    assert.deepEqual(
      [linesOf(imported), own.namesIn(own.a), own.namesIn(own[target])],
      [[change], [stays ? "Al" : "(Al)"], ["Al"]],
    );
    const { username, category } = own.person("Al");
    assert.deepEqual([username, category], reason === undefined ? ["al", "9a"] : [row.username ?? "al", row.category]);
    const again = importList(own.registry, own[target], [rowOf("Al", row)], "replace");
    assert.deepEqual([again.questions, again.summary], [[], []]);
  });
}

test("import: a pupil without a class column, or in two classes, has not moved", () => {
  for (const [first, isInBoth] of [
    [{ ID: "S100" }, false],
    [AL, true],
  ]) {
    const { registry, b, save } = school([rowOf("Al", first)]);
    if (isInBoth) save(b, [rowOf("Al", first)]);
    const third = createClass(registry, "9C", "class");
    assert.deepEqual(linesOf(save(third, [rowOf("Al", { ...AL, category: "9c" })])), ["joined Al"]);
  }
});

test("import: a login identifies a pupil of another class only with his name, and only if it is his alone", () => {
  const login = { username: "pc1", password: "pear" };
  for (const [password, name, change] of [
    ["plum", "Al", "joined Al"],
    ["plum", "Bo", "added Bo"],
    ["pear", "Al", "added Al"],
  ]) {
    const { b, save } = school([rowOf("Al", login), rowOf("Cy", { password })]);
    assert.deepEqual(linesOf(save(b, [rowOf(name, login)])), [change]);
  }
});

test("import: a former member is a question that says where he was, and it must be answered", () => {
  const { registry, a, save, namesIn } = school(["Al", "Bo"]);
  save(a, ["Bo"]);
  const [{ reason, candidates }] = importList(copyOf(registry), a, rowsOf(["Al"]), "add").questions;
  assert.deepEqual([reason, candidates.map(({ details }) => details)], ["unclear", ["al, 9A (left)"]]);
  assert.deepEqual([linesOf(save(a, ["Al"], "add", { 1: "AL" })), namesIn(a)], [["joined Al"], ["Al", "Bo"]]);
});

test("limits: a class has at most 25000 people, and a person's record must fit into the shared map", (t) => {
  const { registry, a, person } = school(["Al"]);
  const tooMany = { code: "DIKAST_TOO_MANY", message: "a class can have at most 25000 people" };
  assert.throws(() => importList(registry, a, Array(25_001).fill(rowOf("Bo")), "replace"), tooMany);
  assert.throws(() => importList(registry, a, Array(25_000).fill(rowOf("Bo")), "add"), tooMany);
  const al = person("Al");
  const withLength = (length) => ({ country: "x".repeat(length - JSON.stringify(fieldsOf(al)).length) });
  changePerson(registry, al, withLength(2900));
  assert.throws(() => changePerson(registry, al, withLength(2901)), {
    code: "DIKAST_TOO_MANY",
    message: /^Al has too many columns/,
  });
  t.mock.method(registry.people, "countIn", () => 25_000);
  assert.throws(() => movePerson(registry, { ...al, places: {} }, undefined, a), tooMany);
});

test("adding: a person comes last, with the class's category and columns, and needs a free username", () => {
  const listed = { headings: ["Name", "Class", "ID"], rows: [["Al", "9a", "S1"]] };
  const { registry, a, b, namesIn } = school(["Di", rowOf("Al", { category: "9a", listed })]);
  const bo = addPerson(registry, a.id, rowOf("Bo"), { " id ": "S2", Phone: "1" });
  assert.deepEqual(
    [bo.category, bo.listed, bo.places],
    [
      "9a",
      { headings: ["Name", "Class", "ID", "Phone"], rows: [["Bo", "9a", "S2", "1"]] },
      { [a.id]: { position: 2, hasLeft: false } },
    ],
  );
  assert.equal(addPerson(registry, a.id, rowOf("Cy", { category: "guest" })).category, "guest");
  const taken = { code: "DIKAST_NAME_TAKEN", message: "Al already has the username AL" };
  assert.throws(() => addPerson(registry, a.id, rowOf("Ed", { username: "AL" })), taken);
  assert.throws(() => changePerson(registry, bo, { username: "AL" }), taken);
  assert.equal(changePerson(registry, bo, { username: "BO" }).username, "BO");
  const ed = addPerson(registry, b.id, rowOf("Ed", { username: "AL" }));
  assert.deepEqual([ed.listed, ed.places[b.id].position, namesIn(a)], [undefined, 0, ["Di", "Al", "Bo", "Cy"]]);
});

for (const [headings, cells, change, expected] of [
  ["First name,Last name", "Mary Ann,van Dyke", { name: "Mary Jo van Dyke" }, "Mary Jo,van Dyke"],
  ["First name,Last name", "Mary Ann,van Dyke", { name: "Mary Ann de Wit" }, "Mary Ann,de Wit"],
  ["First name,Last name", "Mary Ann,van Dyke", { name: "Jo de Wit" }, "Jo de,Wit"],
  ["First name,Last name", "Mary Ann,van Dyke", { name: "Jo" }, ",Jo"],
  ["Pupils of 9A", "van Dyke", { name: "Jo" }, "Jo"],
  ["Name,Note", "van Dyke,Mary Ann van Dyke", { name: "Jo" }, "Jo,Jo"],
  ["Team,Name", "Owls,Al", { name: "Bats" }, "Bats,Al"],
  ["Team,Class", "Owls,a", { category: "b", name: undefined }, "Owls,b"],
  ["Name,Username,Class,School,Country", "M,u,c,s,n", { username: "U", country: "N" }, "M,U,c,s,N"],
  ["Name,Username,Class,School,Country", "M,u,c,s,n", { category: "C", organization: "S" }, "M,u,C,S,n"],
] as const) {
  test(`editing: ${JSON.stringify(change)} makes the list's cells ${cells} under ${headings} into ${expected}`, () => {
    const listed = { headings: headings.split(","), rows: [cells.split(",")] };
    const { registry, person } = school([rowOf("Mary Ann van Dyke", { listed })]);
    assert.deepEqual(changePerson(registry, person("Mary Ann van Dyke"), change).listed.rows, [expected.split(",")]);
  });
}

test("moving: a pupil takes the new class's category, and one who only joins keeps his own", () => {
  const { registry, a, b, club, save, person, namesIn } = school(
    ["Al", "Bo", "Cy"].map((name) => rowOf(name, { category: "9a" })),
  );
  save(b, [rowOf("Di", { category: "9b", username: "al" })]);
  assert.equal(movePerson(registry, person("Bo"), undefined, b).category, "9a");
  assert.equal(movePerson(registry, person("Bo"), b).category, "9a");
  assert.equal(movePerson(registry, person(everyoneIn(registry)[0].id), a, b).category, "9b");
  assert.equal(movePerson(registry, person("Cy"), a, club).category, "9a");
  movePerson(registry, person("Di"), undefined, b);
  assert.deepEqual([a, b, club].map(namesIn), [["(Al)", "Bo", "(Cy)"], ["Di", "(Bo)", "Al"], ["Cy"]]);
  assert.throws(() => movePerson(registry, person("Cy"), a), { code: "DIKAST_NOT_FOUND", message: "Cy is not in 9A" });
});

test("merging: one person keeps the name and the login, and gets the other's classes, teams and columns", () => {
  const { registry, a, b, save, person, namesIn } = school(["Al", "Bo", rowOf("Ali", { ID: "S1" })]);
  save(b, [rowOf("Ali", { ID: "S1" })]);
  const [al, ali] = [person("al"), person("ali")];
  assert.throws(() => mergePeople(registry, al, al), { code: "DIKAST_AMBIGUOUS", message: /both names mean Al;/ });
  const merged = mergePeople(registry, ali, al);
  assert.deepEqual(
    [merged.password, merged.listed, namesIn(a), namesIn(b)],
    [al.password, ali.listed, ["Al", "Bo"], ["Al"]],
  );
  assert.equal(merged.places[a.id].position, 0);
  const visitor = personForTeam(registry, "team", "Visitor");
  assert.deepEqual([visitor.username, visitor.isGenerated, visitor.places], ["visitor", true, {}]);
  mergePeople(registry, visitor, person("al"));
  assert.deepEqual(
    [personBehind(registry, "team", "other").id, personBehind(registry, "x", ali.id).id],
    [al.id, al.id],
  );
  assert.deepEqual(person("al").listed, ali.listed);
  const tombstone = registry.people.get(ali.id);
  assert.deepEqual([isPerson(tombstone), isErased(tombstone), personBehind(registry, "x")], [false, false, undefined]);
});

test("records: a revision grows with each change, also on a slow clock, and opposite merges end", (t) => {
  t.mock.method(Date, "now", () => 100);
  const registry = emptyRegistry();
  const revisionAfter = (record) => (put(registry.people, record), registry.people.get(record.id).revision);
  const one = { ...school(["Al"]).person("Al"), id: "1" };
  assert.deepEqual([one, one, { ...one, name: "Ali" }].map(revisionAfter), [100, 100, 101]);
  put(registry.people, { id: "1", revision: 0, mergedInto: "2" });
  put(registry.people, { id: "2", revision: 0, mergedInto: "1" });
  assert.deepEqual(
    mergesOf(registry, "1").map(({ id }) => id),
    ["1", "2"],
  );
});

test("undoing: its effects are told beforehand, and telling them changes nothing", () => {
  const same = ["Fay", rowOf("Gus", { category: "a" })];
  const { registry, a, save, namesIn } = school(["Al", rowOf("Bo Ray", { ID: "S2" }), "Cy", "Di", ...same]);
  save(a, [rowOf("Bob Ray", { ID: "S2" }), rowOf("Cy", { username: "c" }), rowOf("Di", { ID: "S4" }), "Ed", ...same]);
  const before = [registry.people.revision, structuredClone(registry.lastChange)];
  assert.deepEqual(undoEffects(registry), { leave: ["Ed"], return: ["Al"], revert: ["Bob Ray → Bo Ray", "Cy", "Di"] });
  assert.deepEqual([registry.people.revision, registry.lastChange], before);
  assert.partialDeepStrictEqual(undoLastChange(registry), { type: "import", name: "9A" });
  assert.deepEqual([namesIn(a), everyoneIn(registry).length], [["Al", "Bo Ray", "Cy", "Di", "Fay", "Gus"], 6]);
  assert.throws(() => undoEffects(registry), { code: "DIKAST_NOT_FOUND" });
});

test("undoing: a newcomer is only hidden if the class has contests, and stays in a class that he joined since", () => {
  const { registry, a, b, save, person, namesIn } = school(["Al"]);
  registry.contests.set("quiz", a.id);
  save(a, ["Al", "Bo"]);
  save(a, ["Al", "Bo"]);
  movePerson(registry, person("Bo"), undefined, b);
  undoLastChange(registry);
  assert.deepEqual([namesIn(a), namesIn(b)], [["Al"], ["Bo"]]);
  assert.deepEqual(person("Bo").places[a.id], { position: 1, hasLeft: true, isUndone: true });
});

test("undoing: a restored username is taken from the person who has got it since", () => {
  const { registry, a, save, person } = school([rowOf("Al", { username: "pc1" })]);
  save(a, [rowOf("Al", { username: "pc2" })]);
  addPerson(registry, a.id, rowOf("Bo", { username: "pc1" }));
  undoLastChange(registry);
  assert.deepEqual([person("Al").username, person("Bo").username], ["pc1", "bo"]);
});

test("undoing: a merge gives the teams back, but never revives someone who was erased since", () => {
  for (const isErasedSince of [false, true]) {
    const { registry, person } = school(["Al", "Bo"]);
    const { id } = person("Al");
    mergePeople(registry, person("Al"), person("Bo"), ["team"]);
    if (isErasedSince)
      for (const each of [id, person("Bo").id]) put(registry.people, { id: each, revision: 0, mergedInto: null });
    else assert.deepEqual(undoEffects(registry), { leave: [], return: ["Al"], revert: [] });
    undoLastChange(registry);
    assert.deepEqual([everyoneIn(registry).length, registry.teams.get("team")], [isErasedSince ? 0 : 2, id]);
  }
});

test("deleting a class: those who are in no other class go with it, and undoing brings everything back", () => {
  const { registry, a, b, club, save, person, namesIn } = school(["Al", "Bo"]);
  save(b, ["Cy"]);
  movePerson(registry, person("Bo"), undefined, b);
  const al = person("Al");
  deleteClass(registry, a);
  assert.deepEqual(
    [everyoneIn(registry).map(({ name }) => name), Object.keys(person("Bo").places)],
    [["Bo", "Cy"], [b.id]],
  );
  assert.deepEqual([registry.classes.has(a.id), registry.lastChange.deleted.people], [false, [al]]);
  registry.people.set(al.id, { ...al, name: "Al, from a restored contest" });
  assert.partialDeepStrictEqual(undoLastChange(registry), { type: "deletion", name: "9A" });
  assert.deepEqual(
    [namesIn(a), namesIn(b)],
    [
      ["Al, from a restored contest", "Bo"],
      ["Cy", "Bo"],
    ],
  );
  deleteClass(registry, club);
  assert.equal(undoLastChange(registry).name, "Chess");
  deleteClass(registry, club);
  assert.deepEqual([...registry.classes.keys()], [b.id, a.id]);
});

test("editing: a new column is added beside the person's other cells, and the cells that a newcomer lacks are empty", () => {
  const listed = { headings: ["Name", "Phone"], rows: [["Al", "1"]] };
  const { registry, a, person } = school([rowOf("Al", { listed }), "Bo"]);
  const cellsAfter = (name) => changePerson(registry, person(name), {}, { Locker: "7" }).listed.rows;
  assert.deepEqual(addPerson(registry, a.id, rowOf("Cy")).listed.rows, [["Cy", ""]]);
  assert.deepEqual([cellsAfter("Al"), cellsAfter("Bo")], [[["Al", "1", "7"]], [["Bo", "7"]]]);
});

test("deleting a class: a visitor who is in no class stays", () => {
  const { registry, a } = school(["Al"]);
  personForTeam(registry, "team", "Visitor");
  deleteClass(registry, a);
  assert.deepEqual(
    everyoneIn(registry).map(({ name }) => name),
    ["Visitor"],
  );
});

test("import: namesakes whom nothing tells apart are matched in the order of the class, not of their creation", () => {
  const { registry, a, save } = school(["Al", "Al"]);
  const [first, second] = everyoneIn(registry);
  put(registry.people, { ...first, places: { [a.id]: { ...first.places[a.id], position: 2 } } });
  assert.deepEqual(
    save(a, ["Al", "Al"]).people.map(({ id }) => id),
    [second.id, first.id],
  );
});
