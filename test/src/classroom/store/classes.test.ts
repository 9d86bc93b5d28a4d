/** Who is who in a new list, the teams that a class gives a contest, and the grade book's arithmetic. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { cardsHtml } from "../../../../bin/commands/roster/cards.ts";
import { bookSheet, contestantsIn } from "../../../../src/classroom/rules/grades/index.ts";
import { changePerson, classLike, createClass, importList } from "../../../../src/classroom/store/editing/index.ts";
import { bookOf } from "../../../../src/classroom/store/index.ts";
import { readRoster } from "../../../../src/classroom/lists/index.ts";
import { ClassLink } from "../../../../src/classroom/store/link.ts";
import { TeamStore } from "../../../../src/node/roster/index.ts";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { emptyRegistry, registered } from "./school.ts";

async function rowsOf(text) {
  return (await readRoster([{ name: "list.csv", bytes: Buffer.from(text.replaceAll("|", "\n")) }])).rows;
}

async function classWith(list, kind = "class") {
  const registry = emptyRegistry();
  const record = createClass(registry, "9A", kind);
  return { registry, record, ...importList(registry, record, await rowsOf(list), "replace") };
}

/** The first list, the second, and for each row of the second its row in the first. */
const LISTS = {
  "a corrected name with an ID": ["Name,ID|Tomas Birch,S1", "Name,ID|Thomas Birch,S1", [0]],
  "a corrected name without one": ["Name|Tomas Birch|Ann Lee", "Name|Thomas Birch|Ann Lee", [-1, 1]],
  "a namesake with another ID": ["Name,ID|Sam Elm,S1", "Name,ID|Sam Elm,S2|Sam Elm,S1", [-1, 0]],
  "a namesake who replaces one": ["Name,ID|Sam Elm,S1", "Name,ID|Sam Elm,S2", [-1]],
  "running numbers that shift": ["No,Name|1,Bo Lee|2,Cy Lee", "No,Name|1,Al Lee|2,Bo Lee|3,Cy Lee", [-1, 0, 1]],
  "an ID that was given out again": ["Name,ID|Ann Lee,S1", "Name,ID|Bo Ray,S1", [-1]],
  "leading zeros that were lost": ["Name,ID|Ann Lee,00123", "Name,ID|Anne Lee,123", [0]],
  "namesakes whose short IDs lost their zeros": [
    "Name,ID|Sam Elm,0041|Sam Elm,0042",
    "Name,ID|Sam Elm,42|Sam Elm,41",
    [1, 0],
  ],
  "an address that siblings share": ["Name,Email|Al Lee,a@x.org|Bo Lee,a@x.org", "Name,Email|Bo Lee,a@x.org", [1]],
  "a new address": ["Name,Email|Al Lee,a@x.org", "Name,Email|Al Lee,b@x.org", [0]],
  "namesakes in two groups": ["Name,Class|Sam Elm,a|Sam Elm,b", "Name,Class|Sam Elm,b|Sam Elm,a", [1, 0]],
};

for (const [name, [first, second, expected]] of Object.entries(LISTS)) {
  test(`a new list: ${name}`, async () => {
    const { registry, record, people } = await classWith(first);
    const after = importList(registry, record, await rowsOf(second), "replace").people;
    assert.deepEqual(
      after.map(({ password }) => people.findIndex((each) => each.password === password)),
      expected,
    );
    assert.deepEqual(importList(registry, record, await rowsOf(second), "replace").summary, []);
  });
}

test("a new list: a namesake with another ID is someone else, whatever the school calls its IDs", async () => {
  for (const heading of ["Student #", "SID", "EMPLID", "Student code", "StudentNo", "Schülernr.", "Personnummer"]) {
    const { registry, record, people } = await classWith(`Name,${heading}|Sam Elm,40017`);
    const [other] = importList(registry, record, await rowsOf(`Name,${heading}|Sam Elm,51234`), "replace").people;
    assert.deepEqual([other.name, other.id === people[0].id], ["Sam Elm", false], heading);
  }
});

test("a new list: a namesake with the same short ID in another class needs a question", async () => {
  const list = "Name,ID|Sam Elm,7";
  const { registry } = await classWith(list);
  const other = createClass(registry, "9B", "class");
  assert.equal(importList(registry, other, await rowsOf(list), "replace").questions.length, 1);
});

test("a new list: a name alone never matches in another class", async () => {
  const { registry, people } = await classWith("Name|Sam Elm|Ann Lee|Bo Ray");
  const rows = await rowsOf("Name|Sam Elm|Cy Fox");
  assert.equal(classLike(registry, rows), undefined);
  const imported = importList(registry, createClass(registry, "9B", "class"), rows, "replace");
  assert.notEqual(imported.people[0].username, people[0].username);
  assert.match(imported.notes.join(), /namesake sam\.elm/);
});

test("login cards: namesakes' cards show their IDs, and no other column", async () => {
  const { people } = await classWith("Name,Mark,Student ID|Sam Elm,4,41|Sam Elm,5,42|Ann Lee,3,43");
  const teams = people.with(1, { ...people[1], name: "Sam Elm (2)" });
  const headers = (printed) => cardsHtml("Quiz", "http://host.test", printed, teams).match(/(?<=<small>)[^<]*/g);
  assert.deepEqual(headers(teams), ["Quiz · Student ID 41", "Quiz · Student ID 42", "Quiz"]);
  assert.deepEqual(headers(teams.slice(0, 1)), ["Quiz · Student ID 41"]);
});

test("renaming: the list's columns follow", async () => {
  const { registry, people } = await classWith("Last name,First name|van der Berg,Jon");
  assert.deepEqual(changePerson(registry, people[0], { name: "Jan van der Berg" }).listed.rows, [
    ["van der Berg", "Jan"],
  ]);
});

test("pseudonyms: a pupil is renamed: a reply that was shown before has the new name", async () => {
  const store = new TeamStore(LwwMap.unstored());
  const link = new ClassLink({ dataDirectory: "unused", store });
  const team = registered("1", "Ann", { pseudonym: "Pupil 3F9A61C07B2E" });
  const reply = { displayName: team.pseudonym };
  for (const name of ["Ann", "Anne"]) {
    await store.write([{ ...team, name }]);
    assert.deepEqual(link.named(reply), { displayName: name });
  }
});

test("grade book: a class counts the best percentage, and a club ranks by the best points", async () => {
  const expected = {
    class: ["Ann Lee,390,100,100,100,100,Not counted: Long", "Bo Ray,450,,450,500,90,"],
    club: ["Bo Ray,450,,450,500,90,1,", "Ann Lee,390,100,390,500,78,2,Not counted: Short"],
  };
  for (const [kind, lines] of Object.entries(expected)) {
    const { registry, record, people } = await classWith("Name|Ann Lee|Bo Ray", kind);
    const contests = Object.entries({ Long: [500, 390, 450], Short: [100, 100] }).map(
      ([name, [max, ...points]], startsAt) => {
        registry.contests.set(name, record.id);
        const teams = points.map((each, index) => ({ person: people[index].id, cells: [{ micros: each * 1e6 }] }));
        return { contest: name, name, startsAt, hasPoints: true, problems: [{ maxMicros: max * 1e6 }], teams };
      },
    );
    assert.deepEqual(
      bookSheet(bookOf(registry, [record], contests, 1))
        .slice(1)
        .map((row) => row.join()),
      lines,
    );
  }
});

test("combining: identities decide, and every guess is reported", () => {
  const contests = Object.entries({
    One: ["Sam,9A", "Tomas,9A,t", "Ann,9A"],
    Two: ["Sam,9B", "Thomas,9B,t", "Ann,9A"],
  });
  const { people, guesses } = contestantsIn(
    contests.map(([name, lines]) => {
      const rows = lines
        .map((line) => line.split(","))
        .map(([displayName, category, ...keys]) => ({ team: name + displayName, displayName, category, keys }));
      return { name, board: { rows }, cluesOf: ({ keys }) => ({ keys }) };
    }),
  );
  assert.deepEqual(
    people.map(({ name, rows }) => name + rows.size),
    ["Sam1", "Sam1", "Thomas2", "Ann2"],
  );
  assert.deepEqual(guesses, [
    "Ann was matched by name alone in Two",
    "2 contestants called Sam are counted as different people",
  ]);
});
