/** What an import into a roster without a class would do, and the roster's own file. */
import assert from "node:assert/strict";
import { test } from "node:test";
import * as rules from "../../../../src/classroom/rules/roster/index.ts";
import { classList } from "../../../../src/classroom/store/editing/list.ts";
import { planImport as planList } from "../../../../src/node/roster/editing/index.ts";
import { assertAnswered, choicesIn, withAnswers } from "../../../../src/node/roster/editing/questions.ts";
import { isCalled, lookAlikesAmong, newUsername } from "../../../../src/node/roster/names.ts";
import { rowOf, rowsOf, school } from "../../classroom/store/school.ts";
import { planImport } from "./plans.ts";

/** Its id is its username. */
function teamOf(name, username, fields = {}) {
  return { ...rowOf(name, fields), id: username, login: { username, password: "pear", key: "key", loginKey: null } };
}

/** Each row as "name, username, the team that it updates". */
const outcomeOf = ({ rows }) => rows.map(({ row, known }) => [row.name, row.username, known?.id ?? "new"].join(", "));
const [ELM, OAK] = [{ organization: "Elm" }, { organization: "Oak" }];
const [IN_8, IN_9] = ["8", "9"].map((category) => ({ ...ELM, category }));

const CASES = {
  "a username renames its team": [[teamOf("Owls", "t1")], [rowOf("Bats", { username: "T1" })], ["Bats, T1, t1"]],
  "a name that only repeats the username is no new name": [
    [teamOf("Owls", "t1")],
    [rowOf("t1", { username: "t1" })],
    ["Owls, t1, t1"],
  ],
  "a name takes the list's letter case": [[teamOf("owls", "t1")], ["Owls"], ["Owls, t1, t1"]],
  "namesakes keep their numbers": [
    [teamOf("Al (2)", "t2"), teamOf("Al", "t1")],
    ["Al", "Al"],
    ["Al, t1, t1", "Al (2), t2, t2"],
  ],
  "a new namesake gets a number": [
    [],
    ["Al", "Al"],
    ["Al, al, new", "Al (2), al.2, new"],
    ["The name Al is taken, so this team is Al (2)."],
  ],
  "a team without a login keeps its name": [
    [{ ...teamOf("Al", "t1"), login: null }],
    ["Al"],
    ["Al (2), al.2, new"],
    ["The name Al is taken, so this team is Al (2)."],
  ],
  "a generated username avoids those of teams and rows": [
    [teamOf("Bo", "al")],
    ["Al", rowOf("Cy", { username: "al2" })],
    ["Al, al3, new", "Cy, al2, new"],
  ],
  "a shared member decides between namesakes": [
    [teamOf("Al", "t1", { members: ["x"] }), teamOf("Al (2)", "t2", { members: ["y"] })],
    [rowOf("Al", { members: ["z", "y"] })],
    ["Al (2), t2, t2"],
  ],
  "the number in a username decides between namesakes": [
    [teamOf("Al", "team001"), teamOf("Al (2)", "team002")],
    [rowOf("Al", { username: "user2" })],
    ["Al (2), user2, team002"],
  ],
  "the school decides between namesakes": [
    [teamOf("Al", "t1", ELM), teamOf("Al (2)", "t2", OAK)],
    [rowOf("Al", { organization: "oak" })],
    ["Al (2), t2, t2"],
  ],
  "an ID finds a renamed team": [
    [teamOf("Maria", "t1", { ID: "S100" })],
    [rowOf("Marie", { ID: "S100" })],
    ["Marie, t1, t1"],
  ],
  "another ID is another team": [
    [teamOf("Al", "t1", { ID: "S1" })],
    [rowOf("Al", { ID: "S2" })],
    ["Al (2), al.2, new"],
    ["The name Al is taken, so this team is Al (2)."],
  ],
  "a namesake of another class is added": [
    [teamOf("Al", "t1", IN_8)],
    [rowOf("Al", { category: "9" })],
    ["Al (2), al.2, new"],
    [
      "Al of 9 is added beside Al of Elm, 8. To update that team instead, give the row its username, t1.",
      "The name Al is taken, so this team is Al (2).",
    ],
  ],
  "a whole list with other classes has moved up a year": [
    [teamOf("Al", "t1", IN_8), teamOf("Bo", "t2", IN_8)],
    [rowOf("Al", IN_9), rowOf("Bo", IN_9), "Cy"],
    ["Al, t1, t1", "Bo, t2, t2", "Cy, cy, new"],
    ["Al moves from Elm, 8 to Elm, 9.", "Bo moves from Elm, 8 to Elm, 9."],
  ],
  "only another password is announced": [
    [teamOf("Al", "t1"), teamOf("Bo", "t2")],
    [rowOf("Al", { password: "pear" }), rowOf("Bo", { password: "plum" }), rowOf("Cy", { password: "fig" })],
    ["Al, t1, t1", "Bo, t2, t2", "Cy, cy, new"],
    ["Bo gets a new password, so its devices are signed out."],
  ],
  "a name that looks like another is noted": [
    [teamOf("Alpha", "t1")],
    ["\u0391lpha"],
    ["\u0391lpha, lpha, new"],
    ["\u0391lpha looks like Alpha."],
  ],
  "divisions are counted": [
    [],
    [rowOf("Al", { division: "A" }), rowOf("Bo", { division: "a" }), "Cy"],
    ["Al, al, new", "Bo, bo, new", "Cy, cy, new"],
    ["The list has 2 divisions, and each has its own ranks and medals."],
  ],
};

for (const [name, [teams, rows, expected, notes = []]] of Object.entries(CASES)) {
  test(`planning an import: ${name}`, () => {
    const plan = planImport(teams, rowsOf(rows));
    assert.deepEqual([outcomeOf(plan), plan.notes, plan.questions], [expected, notes, []]);
  });
}

test("planning an import: a list has not moved up a year if half of it is new, or for another school or other members", () => {
  const teams = [teamOf("Al", "t1", IN_8), teamOf("Bo", "t2", IN_8)];
  for (const rows of [
    [rowOf("Al", IN_9), rowOf("Bo", IN_9), "Cy", "Di"],
    [rowOf("Al", OAK), rowOf("Bo", { ...IN_9, members: ["x"] })],
  ])
    assert.ok(planImport(teams, rowsOf(rows)).rows.every(({ known }) => known === undefined));
});

test("planning an import: a username that contradicts an ID or a name is a question, and the answer decides", () => {
  const teams = [teamOf("Al", "t1", { ID: "S1" }), teamOf("Bo", "t2", { ID: "S2" })];
  const [al, bo] = teams.map(({ id, name, listed }) => ({
    id,
    name,
    username: id,
    details: `ID ${listed.rows[0][1]}, ${id}`,
  }));
  for (const [rows, candidates, suggestion] of [
    [[rowOf("Al", { ID: "S1", username: "t2" })], [al], "t1"],
    [[rowOf("Al", { username: "t2" })], [al, bo], "t1"],
    [[rowOf("Bo", { ID: "S3", username: "t2" })], [bo], "new"],
    [[rowOf("Cy", { username: "t2" }), rowOf("Bo")], [bo], "new"],
  ]) {
    const asked = planImport(teams, rows).questions.map((each) => [
      each.row,
      each.reason,
      each.candidates,
      each.suggestion,
    ]);
    assert.deepEqual(asked, [[1, "username", candidates, suggestion]]);
  }
  const plan = planImport(teams, [rowOf("Al", { username: "t2" })], { 1: "t1" });
  assert.deepEqual(
    plan.changes.map(({ after }) => `${after.name}, ${after.username}`),
    ["Al, t2", "Bo, bo"],
  );
  assert.deepEqual(plan.notes, ["Bo gets the username bo, because the list gives theirs to someone else."]);
  const rows = [rowOf("Cy", { username: "t2" }), rowOf("Bo", { ID: "S2" })];
  assert.deepEqual(outcomeOf(planImport(teams, rows, { 1: "t2" })), ["Cy, t2, t2", "Bo, bo, new"]);
  assert.deepEqual(outcomeOf(planImport(teams, rows, { 1: "new" })), ["Cy, t2, new", "Bo, bo, t2"]);
});

const suggested = (plan) =>
  plan.questions.map(({ candidates, suggestion }) => candidates.find(({ id }) => id === suggestion)?.name);

test("planning an import: an ID with a new surname is suggested as the same person, and with a new first name is not", () => {
  const teams = [teamOf("Al Lee", "t1", { ID: "S100" }), teamOf("Ray, Bo", "t2", { ID: "S200" })];
  const rows = [rowOf("Al King", { ID: "S100" }), rowOf("Fox, Bo", { ID: "S200" })];
  const { registry, a } = school(teams.map(({ name, listed }) => rowOf(name, { listed })));
  assert.deepEqual(suggested(planImport(teams, rows)), ["Al Lee", "Ray, Bo"]);
  assert.deepEqual(suggested(planList(classList(registry, a), rows)), ["Al Lee", "Ray, Bo"]);
  assert.deepEqual(suggested(planList(classList(registry, a), [rowOf("Cy Lee", { ID: "S100" })])), [undefined]);
});

const notesFor = (count) => planImport([], Array(count + 1).fill(rowOf("Al"))).notes;

test("planning an import: at most 100 notes are listed", () => {
  assert.deepEqual([notesFor(100).length, notesFor(102).slice(100)], [100, ["There are 2 more notes."]]);
});

test("names: a team is called by its name without the number, even if that has cost the name its end", () => {
  const long = "x".repeat(200);
  const [, { row }] = planImport([], rowsOf([long, long])).rows;
  for (const [team, name, expected] of [
    ["Al (12)", "al", true],
    ["Al (2)", "Al (2)", true],
    [row.name, long, true],
    [row.name, `y${long}`, false],
    [long.slice(1), long, false],
    ["Al (2)", "Alf", false],
    ["Al (2) Lee", "Al Lee", false],
  ])
    assert.equal(isCalled(team, name), expected, `${team} ${name}`);
  assert.equal(planImport([teamOf(row.name, "t1")], [rowOf(long)]).rows[0].known.id, "t1");
  assert.deepEqual(Object.fromEntries(lookAlikesAmong(["Alpha", "Bo", "\u0391lpha"])), {
    "\u0391lpha": "Alpha",
    Alpha: "\u0391lpha",
  });
});

test("usernames: they are made of a name's Latin letters, in at most 20 characters", () => {
  const [taken, counts] = [new Set(), new Map()];
  for (const [name, username] of [
    ["Zoë Müller", "zoe.muller"],
    ["Zoe Muller", "zoe.muller2"],
    ["ZOE-MULLER", "zoe.muller3"],
    ["O'Brien D’Arcy", "obrien.darcy"],
    ["ßæœøłđıþ", "ssaeoeoldith"],
    ["Anna Maria Schneider", "anna.maria.schneider"],
    ["Anna Marina Schneider", "anna.schneider"],
    ["Maximiliane Schneider", "m.schneider"],
    ["Al Wolfeschlegelsteinha", "wolfeschlegelsteinha"],
    ["Taumatawhakatangihangakoauau", "taumatawhakatangihan"],
    ["李明", "team1"],
    ["42", "team2"],
  ])
    assert.equal(newUsername(name, taken, counts), username);
});

test("questions: a suggestion gives way to an answer, a bad answer is named, and so are the first 40 open rows", () => {
  const candidates = [
    { id: "1", name: "Al", username: "al" },
    { id: "2", name: "Al", username: "AL" },
  ];
  const questions = Array.from({ length: 42 }, (_, index) => ({
    row: index + 1,
    name: "Al",
    details: "",
    candidates,
    suggestion: "1",
  }));
  const answered = (answers, count) => withAnswers(questions.slice(0, count), answers);
  assert.deepEqual(
    [...choicesIn(answered({ 2: "1" }, 2))],
    [
      [0, "new"],
      [1, "1"],
    ],
  );
  for (const [answers, message] of [
    [{ 1: "al" }, '"al" is not one of the choices for row 1, Al'],
    [{ 1: "2", 2: "2" }, "rows 1 and 2 cannot both be Al"],
    [{ 3: "1" }, "there is no question about row 3; preview the list again"],
  ])
    assert.throws(() => answered(answers, 2), { code: "DIKAST_ANSWER", message });
  assert.throws(() => assertAnswered(answered({}, 40)), {
    code: "DIKAST_UNDECIDED",
    message: /rows: 1 \(Al\), 2 \(Al\), .* 40 \(Al\)$/,
  });
  assert.throws(() => assertAnswered(answered({}, 42)), /, 40 \(Al\) and 2 more$/);
  assertAnswered();
  assert.equal(rules.questionText({ row: 2, name: "Al", details: "ID 7" }), "row 2, Al (ID 7)");
  for (const reason of ["unclear", "username", "other-class"]) assert.match(rules.QUESTION_REASONS[reason], /^Th.+\.$/);
});

const linesOf = (rows) =>
  rules
    .rosterCsv(rows)
    .replace(/^\uFEFF/, "")
    .trimEnd()
    .split("\r\n");
const HEADINGS = "Team,Username,Password,Members,Category,Organization,Country,Unofficial";

const cellsWith = (...further) => [...Array(14).fill("x"), ...further];

test("roster.csv: the roster's own columns come first, then the official ones that are used, then the list's", () => {
  const official = { division: "D", externalId: "E", label: "L", room: "R", seat: "S", hidden: true };
  const listed = {
    headings: ["ID", "", ""],
    rows: [
      ["1", "a", "b"],
      ["2", "c", "d"],
    ],
  };
  const owls = { username: "u", password: "p", members: ["Lee, Al", "Bo"], ...IN_8, country: "DEU", unofficial: true };
  const lines = linesOf([
    rowOf("Owls", { ...owls, ...official, listed }),
    rowOf("Bats", { members: ["Lee, Al"] }),
    rowOf("Cats", { members: ["Cy"] }),
  ]);
  assert.deepEqual(
    lines.map((line) => line.replaceAll('"', "")),
    [
      `${HEADINGS},Division,External ID,Label,Room,Seat,Hidden,List: ID,List:,List:`,
      "Owls,u,p,Lee, Al; Bo,8,Elm,DEU,yes,D,E,L,R,S,yes,1 ¦ 2,a ¦ c,b ¦ d",
      `Bats,,,Lee, Al;${",".repeat(13)}`,
      `Cats,,,Cy${",".repeat(13)}`,
    ],
  );
  const read = rules.ownListOf(lines[0].replaceAll('"', "").split(","));
  assert.deepEqual([read(cellsWith("1 ¦ 2", "a ¦ c", "b ¦ d")), read(cellsWith(" ", ""))], [{ listed }, {}]);
  assert.deepEqual(read(cellsWith("1 ¦ 2", "a")).listed.rows, [
    ["1", "a", ""],
    ["2", "", ""],
  ]);
  for (const headings of [`${HEADINGS},List: ID,Mark`, HEADINGS.replace("Country", "Land")])
    assert.equal(rules.ownListOf(headings.split(",")), undefined);
  assert.deepEqual(rules.participationFieldsOf({ ...official, room: "", hidden: false, name: "x" }), {
    division: "D",
    externalId: "E",
    label: "L",
    seat: "S",
  });
});

const rowWith = (length) => rowOf("Al", { listed: { headings: ["a", "b"], rows: [["x".repeat(length), ""]] } });

const keptOf = (length, count = 1) => rules.boundedLists(Array(count).fill(rowWith(length)))[0].listed?.rows[0].length;

test("roster.csv: a list loses its last columns beyond 1200 characters, its share of 5 million, or 80 columns", () => {
  assert.deepEqual([keptOf(1184), keptOf(1185), keptOf(1192), keptOf(1193)], [2, 1, 1, undefined]);
  assert.deepEqual([keptOf(184, 25_000), keptOf(185, 25_000)], [2, 1]);
  const headings = Array.from({ length: 81 }, (_, index) => `${index}`);
  assert.match(linesOf([rowOf("Al", { listed: { headings, rows: [headings] } })])[0], /,List: 79$/);
});

test("login cards: the link has the guests' address without its entry code, and the login in the fragment", () => {
  for (const address of ["http://a.test/b", "http://a.test/b/", "http://a.test/b/#code=1", "http://a.test/b#x"])
    assert.equal(rules.guestAddressOf(address), "http://a.test/b");
  assert.equal(rules.loginLinkOf("http://a.test", "a:b", "c d"), "http://a.test/#login=a%3Ab:c%20d");
  assert.deepEqual(["team007", "120", "team0", "a1b2", "1a", "al"].map(rules.numberInUsername), [
    "7",
    "120",
    "0",
    undefined,
    undefined,
    undefined,
  ]);
});

test("class lists: the meanings of columns keep their names in the API, and every encoding can be decoded", () => {
  assert.equal(
    rules.ROSTER_COLUMNS.join(" "),
    "ignore team person first-name last-name username password members category organization country unofficial division icpc-id external-id label room seat hidden email language unsubscribed",
  );
  for (const encoding of rules.ROSTER_ENCODINGS) assert.equal(new TextDecoder(encoding).encoding, encoding);
});
