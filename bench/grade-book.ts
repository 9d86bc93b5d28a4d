/** The time to open a grade book of 100 contests, for 30, 300 and 3,000 people. It fails if a contest is opened. */
import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { callClassOperation, type ClassOperations } from "../src/classroom/operations/operations.ts";
import { type ContestId, hashOfText, type NodeId } from "../protocol/model/index.ts";
import { createClass, importList } from "../src/classroom/store/editing/index.ts";
import { GRADES_FILE, saveEdit } from "../src/classroom/store/index.ts";
import { saveMembership } from "../src/node/config/index.ts";
import { defaultDetails } from "../src/node/roster/index.ts";
import { median, round3 } from "./support/statistics.ts";

const CONTESTS = Array.from({ length: 100 }, (_, index) => hashOfText(String(index)));
const PROBLEMS = ["A", "B", "C", "D", "E"].map((id) => ({ id, label: id, name: id, maxMicros: 100e6 }));
const ROUNDS = 5;

/** Writes the files that a term leaves in a data directory, without the stores. */
async function writeTerm(root: string, length: number): Promise<void> {
  const rows = Array.from({ length }, (_, index) => ({
    ...defaultDetails("", null),
    name: `Pupil ${index}`,
    username: "",
    password: "",
  }));
  const { people } = await saveEdit(root, (registry) => {
    const record = createClass(registry, "Year", "class");
    for (const contest of CONTESTS) registry.contests.set(contest, record.id);
    return importList(registry, record, rows, "replace");
  });
  for (const [week, contest] of CONTESTS.entries()) {
    const [directory, name] = [path.join(root, "contests", String(week)), `Week ${week}`];
    const teams = people.map((person, index) => ({
      team: (contest.slice(0, 41) + person.id) as NodeId,
      name: person.name,
      person: person.id,
      cells: PROBLEMS.map((_, problem) => ({ micros: ((index * week + problem) % 101) * 1e6 })),
      submissions: 8,
      pending: 0,
      penalty: 0,
    }));
    const marks = { lateDeduction: null, decisions: {} };
    const grades = {
      contest,
      name,
      startsAt: week,
      endsAt: week,
      hasPoints: true,
      weight: 1,
      problems: PROBLEMS,
      teams,
      marks,
      warnings: [],
    };
    await mkdir(directory, { recursive: true });
    await saveMembership(directory, { role: "sage", contest: contest as ContestId, sages: [], token: null, name });
    await GRADES_FILE.write(directory, { isCurrent: true, grades });
  }
}

async function measure(people: number): Promise<number> {
  const root = await mkdtemp(path.join(tmpdir(), "dikast-grade-book-"));
  try {
    await writeTerm(root, people);
    const host = { options: { root }, opener: { withNode: () => assert.fail("a contest was opened") } };
    const times: number[] = [];
    for (let round = 0; round < ROUNDS; round += 1) {
      const before = process.cpuUsage();
      const reply = await callClassOperation(host, "grade-book", { classes: ["Year"], best: 80 });
      const { user, system } = process.cpuUsage(before);
      const { book, warnings } = reply as ClassOperations["grade-book"]["reply"];
      assert.deepEqual([book.rows.length, book.contests.length, warnings], [people, CONTESTS.length, []]);
      times.push((user + system) / 1_000);
    }
    return median(times);
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}

let previous: number | undefined;
for (const people of [30, 300, 3_000]) {
  const cpuMs = await measure(people);
  const ratio = previous === undefined ? null : round3(cpuMs / previous);
  console.log(JSON.stringify({ people, contests: CONTESTS.length, cpuMs: Math.round(cpuMs), ratio }));
  previous = cpuMs;
}
