import assert from "node:assert/strict";
import { test } from "node:test";
import { gradeSpreadsheet } from "../../../../src/archive/results.ts";
import { pastSubmissionOf } from "../../../../protocol/contest/history.ts";
import { planImport } from "../../node/roster/plans.ts";
import { readRoster } from "../../../../src/classroom/lists/index.ts";
import { spreadsheetOf } from "../../../../src/archive/spreadsheet.ts";
import {
  bookOfContest,
  combinedSheet,
  gradeSheet,
  lateWorkWarnings,
} from "../../../../src/classroom/rules/grades/index.ts";
import { boardOf, newStandings, record } from "../../../../protocol/contest/index.ts";
import { openWorkbook } from "../../../support/workbook.ts";

/** `teams` has each team's submissions as [problem, points, minute]. Null points are not judged yet. */
function contest(name: string, type: string, teams: object, disqualified = []) {
  const problems = ["A", "B"].map((id) => ({
    id,
    label: id,
    name: `Task ${id}`,
    pointsMicros: 1e8,
    fullScoreMicros: 1e8,
  }));
  const rules = { type, startsAt: 0, durationMs: 1e7, penaltyMinutes: 20, freezeMs: null, scoreMode: "max", problems };
  const standings = newStandings(
    rules,
    Object.keys(teams).map((id) => ({ id, displayName: id })),
  );
  const submissions = Object.entries(teams)
    .flatMap(([submitter, own]) => own.map((each) => [submitter, ...each]))
    .map(([submitter, problem, points, minute = 1], index) => ({
      id: String(index),
      index,
      submitter,
      problem,
      at: minute * 60_000,
      ...(points === null ? {} : { verdict: points === 100 ? "AC" : "WA", scoreMicros: Math.round(points * 1e6) }),
    }));
  for (const submission of submissions) record(standings, submission);
  return { name, rules, board: boardOf(standings, null), submissions, disqualified };
}

test("grades: an import was undone: those whom it added have no row, unless they have submitted", () => {
  const departures = { Al: undefined, Bo: "left", Cy: "undone", Di: "undone" };
  const results = {
    ...contest("Quiz", "ioi", { Al: [], Bo: [], Cy: [], Di: [["A", 0]] }),
    entrants: new Map(Object.entries(departures).map(([name, departure]) => [name, { name, departure }])),
  };
  const names = gradeSheet(results).map(([name]) => name);
  assert.deepEqual(names, ["Name", "Al", "Bo", "Di"]);
  const forPlatforms = bookOfContest(results).rows.map(({ name, status }) => `${name} ${status}`);
  assert.deepEqual(forPlatforms, ["Al member", "Bo left", "Di left"]);
});

test("grades: late work has no verdict yet: there is a warning if it counts", () => {
  const late = contest("Quiz", "ioi", { Al: [["A", null]] }).submissions;
  const count = (lateDeduction, own) =>
    lateWorkWarnings({ submissions: [], late, marks: { lateDeduction, decisions: { "Al/A": own } } }).length;
  assert.deepEqual([count(0), count(null, { type: "late", deduction: 20 })], [1, 1]);
  assert.deepEqual([count(null), count(0, { type: "excused" })], [0, 0]);
});

test("grades: late work is unconfirmed: there is a warning if it counts", () => {
  const { submissions } = contest("Quiz", "ioi", { Al: [["A", 100]] });
  const unconfirmed = new Set(submissions.map(({ id }) => id));
  const count = (results) => lateWorkWarnings({ submissions: [], unconfirmed, ...results }).length;
  const marks = { lateDeduction: 0, decisions: {} };
  assert.deepEqual([count({ late: submissions, marks }), count({ late: submissions })], [1, 0]);
  assert.equal(count({ submissions }), 1, "an extension has made it punctual");
});

test("grades: everybody has a row, in alphabetical order, with their best points", () => {
  const teams = {
    Zoë: [
      ["A", 100],
      ["A", 25],
      ["B", 100 / 3],
    ],
    "Pupil 10": [],
    "Pupil 2": [["B", null]],
    Émile: [["A", 50]],
  };
  assert.deepEqual(gradeSheet(contest("9b", "ioi", teams, ["Mallory"])), [
    ["Name", "A. Task A", "B. Task B", "Total", "Percent", "Submissions", "Note"],
    ["Émile", 50, 0, 50, 25, 1, ""],
    ["Mallory", 0, 0, 0, 0, "", "Disqualified"],
    ["Pupil 2", 0, 0, 0, 0, 1, "1 not judged yet"],
    ["Pupil 10", 0, 0, 0, 0, 0, "No submissions"],
    ["Zoë", 100, 33.33, 133.33, 66.7, 3, ""],
  ]);
  assert.deepEqual(gradeSheet(contest("9b", "icpc", { Ada: [["B", 100]] }))[1], ["Ada", 0, 1, 1, 50, 1, ""]);
});

test("grades: marks and late work", () => {
  const results = contest("9b", "ioi", { Ada: [["A", 50]] });
  const late = { id: "late", index: 9, submitter: "Ada", problem: "A", at: 2e7, verdict: "AC", scoreMicros: 1e8 };
  const gradeWith = (decision, lateDeduction = null, more = {}) =>
    gradeSheet({ ...results, late: [late], marks: { lateDeduction, decisions: { "Ada/A": decision } }, ...more })[1]
      .slice(3)
      .join();
  assert.equal(gradeWith(undefined), "50,25,2,Late, not counted: A");
  assert.equal(gradeWith(undefined, 20), "80,40,2,Late: A");
  assert.equal(gradeWith(undefined, 90), "50,25,2,Late: A");
  assert.equal(gradeWith({ type: "late", deduction: 0 }, 20), "100,50,2,Late: A");
  assert.equal(gradeWith({ type: "mark", points: 0 }, 0), "0,0,2,Late: A; Marked by the teacher: A");
  assert.equal(gradeWith({ type: "excused" }), "0,0,2,Excused: A");
  assert.equal(gradeWith({ type: "override", submission: "late" }), gradeWith(undefined), "the override was removed");
  const overridden = { late: [{ ...late, awardedMicros: 80e6 }], overridden: new Set(["late"]) };
  assert.equal(gradeWith(undefined, null, overridden), "80,40,2,Late: A");
});

test("combined standings: names are matched, ties share a rank, and the worst contests can be dropped", () => {
  const first = contest("One", "icpc", {
    ada: [["A", 100, 10]],
    Bob: [
      ["A", 100, 5],
      ["B", 100, 7],
    ],
    Cy: [["A", 100, 12]],
  });
  const second = contest("Two", "icpc", { Ada: [["A", 100, 2]], Dee: [] });
  assert.deepEqual(combinedSheet([first, second]), [
    ["Rank", "Name", "One", "Two", "Solved", "Penalty"],
    [1, "Ada", 1, 1, 2, 12],
    [1, "Bob", 2, "", 2, 12],
    [3, "Cy", 1, "", 1, 12],
    [4, "Dee", "", 0, 0, 0],
  ]);
  assert.deepEqual(combinedSheet([first, second], 1)[2], [2, "Ada", 1, 1, 1, 2]);
  const scored = contest("Three", "ioi", {
    Cy: [
      ["A", 100],
      ["B", 12.5],
    ],
  });
  assert.deepEqual(combinedSheet([first, scored])[1], [1, "Cy", 100, 112.5, 212.5]);
});

test("spreadsheet: text stays text, and numbers are numbers", async () => {
  const names = ["=1+1", "007", "<b>&", "a_x0041_", "x\u0001y\uFFFF", "constructor", "#N/A"];
  const { xlsx, csv } = await spreadsheetOf("9b", [["Name", "Total"], ...names.map((name) => [name, 12.5])], []);
  const { rows } = await openWorkbook(Buffer.from(xlsx, "base64"));
  const texts = ["=1+1", "007", "&lt;b&gt;&amp;", "a_x005F_x0041_", "xy", "constructor", "#N/A"];
  assert.deepEqual(rows, [["Name", "Total"], ...texts.map((text) => [text, 12.5])]);
  assert.match(csv, /\r\n'=1\+1,12\.5\r\n/);
});

test("grades: a class list keeps its order and columns, and someone who is not on it comes last", () => {
  const headings = ["No.", "Last name", "First name"];
  const classList = new Map([
    ["Zoe Alpha", { position: 0, headings, rows: [["01", "Alpha", "Zoe"]] }],
    [
      "Beta",
      {
        position: 1,
        headings,
        rows: [
          ["02", "Beta", "Max"],
          ["03", "Beta", "Eva"],
        ],
      },
    ],
    ["Ann Gamma", { position: 2, headings: ["Last name", "Mail"], rows: [["Gamma", "a@example.org"]] }],
  ]);
  const teams = { Aaron: [], "Ann Gamma": [], Beta: [["A", 50]], "Zoe Alpha": [["A", 100]] };
  assert.deepEqual(
    gradeSheet({ ...contest("9b", "ioi", teams), classList }).map((row) => row.slice(0, 6)),
    [
      ["No.", "Last name", "First name", "Mail", "Name in the contest", "A. Task A"],
      ["01", "Alpha", "Zoe", "", "Zoe Alpha", 100],
      ["02", "Beta", "Max", "", "Beta", 50],
      ["03", "Beta", "Eva", "", "Beta", 50],
      ["", "Gamma", "", "a@example.org", "Ann Gamma", 0],
      ["", "", "", "", "Aaron", 0],
    ],
  );
});

test("grades: a team that was added by hand has its name and username in the list's columns", async () => {
  const classList = new Map([["Owls", { position: 0, headings: ["Team", "Username"], rows: [["Owls", "t1"]] }]]);
  const results = { ...contest("9b", "ioi", { Owls: [], Larks: [["A", 50]] }), classList };
  const { rows } = await gradeSpreadsheet({ ...results, usernames: new Map([["Larks", "larks"]]) }, []);
  assert.deepEqual(rows.at(-1).slice(0, 3), ["Larks", "larks", 50]);
});

test("grades for Canvas: a school's list with the columns ID and Section does not fill Canvas's own ID", async () => {
  const classList = new Map([
    ["Ada", { position: 0, headings: ["Name", "ID", "Section"], rows: [["Ada", "1815", "B"]] }],
  ]);
  const { rows } = await gradeSpreadsheet({ ...contest("9b", "ioi", { Ada: [] }), classList }, [], "canvas");
  assert.deepEqual(rows.at(-1).slice(0, 3), ["Ada", "", "1815"]);
});

test("grades: a list's usernames come back, so that namesakes differ, but its passwords do not", async () => {
  const text = "Name,Username,Password\nAda,ada.b,pear-lamp-7\nAda B,ada.a,plum-desk-9\n";
  const { rows } = await readRoster([{ name: "9b.csv", bytes: Buffer.from(text) }], {});
  const classList = new Map(rows.map(({ name, listed }, position) => [name, { ...listed, position }]));
  const sheet = gradeSheet({ ...contest("9b", "ioi", { Ada: [["A", 50]], "Ada B": [] }), classList });
  assert.deepEqual(
    sheet.map((row) => row.slice(0, 3)),
    [
      ["Name", "Username", "A. Task A"],
      ["Ada", "ada.b", 50],
      ["Ada B", "ada.a", 0],
    ],
  );
});

test("usernames: a long name is shortened between its words", async () => {
  const text = "Last name,First name\nHeinrichsdorffer-Langenscheidt,Maximiliane\n";
  const { rows } = await readRoster([{ name: "9b.csv", bytes: Buffer.from(text) }], {});
  assert.match(JSON.stringify(planImport([], rows)), /"username":"m\.langenscheidt"/);
});

test("history: a partial solution has its points, whatever its verdict", () => {
  const points = [{ id: "a", pointsMicros: 100e6, fullScoreMicros: 4e6 }];
  const partial = (verdict, scoreMicros) =>
    pastSubmissionOf({ problem: "a", verdict, scoreMicros }, [], points).partial;
  assert.deepEqual(
    [partial("WA", 3e6), partial("AC", 1e6), partial("AC", 4e6), partial("WA", 0)],
    [{ pointsMicros: 75e6, ofMicros: 100e6 }, { pointsMicros: 25e6, ofMicros: 100e6 }, undefined, undefined],
  );
});
