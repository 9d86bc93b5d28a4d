import assert from "node:assert/strict";
import { test } from "node:test";
import { stripVTControlCharacters } from "node:util";
import { boardText } from "../../../bin/support/board.ts";
import { problemText } from "../../../bin/support/print-statement.ts";
import { widthOf, wrapText } from "../../../bin/support/text-width.ts";
import { layOut } from "../../../bin/tui/frame.ts";
import { TABS } from "../../../bin/tui/view.ts";

const HOSTILE = "\u001b]0;title\u0007\u001b[2J\u001b[8m\u009b2J\r\n\t\u202e漢字👨‍👩‍👧e\u0301".repeat(6);
const problems = Array.from({ length: 13 }, (_, i) => ({ id: `p${i}`, label: `P${i}`, name: HOSTILE, state: "open" }));
const rows = Array.from({ length: 500 }, (_, i) => ({
  rank: i + 1,
  team: `t${i}`,
  displayName: i === 299 ? "Ada" : HOSTILE,
  solved: 1,
  penaltyMinutes: i,
  cells: problems.map(() => ({ attempts: 0, pending: 0 })),
}));
const judging = { submission: "3fa2".repeat(16), problem: "p12", language: "c", phase: "assigned", verdict: null };
const data = {
  isConnected: true,
  info: { node: "t299", displayName: HOSTILE, points: null },
  status: { name: HOSTILE, phase: "running", endsAt: 65_000, clock: { offsetMs: 0 }, evaluating: 1, queued: 2 },
  problems,
  submissions: [{ ...judging, receivedAt: 0, attempt: 1, progress: { done: 3, total: 20 } }],
  board: { rules: "icpc", problems, rows, frozen: true },
  messages: { notices: [{ at: 0, problem: "p1", text: HOSTILE }], questions: [] },
};
const VIEW = { data, works: new Map(), directory: "cup", problem: problems[12], unread: 1, note: "", nowMs: 0 };
const textOf = ({ top, side, main, bottom }) => stripVTControlCharacters([top, side, main, bottom].flat().join("\n"));

test("screen: at any size, other people's text fits its place and has no control characters", () => {
  for (const [columns, height] of [
    [80, 24],
    [40, 14],
    [70, 15],
    [200, 60],
    [20, 5],
  ])
    for (const tab of TABS) {
      const { top, side, sideColumns, main, bottom } = layOut({ ...VIEW, tab }, { columns, rows: height }).frame;
      assert.ok(top.length + Math.max(side.length, main.length) + bottom.length <= height);
      for (const line of [...top, ...bottom]) assert.ok(widthOf(line) <= columns, line);
      for (const line of side) assert.equal(widthOf(line), sideColumns, line);
      for (const line of main) assert.ok(widthOf(line) <= columns - sideColumns, line);
      const all = [...top, ...side, ...main, ...bottom].join("");
      // eslint-disable-next-line no-control-regex -- our own styles are allowed, and hiding text is not among them
      assert.doesNotMatch(all.replaceAll(/\u001b\[(?!8m)\d+m/g, ""), /[\p{Cc}\u202e]/u);
    }
});

test("screen: in a large contest, it shows the selected problem, the progress, and the rows around one's own", () => {
  const size = { columns: 80, rows: 24 };
  const text = textOf(layOut({ ...VIEW, tab: "Submissions" }, size).frame);
  for (const part of [
    /rank 300 of 500 +1:05 left/,
    /> P12.* judging/,
    /P12 +test 3 of 20/,
    /299 .*\n> 300 Ada.*\n {2}301/,
  ])
    assert.match(text, part);
  assert.match(text, /Your node is judging 1 submission, and has 2 more waiting/);
  const board = textOf(layOut({ ...VIEW, tab: "Scoreboard" }, size).frame);
  assert.match(board, /^> 300 +Ada.*the scoreboard is frozen/ms);
});

test("screen: a full scoreboard leaves room to say that the final results lack some work", () => {
  const status = { ...VIEW.data.status, final: true, hasLateFacts: true };
  const view = {
    ...VIEW,
    tab: "Scoreboard",
    data: { ...VIEW.data, status, board: { ...VIEW.data.board, frozen: false } },
  };
  const text = textOf(layOut(view, { columns: 80, rows: 24 }).frame);
  assert.match(text, /^> 300 +Ada.*final results do not include/ms);
  assert.doesNotMatch(text, /these results are/);
});

test("wrapping: it breaks at spaces, keeps the indentation, and splits a word only if asked to", () => {
  assert.deepEqual(wrapText("  one two three\nfour", 10), ["  one two", "  three", "four"]);
  assert.deepEqual(wrapText("at dikast://join/abc", 10), ["at", "dikast://join/abc"]);
  assert.deepEqual(wrapText("漢字漢字漢字", 5, { splitsWords: true }), ["漢字", "漢字", "漢字"]);
});

test("width: a mark that takes a column of its own is counted", () => {
  assert.deepEqual(["किरण", "தமிழ்", "ｶﾞｷﾞ", "ทำ", "e\u0301", "👨‍👩‍👧"].map(widthOf), [4, 4, 4, 2, 1, 2]);
});

test("a problem's label cannot control the terminal from a scoreboard or a statement", () => {
  const label = "\u001b[2J";
  let printed = boardText({ rules: "icpc", problems: [{ label }], rows: [] }, 80);
  const limits = { timeMs: 1_000, memoryMiB: 256 };
  const statements = [{ language: "en", title: label, format: "pdf", file: label }];
  printed += problemText({ label, limits, statements, samples: [], attachments: [{ file: label }] }, { columns: 80 });
  assert.match(printed, /is a PDF[^]*1 attachment/);
  assert.ok(!printed.includes(label), JSON.stringify(printed));
});

test("screen: the node's own line is slow: it names the connection as the cause", () => {
  const shown = (status) =>
    textOf(layOut({ ...VIEW, tab: "Submissions", data: { ...data, status } }, { columns: 80, rows: 24 }).frame);
  assert.match(shown({ ...data.status, isConnectionSlow: true }), /^Your internet connection is slow.*longer\.$/m);
  assert.doesNotMatch(shown(data.status), /connection/);
});
