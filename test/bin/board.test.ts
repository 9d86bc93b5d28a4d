/** The board on a terminal: whatever it holds, it fits. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { boardText } from "../../bin/support/board.ts";
import { fitted, widthOf } from "../../bin/support/output.ts";
import type { Board } from "../../protocol/contest/index.ts";
import type { NodeId } from "../../protocol/model/index.ts";

const TEAMS = ["Universität Heidelberg – Die Unbesiegbaren 3", "東京大学プログラミングチーム", "Ada", "👩‍💻 & friends"];

function boardOf(problems: number, rules: Board["rules"]): Board {
  return {
    rules,
    frozen: false,
    problems: Array.from({ length: problems }, (_, index) => ({
      id: `p${index}`,
      label: String.fromCharCode(65 + index),
      name: "",
    })),
    rows: TEAMS.map((displayName, row) => ({
      rank: row + 1,
      team: `${row}` as NodeId,
      displayName,
      solved: problems - row,
      penaltyMinutes: 4321,
      pointsMicros: 1_234_560_000,
      cells: Array.from({ length: problems }, (_cell, index) => ({
        problem: `p${index}`,
        attempts: index % 3 === 1 ? 4 : index % 3,
        pending: index % 5 === 4 ? 2 : 0,
        solved: index % 3 === 1,
        first: index === 1 && row === 0,
        minutes: index % 3 === 1 ? 143 : null,
        penaltyMinutes: 0,
        pointsMicros: 66_670_000,
      })),
    })),
  };
}

for (const rules of ["icpc", "ioi"] as const) {
  for (const problems of [1, 5, 10, 15, 26, 57]) {
    test(`board: ${rules}, ${problems} problems: no line has more than 80 columns, and no team is missing`, () => {
      const lines = boardText(boardOf(problems, rules), 80).split("\n");
      for (const line of lines) assert.ok(widthOf(line) <= 80, `${widthOf(line)}: ${line}`);
      for (const [index, name] of TEAMS.entries()) {
        const row = lines[index + 1] ?? "";
        assert.ok(row.startsWith(`${index + 1}`) && row.includes(name.slice(0, 3)), row);
      }
      // Every problem has its cell, as long as cells fit at all.
      if (problems <= 26) assert.match(lines[0] ?? "", new RegExp(`${String.fromCharCode(64 + problems)}$`));
    });
  }
}

test("board: in a wide terminal, cells show attempts and minutes", () => {
  const text = boardText(boardOf(5, "icpc"), 120);
  assert.match(text, /^#\s+team\s+=\s+time\s+A\s+B\s+C\s+D\s+E$/m);
  assert.match(text, /Die Unbesiegbaren 3\s+5\s+4321\s+\.\s+\+3 143\s+-2\s+\.\s+\+3 143\?2$/m);
});

test("output: wide characters and emoji take two columns, combining marks and escape sequences none", () => {
  const texts = ["abc", "東京", "👩‍💻", "e\u0301", "\u001b[31mred\u001b[0m", "한글", "ＡＢ"];
  assert.deepEqual(texts.map(widthOf), [3, 4, 2, 1, 3, 4, 4]);
  assert.deepEqual([fitted("東京大学", 5), fitted("abcdef", 6), fitted("abcdefg", 6)], ["東京…", "abcdef", "abcde…"]);
});
