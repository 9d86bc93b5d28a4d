/**
 * Replays published contests through the scoring and the event feed, and prints where the result differs.
 *
 *   node bench/replay.ts FOLDER                       every *.srk.json below FOLDER (github.com/algoux/srk-collection)
 *   node bench/replay.ts FOLDER [USER=POINTS …]       a copy of a CMS ranking server, with the jury's deductions
 */
import { existsSync, globSync, readFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { replayCms } from "./replay/cms.ts";
import { type Ranklist, replaySrk } from "./replay/srk.ts";

const [folder = ".", ...deductions] = process.argv.slice(2);

if (existsSync(path.join(folder, "sublist"))) {
  const pairs = deductions.map((each) => each.split("=")).map(([user = "", points]) => [user, Number(points)] as const);
  const { contestants, submissions, wrongRanks } = replayCms(folder, new Map(pairs));
  console.log(`${contestants} contestants, ${submissions} submissions`);
  for (const [place, wrong] of Object.entries(wrongRanks))
    console.log([`${place}: ${wrong.length} ranks or totals differ`, ...wrong].join("\n  "));
} else {
  const counts = { contests: 0, teams: 0, submissions: 0, consistent: 0, agreeing: 0 };
  for (const file of globSync("**/*.srk.json", { cwd: folder }).sort()) {
    const list = JSON.parse(readFileSync(path.join(folder, file), "utf8")) as Ranklist;
    const outcome = replaySrk(list);
    if (outcome === undefined) continue;
    counts.contests += 1;
    counts.teams += list.rows.length;
    counts.submissions += outcome.submissions;
    counts.consistent += Number(outcome.isConsistent);
    counts.agreeing += Number(outcome.differences.length === 0);
    if (!outcome.isConsistent) console.log(`${file}: its totals do not follow from its own submissions`);
    else if (outcome.differences.length > 0) console.log(`${file}: ${outcome.differences.join(", ")}`);
  }
  console.log(counts);
}
