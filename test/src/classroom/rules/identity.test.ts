/** What a list's cells say about a person, and each rule that decides who is who. */
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  cellsOfKind,
  compareIds,
  fingerprintOf,
  haveDifferentCodes,
  identifyingCells,
  isAssignment,
  kindOfColumn,
  withIdsOf,
} from "../../../../src/classroom/rules/roster/clues.ts";
import {
  identify,
  loginKeysOf,
  matchPeople,
  namesakeLabeler,
  plainNameOf,
} from "../../../../src/classroom/rules/roster/identity.ts";

const row = (cells) => ({ headings: Object.keys(cells), rows: [Object.values(cells)] });
const TEAM = {
  headings: ["ID", "Ref"],
  rows: [
    ["100", "5555"],
    ["200", "6666"],
  ],
};
const listOf = (text) => text.split(/;\s+/);

const HEADINGS = {
  id: `ID; SID; UID; StudentNo; UserID; OrgDefinedId; Matrikelnummer; Matrícula; Identifiant; 学号; 学生学籍番号;
    Student code; Código; Cod. alumno; Código del alumno; Student #; Student#; Student - No.; Reg No; Registration number;
    Numéro élève; Numéro étudiant; Número de alumno; Номер зачётки; Schülernummer; Student code:; Student ID (2026);
    ID (2026/27); ID (2026-2027); SIS User ID (2026); ID number (2026); Scorecard ID`,
  address: "Email; Correo; UPN; SIS Login ID",
  number: "No.; Nr; Number; Número; Roll; Student roll number",
  mark: "Score; Scores; Mark; Marks; Final grade; Essay (12); Valid ID (2026); Name (2026); ID (2025) (2026); Assignment: ID",
  other: `Name; Valid; Idea; Prime number; Piano; Notes; Numbers; Parent email; Class ID; Tél élève no; Region no; #; Student # 2;
    Old student code; Código postal; Essay (12) draft; Remarks; Student (2026) code`,
};

test("clues: the kind of each column", () => {
  for (const [kind, headings] of Object.entries(HEADINGS))
    for (const heading of listOf(headings)) assert.equal(kindOfColumn(heading), kind, heading);
  for (const heading of listOf(
    "Essay (123) ; Essay (20261); Essay (Real); Quiz: One; Devoir : Un; Essay [Total Pts: 5]",
  ))
    assert.ok(isAssignment(heading), heading);
  for (const heading of listOf("Students (28); Name (2026); Name (real) first; My quiz: name; Name (nick)"))
    assert.ok(!isAssignment(heading), heading);
});

test("clues: an ID is the same however a spreadsheet wrote it, and a placeholder is none", () => {
  const idOf = (cell) => cellsOfKind(row({ ID: cell }), "id").get("id");
  for (const cell of listOf("0012034; #12034; '012034; 12034.0; 12034,00; 12,034; 12 034"))
    assert.equal(idOf(cell), "12034", cell);
  for (const cell of listOf(
    "-; ??; 000; n/a; NA; none; #REF!; 1.23E+11; 1,2E+11; 1E+11; 123456000000; 1234560000000; 17.00; 7,5; 17.5 %; 17.5%; 100%; 80 %",
  ))
    assert.equal(idOf(cell), undefined, cell);
  for (const cell of listOf(
    "anna; nat; 100; a1e+11; 1e+111; 1234567000000; 1234560000001; 12345600000; 1234.5; 1234.05; 1.2345; a.0; a 123; 17.5a",
  ))
    assert.equal(idOf(cell), cell);
  for (const listed of [undefined, TEAM, { headings: ["ID"], rows: [[]] }])
    assert.equal(cellsOfKind(listed, "id").size, 0);
  assert.deepEqual(
    [...cellsOfKind(row({ "E-Mail": "A@x", "Login ID": "123", ID: "a" }), "address")],
    [["e mail", "a@x"]],
  );
});

const EXACT = "12345678901234567";
const ROUNDED = "12345678901234500";

test("clues: when two IDs agree", () => {
  for (const [one, other, expected] of [
    [{ a: "1", c: "3" }, { b: "1" }, "same"],
    [{ a: "1", b: "2" }, { a: "1", b: "3" }, "different"],
    [{ a: "1" }, { b: "2" }, "unrelated"],
    [{ a: "1" }, {}, "unknown"],
    [{ a: EXACT }, { a: ROUNDED }, "unknown"],
    ...[`${ROUNDED}0`, "92345678901234500", "12345678901234501", "12345678901234560"].map((a) => [
      { a: EXACT },
      { a },
      "different",
    ]),
  ]) {
    const [a, b] = [one, other].map((ids) => new Map(Object.entries(ids)));
    assert.deepEqual([compareIds(a, b), compareIds(b, a)], [expected, expected]);
  }
});

const differ = (heading, cell) => haveDifferentCodes(row({ [heading]: cell }), row({ [heading]: "7777" }));

test("clues: an unknown column counts only if it looks like lasting IDs", () => {
  for (const cell of listOf("1234; 20261; S123; ABCD-1234; 2026/123; 1234-5; 1234X; 1234-X"))
    assert.ok(differ("Ref", cell), cell);
  for (const cell of listOf("7777; 07777; 0000; 2011; 1999; 123; S12; ABCDE123; 1234 Road; 1234/5; Main"))
    assert.ok(!differ("Ref", cell), cell);
  assert.deepEqual(
    listOf("Ref (2026); Score (2026); Roll; Phone; Postcode").map((heading) => differ(heading, "1234")),
    [true, false, false, false, false],
  );
  for (const listed of [TEAM, undefined]) assert.ok(!haveDifferentCodes(listed, row({ Ref: "7777" })));
});

const print = (cells, name = "Ann") => fingerprintOf({ name, listed: cells && row(cells) });

test("clues: a row's fingerprint ignores marks, order, empty cells and leading zeros", () => {
  const original = print({ ID: "00102", Room: "B", Score: "1" });
  assert.match(original, /^[\da-f]{12}$/);
  assert.equal(print({ Room: "b", ID: "102", Note: "", Score: "2" }), original);
  assert.notEqual(print({ ID: "12", Room: "B" }), original);
  assert.notEqual(print({ ID: "102", Room: "B" }, "Bob"), original);
  assert.equal(print(undefined), print({}));
});

test("clues: a poorer list gets the known IDs back, but a correction stays", () => {
  for (const [listed, known, expected] of [
    [{ Name: "Ann" }, { Room: "B", ID: "042", UID: "-" }, { Name: "Ann", ID: "042" }],
    [{ ID: "42" }, { ID: "042" }, { ID: "042" }],
    [{ Name: "Ann", id: "n/a" }, { ID: "42" }, { Name: "Ann", id: "42" }],
    [{ ID: ROUNDED }, { ID: EXACT }, { ID: EXACT }],
    [{ ID: "043" }, { ID: "042" }, { ID: "043" }],
    [{ ID: "042" }, { ID: "42" }, { ID: "042" }],
    [{ UID: "42" }, { ID: "42" }, { UID: "42" }],
  ])
    assert.deepEqual(withIdsOf(row(listed), row(known)), row(expected));
  const one = row({ UID: "1" });
  assert.deepEqual(
    [withIdsOf(undefined, one), withIdsOf(one, undefined), withIdsOf(one, TEAM), withIdsOf(TEAM, one)],
    [one, one, one, TEAM],
  );
});

/** "Ann ID=1 is=former; Bob" are two people. `key`, `user` and `is` are not columns. */
function peopleIn(text) {
  return listOf(text).map((person, index) => {
    const [name, ...fields] = person.split(/ (?=\w+=)/);
    const { key, user, is = "member", ...cells } = Object.fromEntries(fields.map((field) => field.split("=")));
    return { index, name, keys: key ? [key] : [], username: user, is, listed: row(cells) };
  });
}

/** A question lists its candidates, with a star at the suggested one. */
function outcomeOf({ match, candidates, guess }) {
  if (match !== undefined) return `${match.known.index} by ${match.by}`;
  return candidates.length === 0
    ? "new"
    : `ask ${candidates.map((each) => each.index + (each === guess ? "*" : "")).join(" ")}`;
}

for (const [known, rows, expected] of [
  ["Ann key=k is=elsewhere; Bob", "Bob key=k", "0 by key"],
  [
    "Ann; Bob ID=1; Cy Email=c; Di ID=2 Email=d",
    "Ann; Bob ID=1; Cy Email=c; Di ID=2 Email=d",
    "0 by name; 1 by id; 2 by id; 3 by id",
  ],
  ["Ann; Ann", "Ann; Ann", "0 by order; 1 by order"],
  ["Ann Roll=1; Ann Roll=2; Ann is=elsewhere", "Ann Roll=2; Ann Roll=1", "1 by name; 0 by name"],
  ["Ann Roll=1; Ann Roll=2", "Ann Roll=1", "ask 0* 1"],
  ["Ann Roll=1", "Ann Roll=1; Ann Roll=2", "ask 0*; ask 0"],
  ["Ann ID=1 Room=2", "Ann ID=2 Room=1", "new"],
  ["Ann is=elsewhere; Bob is=former", "Ann; Bob", "new; ask 1*"],
  [
    "Ann ID=123 is=elsewhere; Bob ID=7 is=former; Cy ID=c is=elsewhere",
    "Ann ID=123; Bob ID=7; Cy ID=c",
    "0 by id; 1 by id; 2 by id",
  ],
  ["Ann ID=12 is=elsewhere", "Ann ID=12", "ask 0*"],
  ["Ann Email=a; Ann Email=b", "Ann Email=b Room=1", "1 by id"],
  ["Ann Email=a is=elsewhere", "Ann Email=a", "ask 0*"],
  ["Ann Email=a ID=1 Roll=5", "Ann Email=a ID=2 Roll=5", "new"],
  ["Maria ID=123", "Marie ID=123", "0 by id"],
  ["Zoë Lée-Roy ID=123", "Roy, Zoe Lee ID=123", "0 by id"],
  ["Mara ID=123", "Mare ID=123", "ask 0"],
  ["김민준 ID=123", "김민서 ID=123", "ask 0"],
  ["Maria ID=123", "Marek ID=123", "ask 0"],
  ["Maria ID=12", "Marie ID=12", "ask 0*"],
  ["Maria ID=123 is=former", "Marie ID=123", "ask 0*"],
  ["Maria ID=123; Marie is=elsewhere", "Marie ID=123", "0 by id"],
  ["Maria ID=123; Marie; Marie is=elsewhere", "Marie ID=123", "ask 1* 0"],
  ["Maria ID=123", "Marie ID=123; Maria", "ask 0; ask 0*"],
  ["Maria ID=123 UID=a; Marie ID=456", "Maria ID=456; Marie ID=123", "ask 0* 1; ask 1* 0"],
  ["Ann ID=1 is=former", "Ann ID=2; Bob ID=1", "new; ask 0"],
  ["Ann (2) Room=1", "ann Room=2", "0 by name"],
  ["Ann ID=123", "Ann UID=456", "ask 0*"],
  ["Ann Ref=1234; Ann", "Ann Ref=5678", "ask 0* 1"],
  ["Ann Ref=1234 ID=1", "Ann Ref=5678 ID=1", "0 by id"],
  ["Ann ID=123 UID=a; Bob", "Bob ID=123 UID=b", "1 by name"],
  ["Ann ID=1 UID=a is=former", "Ann ID=1 UID=b", "ask 0"],
  ["Ann ID=1 UID=a", "Bob ID=1 UID=b", "new"],
  [
    "Ann Lee ID=1 is=elsewhere; Cy ID=2 is=elsewhere; Maria ID=3 is=elsewhere",
    "Bob Lee ID=1; Di ID=2; Marie ID=3",
    "ask 0; new; ask 2*",
  ],
  [
    "Ann Email=a; Maria user=PC1; Cy Email=c is=elsewhere",
    "Bob Email=a; Marie user=pc1; Di Email=c",
    "ask 0; ask 1*; new",
  ],
  ["Maria Roll=1; Ann Roll=2; Jonas Roll=3 is=former", "Marie Roll=1; Bob Roll=2; Jonah Roll=3", "ask 0*; new; new"],
]) {
  test(`identity: ${known} are known, and the list has ${rows}: ${expected}`, () => {
    assert.equal(
      identify(peopleIn(known), peopleIn(rows), ({ is }) => is)
        .map(outcomeOf)
        .join("; "),
      expected,
    );
  });
}

test("identity: a renamed person is found by their last row, and a common clue yields at most 100 candidates", () => {
  const rows = peopleIn("Ann");
  assert.equal(
    outcomeOf(identify([{ ...peopleIn("Bob")[0], lastRow: fingerprintOf(rows[0]) }], rows, () => "member")[0]),
    "0 by name",
  );
  assert.equal(identify(peopleIn(Array(150).fill("Ann").join("; ")), rows, () => "former")[0].candidates.length, 100);
});

test("identity: a caller that cannot ask takes the guess, but never against an ID", () => {
  const matches = matchPeople(
    peopleIn("Maria Roll=1; Ann ID=1; Cy is=far; Di"),
    peopleIn("Marie Roll=1; Ann ID=2; Bob ID=1; Cy; Di"),
    ({ is }) => is === "member",
  );
  assert.deepEqual(
    matches.map((match) => outcomeOf({ match, candidates: [] })),
    ["0 by order", "new", "new", "new", "3 by name"],
  );
});

test("identity: namesakes are labeled with an ID that differs, and never with private cells", () => {
  const people = peopleIn("Ann Score=1 Note=a UID=- Roll=1 ID=42; Ann (12) Roll=1 ID=43; Bob ID=44; Cy; Cy");
  assert.deepEqual([...people, { name: "Di" }].map(namesakeLabeler(people)), ["ID 42", "ID 43", "", "", "", ""]);
  assert.deepEqual(
    [identifyingCells(null), identifyingCells({ headings: ["ID"], rows: [] }), plainNameOf("Ann (2) Lee")],
    [[], [], "ann (2) lee"],
  );
  const logins = [
    ["Ann", "Pw"],
    ["", "Pw"],
    ["Ann", ""],
  ];
  assert.deepEqual(
    logins.map(([username, password]) => loginKeysOf({ username, password })),
    [["ann\nPw"], [], []],
  );
});
