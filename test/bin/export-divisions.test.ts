/** A format with one ranking says which teams it leaves out. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { forFormat } from "../../bin/commands/export/divisions.ts";
import { otherTerminal } from "../../bin/support/output.ts";

test("export: the ICPC's file of a contest with divisions: it has the first, and each note is a line", () => {
  const rows = [{ displayName: "Ada" }, { displayName: "Acme", division: "Companies" }];
  let notes = "";
  const terminal = { isTerminal: false, write: (_stream, text) => void (notes += text) };
  const { board } = otherTerminal.run(terminal, () => forFormat({ board: { rules: "icpc", rows } }, "icpc", undefined));
  assert.deepEqual(board.rows, rows.slice(0, 1));
  assert.match(notes, /^this file has .*--division\n1 team has no ICPC id \(Ada\).*\n$/);
});
