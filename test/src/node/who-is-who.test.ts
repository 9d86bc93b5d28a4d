/** Imports never give a person's login and marks to someone else without a question, and can be undone. */
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  addPerson,
  createClass,
  deleteClass,
  importList,
  importUndoably,
  mergePeople,
  resetPerson,
  undoLastChange,
} from "../../../src/classroom/store/editing/index.ts";
import { everyoneIn, membersOf, peopleOf } from "../../../src/classroom/store/index.ts";
import { contestIn, copyOf, emptyRegistry } from "../classroom/store/school.ts";
import { planImport } from "./roster/plans.ts";
import { readRoster } from "../../../src/classroom/lists/index.ts";
import { dice } from "../../support/dice.ts";
import { sized } from "../../support/forms.ts";

const read = async (text) => await readRoster([{ name: "list.csv", bytes: Buffer.from(text.replaceAll("|", "\n")) }]);
const rowsOf = async (text) => (await read(text)).rows;
const recordsOf = (people) => people.map((person) => ({ ...person, revision: 0 }));

function school() {
  const registry = emptyRegistry();
  const [a, b] = ["9A", "9B"].map((name) => createClass(registry, name, "class"));
  const save = async (record, text, answers) =>
    importUndoably(registry, record, await rowsOf(text), "replace", answers);
  const preview = async (record, text) => importList(copyOf(registry), record, await rowsOf(text), "replace");
  return { registry, a, b, save, preview };
}

/** 9A's list, the class and the text of the next list, and for each row its earlier row, "new" or its question. */
const CASES = {
  "shifted usernames": [
    "Name,Username|Bo Ray,pc1|Cy Fox,pc2",
    "a",
    "Name,Username|Al Lee,pc1|Bo Ray,pc2|Cy Fox,pc3",
    ["username", "username", 1],
  ],
  "twins who swap IDs": [
    "Name,ID|Daniel Lee,S1|Daniela Lee,S2",
    "a",
    "Name,ID|Daniel Lee,S2|Daniela Lee,S1",
    ["unclear", "unclear"],
  ],
  "an ID with another name": ["Name,ID|Al Lee,S1", "a", "Name,ID|Bo Lee,S1", ["unclear"]],
  "a namesake with another short ID": ["Name,Student ID|Al Lee,7", "a", "Name,Student ID|Al Lee,8", ["new"]],
  "another Código": ["Nombre,Código|Al Lee,40017", "a", "Nombre,Código|Al Lee,51234", ["new"]],
  "IDs with a year": ["Name,Student ID (2026)|Al Lee,S1", "a", "Name,Student ID (2026)|Al Lee,S2", ["new"]],
  "an assignment numbered like a year": ["Name,Valid ID (2026)|Al Lee,90", "a", "Name,Valid ID (2026)|Al Lee,100", [0]],
  "IDs under an unknown heading": ["Name,Legajo|Al Lee,40017", "a", "Name,Legajo|Al Lee,51234", ["unclear"]],
  "a new postal code": ["Name,Código postal|Al Lee,40017", "a", "Name,Código postal|Al Lee,51234", [0]],
  "one of two namesakes": ["Name|Al Lee|Al Lee", "a", "Name|Al Lee", ["unclear"]],
  "rounded IDs": [
    "Name,ID|Al Lee,202600120011|Bo Ray,202600120012",
    "a",
    "Name,ID|Bo Ray,2.026E+11|Al Lee,202600000000",
    [1, 0],
  ],
  "a sibling's address": ["Name,Email|Al Lee,lee@example.org", "b", "Name,Email|Bo Lee,lee@example.org", ["new"]],
  "a roll number": ["Roll No,Name|101,Al Lee", "b", "Roll No,Name|101,Al Lee", ["new"]],
  "an equal mark": [
    "Name,Prime number,Valid ID (5101)|Al Lee,100,100",
    "b",
    "Name,Prime number,Valid ID (5101)|Al Lee,100,100",
    ["new"],
  ],
  "a second course": ["Name,ID|Al Lee,S1", "b", "Name,ID|Al Lee,S1", [0]],
  "a new spelling in another class": ["Name,ID|Al Lee,S1", "b", "Name,ID|Ali Lee,S1", ["unclear"]],
  "a move": ["Name,ID,Class|Al Lee,S1,9A", "b", "Name,ID,Class|Al Lee,S1,9B", ["other-class"]],
};

for (const [name, [first, target, second, expected]] of Object.entries(CASES)) {
  test(`who is who: ${name}`, async () => {
    const own = school();
    const earlier = new Map((await own.save(own.a, first)).people.map(({ id }, index) => [id, index]));
    const { people, questions } = await own.preview(own[target], second);
    assert.deepEqual(
      people.map(({ id }, at) => questions.find(({ row }) => row === at + 1)?.reason ?? earlier.get(id) ?? "new"),
      expected,
    );
    if (questions.length > 0) await assert.rejects(own.save(own[target], second), /these rows: 1 \(/);
  });
}

const COLUMNS = {
  "Student ID": ({ id }, _, damage) => damage(id),
  Email: ({ name }) => `${name.split(" ")[1]}@example.org`,
  "Roll No": (_, index) => 101 + index,
  Username: (_, index) => `pc${index + 1}`,
  "Prime numbers (5101)": (_, index) => `${17 + (index % 2)}.00`,
};
const DAMAGES = [(id) => id, (id) => id, (id) => String(Number(id)), () => "2.026E+11", () => "202600000000", () => ""];

test("who is who: random schools: no one changes hands unasked, and an unchanged list asks nothing", async () => {
  const seen = { asked: 0, silent: 0 };
  for (let seed = 1; seed <= sized(30, 300); seed += 1) {
    const { below, pick, shuffled } = dice(seed);
    const { registry, a, b, save, preview } = school();
    const headings = Object.keys(COLUMNS).filter(() => below(3) > 0);
    const lists = new Map([
      [a, []],
      [b, []],
    ]);
    const pupilOf = new Map();
    let count = 0;
    for (let round = 0; round < 6; round += 1) {
      const record = pick([a, b]);
      const before = lists.get(record);
      const stayers = before.filter(() => below(5) > 0);
      const newcomers = Array.from({ length: 1 + below(3) }, () => ({
        name: `${pick(["Daniel", "Daniela", "Sam", "Mina"])} ${pick(["Lee", "Elm", "Ray"])}`,
        id: `0${202_600_120_000 + (count += 1)}`,
      }));
      // Without IDs, no list can show that a namesake has taken a leaver's place, or that namesakes have swapped rows.
      const damage = pick(DAMAGES);
      const hasIds = headings.includes("Student ID") && DAMAGES.indexOf(damage) < 3;
      const isHidden = ({ name }) =>
        before.some((each) => each.name === name && !stayers.includes(each) && !(hasIds && each.hasId));
      const drawn = shuffled([...stayers, ...newcomers.filter((each) => !isHidden(each))]);
      const namesakes = Map.groupBy(
        drawn.toSorted((one, other) => one.id - other.id),
        ({ name }) => name,
      );
      const pupils = drawn.map(({ name }) => namesakes.get(name).shift());
      if (pupils.length === 0) continue;
      const lines = pupils.map((pupil, index) => [
        pupil.name,
        ...headings.map((each) => COLUMNS[each](pupil, index, damage)),
      ]);
      const text = [["Name", ...headings], ...lines].join("|");
      const context = `seed ${seed}, round ${round}: ${text}`;
      const { questions } = await preview(record, text);
      const answers = questions.map(({ row, candidates }) => [
        row,
        candidates.find(({ id }) => pupilOf.get(id) === pupils[row - 1])?.id ?? "new",
      ]);
      const other = membersOf(registry, (record === a ? b : a).id);
      const untouched = recordsOf(everyoneIn(registry));
      const logins = new Map(peopleOf(registry, record.id).map(({ id, username }) => [username, id]));
      const { people, summary: changes } = await save(record, text, Object.fromEntries(answers));
      for (const [index, { id, username }] of people.entries()) {
        assert.equal(pupilOf.get(id), stayers.includes(pupils[index]) ? pupils[index] : undefined, context);
        assert.ok((logins.get(username) ?? id) === id || questions.some(({ row }) => row === index + 1), context);
        pupilOf.set(id, Object.assign(pupils[index], { hasId: hasIds || pupils[index].hasId }));
      }
      assert.deepEqual(membersOf(registry, (record === a ? b : a).id), other, context);
      const again = await preview(record, text);
      assert.deepEqual(
        [again.questions, again.summary, again.people.map(({ id }) => id)],
        [[], [], people.map(({ id }) => id)],
        context,
      );
      const undone = copyOf(registry);
      undoLastChange(undone);
      if (changes.length > 0) assert.deepEqual(recordsOf(everyoneIn(undone)), untouched, context);
      lists.set(record, pupils);
      seen.asked += questions.length;
      seen.silent += pupils.length - questions.length;
    }
  }
  assert.ok(seen.asked > 0 && seen.silent > seen.asked, JSON.stringify(seen));
});

test("answers: one that does not fit is refused", async () => {
  const { a, save } = school();
  await save(a, "Name|Al Lee");
  for (const [answers, message] of [
    [{ 1: "al.lee", 2: "al.lee" }, /cannot both be/],
    [{ 1: "bo" }, /not one of/],
    [{ 3: "new" }, /no question/],
  ])
    await assert.rejects(save(a, "Name|Al Lee|Al Lee", answers), message);
});

test("a roster without a class: shifted usernames are questions too", async () => {
  const teams = (await rowsOf("Name,Username|Bo Ray,pc1|Cy Fox,pc2")).map((row) => ({
    ...row,
    id: row.name,
    login: row,
  }));
  const { questions, rows } = planImport(teams, await rowsOf("Name,Username|Al Lee,pc1|Bo Ray,pc2"));
  assert.deepEqual(
    questions.map(({ suggestion }) => suggestion),
    ["new", "Bo Ray"],
  );
  assert.deepEqual(
    rows.map(({ row, known }) => [row.username, known?.id]),
    [
      ["pc1", undefined],
      ["pc2", "Bo Ray"],
    ],
  );
});

test("lists: an assignment is never a name or a password, and rounded IDs are explained", async () => {
  const { rows, notes } = await read("Student,ID,Password (5101),Teams (5102)|Al Lee,2.026E+11,17.00,17.00");
  assert.deepEqual([rows[0].name, rows[0].password], ["Al Lee", ""]);
  assert.match(notes.join(), /has rounded IDs/);
});

test("adding: a new class gets the column, and a later list finds the person by it", async () => {
  const { registry, a, save } = school();
  const added = addPerson(registry, a.id, (await rowsOf("Name|Al Lee"))[0], { "Student ID": "1815" });
  assert.deepEqual(added.listed, { headings: ["Name", "Student ID"], rows: [["Al Lee", "1815"]] });
  assert.equal((await save(a, "Name,Student ID|Ali Lee,1815")).people[0].id, added.id);
});

test("adding: only a username that was given goes into the school's column", async () => {
  const { registry, a, save } = school();
  await save(a, "Name,Username|Al Lee,s1");
  const added = (await rowsOf("Name,Username|Bo Ray,|Cy Fox,s3")).map((row) => addPerson(registry, a.id, row));
  assert.deepEqual(
    added.map(({ username, listed }) => `${username}: ${listed.rows.join()}`),
    ["bo.ray: Bo Ray,", "s3: Cy Fox,s3"],
  );
});

test("a roster without a class: IDs under an unknown heading are a question", async () => {
  const [row] = await rowsOf("Name,Legajo|Al Lee,40017");
  const teams = [{ ...row, id: "al", login: { username: "al" } }];
  assert.deepEqual(planImport(teams, [row]).questions, []);
  const { questions, rows } = planImport(teams, await rowsOf("Name,Legajo|Al Lee,51234"), { 1: "new" });
  assert.deepEqual([questions.length, rows[0].known], [1, undefined]);
});

test("undo: a later reset stays, and a deleted class comes back", async () => {
  const { registry, a, save } = school();
  await save(a, "Name,ID|Al Lee,S1");
  registry.contests.set("c", a.id);
  resetPerson(registry, (await save(a, "Name,ID|Ali Lee,S1|Bo Ray,S2")).people[0], "pear");
  undoLastChange(registry);
  assert.throws(() => undoLastChange(registry), /to undo/);
  deleteClass(registry, a);
  undoLastChange(registry);
  assert.deepEqual(
    peopleOf(registry, registry.classes.get(a.id).id).map(({ name, password }) => [name, password]),
    [["Al Lee", "pear"]],
  );
});

test("undo: merged people get their teams and logins back", async () => {
  const { registry, a, save } = school();
  const [al, bo] = (await save(a, "Name|Al Lee|Bo Ray")).people;
  const { follow } = contestIn(registry, a.id);
  const before = await follow();
  mergePeople(registry, al, bo, [before[0].id]);
  await follow();
  undoLastChange(registry);
  const after = await follow();
  assert.deepEqual(
    after.map((team) => ({ ...team, login: { ...team.login, loginKey: null } })),
    before,
  );
});

test("merging: a duplicate's import was undone: the pupil stays a former member of the class", async () => {
  const { registry, a, save } = school();
  const [al] = (await save(a, "Name|Al Lee|Bo Ray")).people;
  registry.contests.set("c", a.id);
  await save(a, "Name|Bo Ray");
  const [, duplicate] = (await save(a, "Name|Bo Ray|Alexander Lee")).people;
  undoLastChange(registry);
  mergePeople(registry, registry.people.get(duplicate.id), registry.people.get(al.id));
  assert.ok(peopleOf(registry, a.id).some(({ id }) => id === al.id));
});
