import assert from "node:assert/strict";
import { test } from "node:test";
import { findNamed } from "../../../protocol/model/find-named.ts";
import { fc } from "../../support/properties.ts";

const refuse = (code, message) => new Error(`${code} ${message}`);
const idOf = (end) => `12D3KooW${end.padStart(44, "x")}`;
const TEAMS = [
  { id: idOf("1Aaaa"), name: "Table 1", username: "team001" },
  { id: idOf("2Aaaa"), name: "Table 23", username: null },
  { id: idOf("3331"), name: "C" },
  { id: idOf("4444"), name: "Zoë Lovelace" },
  { id: idOf("5555"), name: "4444" },
  { id: idOf("6666"), name: "" },
];

function outcome(text, allowsPart, teams = TEAMS) {
  try {
    return findNamed(teams, text, { noun: "team", allowsPart, refuse }).name;
  } catch (error) {
    return error.message;
  }
}

test("lookup: names, usernames and ids find one team; anything else is refused with the nearest names", () => {
  for (const [text, expected, withParts = expected] of [
    [" table  1 ", /^Table 1$/],
    ["TEAM001", /^Table 1$/],
    ["c", /^C$/],
    ["zoe\u0308 lovelace", /^Zoë Lovelace$/],
    ["…xx3331", /^C$/],
    ["12D3", /NOT_FOUND/],
    [TEAMS[3].id, /^Zoë Lovelace$/],
    ["1", /NOT_FOUND there is no team "1"; did you mean "Table 1"\?$/],
    ["331", /NOT_FOUND there is no team "331"$/],
    ["", /NOT_FOUND/],
    ["Table 2", /NOT_FOUND/],
    ["Tabel 23", /NOT_FOUND .* did you mean "Table 23"\?$/],
    ["lovelace", /NOT_FOUND .* did you mean "Zoë Lovelace"\?$/, /^Zoë Lovelace$/],
    ["table", /NOT_FOUND .* "Table 1" or "Table 23"\?$/, /AMBIGUOUS/],
    ["Aaaa", /AMBIGUOUS "Aaaa" matches 2 teams; use an id: Table 1 \(…xxx1Aaaa or team001\), Table 23 \(…xxx2Aaaa\)$/],
    // A team cannot catch another team's commands by taking the end of its id as a name.
    ["4444", /AMBIGUOUS/],
  ]) {
    assert.match(outcome(text), expected, text);
    assert.match(outcome(text, true), withParts, text);
  }
});

test("lookup: whatever the ids are, a letter finds the team with that name, and a table's number finds none", () => {
  const [letters, digits] = ["ABCDEF", "123456789"].map((each) => each.split(""));
  const names = [...letters, ...digits.map((digit) => `Table ${digit}`)];
  const ids = fc.array(fc.stringMatching(/^[1-9A-F]{8}$/), { minLength: 15, maxLength: 15 });
  fc.assert(
    fc.property(ids, fc.boolean(), (given, allowsPart) => {
      const teams = names.map((name, index) => ({ name, id: given[index] }));
      for (const letter of letters) assert.equal(outcome(letter, allowsPart, teams), letter);
      for (const digit of digits) assert.match(outcome(digit, allowsPart, teams), /NOT_FOUND/);
    }),
  );
});

test("findNamed: an ambiguous word is not offered again as a username", () => {
  const pupils = [
    { id: "11111111", name: "Bo", username: "bo" },
    { id: "22222222", name: "Bo", username: "bo2" },
  ];
  assert.throws(
    () => findNamed(pupils, "bo", { noun: "person", refuse: (_code, message) => new Error(message) }),
    /use an id: Bo \(…11111111\), Bo \(…22222222 or bo2\)$/,
  );
});
