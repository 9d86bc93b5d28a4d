/** A real contest's record becomes a round's ghosts. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { readStandings } from "../../../problems/standings/index.ts";
import { ghostsFileOf, ghostsFor, reportOn, visibleAt, withMatch } from "../../../src/ghosts/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { dikast } from "../../support/in-process.ts";
import { contestFolder } from "../host/machine.ts";
import { REGIONAL } from "./regional.ts";

const MINUTE = 60_000;
const fileOf = (text) => ghostsFileOf(readStandings(new TextEncoder().encode(text)), "file");
const SETTINGS = { duration: 60 * MINUTE, penalty: 20 * MINUTE, penaltyRounding: "solve", sharedRanks: false };
/** Each problem is `LABEL id`. */
const roundOf = (problems, settings = {}) => ({
  settings: { ...SETTINGS, ...settings },
  problems: problems.map((each) => each.split(" ")).map(([label, id]) => ({ label, id, name: id })),
});
const lettersIn = ({ problems, matches }) => matches.map(({ index }) => problems[index]?.label ?? "-").join("");

for (const [situation, problems, letters] of [
  ["a part of the contest is matched by name", ["A sum"], "B"],
  ["a part with other names is not matched by letter", ["A x"], "-"],
  ["the whole contest with other names is matched by letter", ["A x", "B y"], "AB"],
  ["letters are not trusted if a name contradicts them", ["A sum", "B y"], "B-"],
  ["a folder called like a letter is not a name", ["A b"], "-"],
])
  test(`ghosts: matching: ${String(situation)}`, () => {
    assert.equal(lettersIn(reportOn(fileOf(REGIONAL), roundOf(problems))), letters);
  });

test("ghosts: matching: a choice beats a name, and takes the letter from an earlier choice", () => {
  const round = roundOf(["A sum", "B y"]);
  const first = withMatch(fileOf(REGIONAL), round.problems, "sum", "a");
  assert.equal(lettersIn(reportOn(first, round)), "AB");
  assert.equal(lettersIn(reportOn(withMatch(first, round.problems, "B", "A"), round)), "BA");
  assert.equal(lettersIn(reportOn(withMatch(first, round.problems, "sum", null), round)), "--");
  assert.throws(() => withMatch(first, round.problems, "sum", "Z"), /has no problem "Z"; it has A, B/);
});

test("ghosts: a round with points, or without their problems, has none and says so", () => {
  for (const round of [roundOf(["A sum"], { rules: "score" }), roundOf(["A x"])]) {
    assert.equal(ghostsFor(fileOf(REGIONAL), round), null);
    assert.match(reportOn(fileOf(REGIONAL), round).notes[0], /^The ghosts will not appear/);
  }
});

test("ghosts: at a time: no later try, and no result from the freeze", () => {
  const ghosts = ghostsFor(fileOf(REGIONAL), roundOf(["A sum"]));
  const results = (...time) => visibleAt(ghosts, ...time).tries.map(([, , , result]) => result);
  assert.deepEqual(results(3 * MINUTE, null), ["AC"]);
  assert.deepEqual(results(60 * MINUTE, 50 * MINUTE), ["AC", "WA", "?"]);
});

const row = (name, seconds, tries) => ({
  user: { name },
  score: { value: 1, time: [seconds + 1200 * (tries - 1), "s"] },
  statuses: [{ result: "AC", time: [seconds, "s"], tries }],
});

test("ghosts: a ranklist: untimed tries cost their penalty, and the setting that gives its ranks is named", () => {
  const rows = [row("Early", 61, 1), row("Late", 119, 1), row("Sloppy", 30, 2)];
  const file = fileOf(JSON.stringify({ contest: { duration: [1, "h"] }, problems: [{ alias: "A" }], rows }));
  const noteUnder = (settings) => reportOn(file, roundOf(["A x"], settings)).notes.find((note) => /rank/.test(note));
  assert.match(noteUnder({}), /than was published: 1\. With "penalty_rounding: none"/);
  assert.equal(noteUnder({ penaltyRounding: "none" }), undefined);
});

test("ghosts: `contest import --standings`: it keeps them in the folder, and a bad file changes nothing", async (t) => {
  const directory = await temporaryDirectory(t);
  const folder = await contestFolder(path.join(directory, "round"), "Round");
  const file = path.join(directory, "regional.dat");
  await writeFile(file, REGIONAL);
  const { stdout } = await dikast(["contest", "import", folder, "--standings", file]);
  assert.match(stdout, /Ghosts: 2 of Regional 2018\. Their letters: A sum = B\./);
  assert.match(stdout, /Their solves of A do not count/);
  assert.match((await dikast(["contest", "import", folder, "--match", "sum=A"])).stdout, /A sum = A\./);

  const saved = await readFile(path.join(folder, "ghosts.json"));
  await writeFile(file, "name,solved\n");
  const refused = await dikast(["contest", "import", folder, "--standings", file]);
  assert.match(refused.stderr, /regional\.dat: it is not a CLICS event feed/);
  assert.deepEqual(await readFile(path.join(folder, "ghosts.json")), saved);
});
