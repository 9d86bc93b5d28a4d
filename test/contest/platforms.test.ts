/** Grades for Canvas and Moodle. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { platformSheet } from "../../src/contest/grades/index.ts";

const cell = (points, possible, ...flags) => ({ points, possible, flags });
const CELLS = [
  [cell(7.5, 20), cell(0, 100, "not-due")],
  [cell(0, 0, "excused"), cell(40, 50)],
  [cell(1, 20), null],
];

function exported(platform, headings, ...lines) {
  const rows = ["Al Lee", "Bo Ray", "Visitor"].map((name, index) => ({
    name,
    status: "member",
    cells: CELLS[index],
    listed: lines[index] && { headings: headings.split(","), rows: [lines[index].split(",")] },
  }));
  const contests = [
    { name: "Quiz (2)", possible: 20, weight: 1 },
    { name: "Final Score", possible: 100, weight: 1 },
  ];
  const result = platformSheet({ contests, rows }, platform);
  return result && { lines: result.sheet.map(String), warnings: result.warnings.join() };
}

test("Canvas: its identity columns, the maxima and EX, but no old marks and no totals", () => {
  const { lines, warnings } = exported(
    "canvas",
    "Student,ID,SIS User ID,SIS Login ID,Section,Loops (5102)",
    "Al Lee,41,S1,al,9A,12",
    "Bo Ray,42,,bo,9A,3",
  );
  assert.deepEqual(lines, [
    "Student,ID,SIS User ID,SIS Login ID,Section,Quiz [2],Final score",
    "Points Possible,,,,,20,100",
    "Al Lee,41,S1,al,9A,7.5,",
    "Bo Ray,42,,bo,9A,EX,80",
  ]);
  assert.match(warnings, /could not identify them: Visitor/);
  assert.equal(exported("canvas", "Name,ID", "Al Lee,41").lines[2], "Al Lee,,41,,,7.5,");
});

test("Moodle: only complete identity columns, and no words among the points", () => {
  const { lines, warnings } = exported(
    "moodle",
    "ID number,Email address,Quiz: Number (Real)",
    "1,a@example.org,5",
    ",b@example.org,6",
  );
  assert.deepEqual(lines, [
    "Email address,Name,Quiz [2],Final score",
    "a@example.org,Al Lee,7.5,",
    "b@example.org,Bo Ray,,80",
  ]);
  assert.match(warnings, /Visitor.*Quiz \(2\), 20$/);
  assert.equal(exported("moodle", "Name", "Al Lee"), undefined);
});
