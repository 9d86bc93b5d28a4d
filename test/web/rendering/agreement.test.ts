/**
 * One round with late work, a changed mark, a disqualification, a judging error and a freeze. Every page, command and
 * export must say the same about each person.
 */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { hasResult } from "../../../src/classroom/rules/grades/index.ts";
import { openGuest } from "../../../src/guest-client/index.ts";
import { ask } from "../../support/ask-page.ts";
import { eventually } from "../../support/eventually.ts";
import { openWorld } from "../../support/world/index.ts";
import { host } from "./actions.ts";
import { openWindow } from "./window.ts";

const SETTINGS = "name: Quiz\nproblems: [sum]\nevaluators: organizers\npoints_per_test: true\nscoring: ioi\n";

/**
 * `grade` has late work and marks, and `board` does not. A disqualified pupil has no row on the scoreboard. The teacher
 * gets no number for a grade that an open item could change.
 */
const PEOPLE = {
  Lena: { grade: 80, board: 0, state: "late" },
  Mika: { grade: 87.5, board: 100, state: "mark" },
  Dirk: { grade: 0, board: null, state: "disqualified" },
  Erin: { grade: null, board: 0, state: "error" },
  Fred: { grade: 100, board: 100, state: "plain" },
};
const STATES = {
  late: /\blate\b/i,
  mark: /your mark|marked/i,
  disqualified: /disqualified/i,
  error: /judging error|not judged/i,
};

const statesIn = (text) => Object.keys(STATES).filter((state) => STATES[state].test(text));
const expectedStates = ({ state }) => (state === "plain" ? [] : [state]);

/** With a space between the elements, as a reader sees them. */
const textOf = (element) =>
  element.innerHTML
    .replaceAll(/<[^>]*>/g, " ")
    .replaceAll(/\s+/g, " ")
    .trim();

function memoryStorage() {
  const items = new Map();
  return {
    get length() {
      return items.size;
    },
    key: (index) => [...items.keys()][index] ?? null,
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
    removeItem: (key) => void items.delete(key),
  };
}

function visit(page, address) {
  const link = Object.assign(page.document.createElement("a"), { href: address });
  page.document.body.append(link);
  link.click();
  link.remove();
}

/** Waits until `read` gives what is expected, because a page loads its parts one by one. */
async function agrees(where, read, expected) {
  await eventually(where, () => isDeepStrictEqual(read(), expected)).catch(() => {});
  assert.deepEqual(read(), expected, `${where}: ${JSON.stringify(read())}, but not ${JSON.stringify(expected)}`);
}

function textsIn(page, selector) {
  return [...page.document.querySelectorAll(selector)].map(textOf);
}

/** The first number of a text, or null. */
function numberIn(text = "") {
  return /\d/.test(text) ? Number(/[\d.]+/.exec(text)[0]) : null;
}

/** The total and the states in the table row of this person. */
function tableRow(page, name) {
  const row = [...page.document.querySelectorAll(".class-grid tbody tr")].find((each) => textOf(each).startsWith(name));
  const total = row?.querySelector(".class-total");
  return total && [numberIn(textOf(total)), statesIn(textOf(row))];
}

/** The row of a CSV file that has this name, by heading. */
function rowOf(csv, name) {
  const [headings, ...rows] = csv
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/));
  const row = rows.find((cells) => cells.includes(name));
  return row && Object.fromEntries(headings.map((heading, index) => [heading.toLowerCase(), row[index]]));
}

test("one round: every page, command and export agrees on each person's points and state", async (t) => {
  // The only judge gets a task that it cannot judge again after this long.
  process.env.DIKAST_TEST_TIMING = JSON.stringify({ evaluationSilentMs: 1_500 });
  t.after(() => void delete process.env.DIKAST_TEST_TIMING);
  const sage = await host(await openWorld(t), SETTINGS);
  const { root, contest } = sage;
  const call = async (name, request = {}) => await ask(sage.page, name, request);
  const order = async (wish) => assert.equal((await call("order", { wish })).type, "ordered");
  const dikast = async (...args) => (await sage.ok(...args)).stdout;
  const status = async () => (await call("status")).status;
  const submissions = async () => (await call("jury-submissions")).submissions;
  const link = new URL(sage.guests[0]);
  const guests = {};
  for (const name of Object.keys(PEOPLE)) {
    guests[name] = await openGuest({ address: link.origin, storage: memoryStorage(), checks: false });
    await guests[name].register(name, link.hash.split("token=")[1] ?? null);
  }
  const submit = async (name, line) => {
    const program = {
      problem: "sum",
      language: "cpp",
      filename: "a.cpp",
      source: btoa(`// @FAKE@ ${line}\n// ${name}`),
    };
    const { submission } = await guests[name].ask("submit", program, () => {});
    const phase = async () => (await call("submission", { submission })).submission.phase;
    await eventually(`${name} has a result`, async () => ["settled", "dead-letter"].includes(await phase()), 60_000);
    return submission;
  };

  await dikast("contest", "start");
  await eventually(
    "the problem opens",
    async () => (await status()).blocks > 0 && (await call("problems")).problems[0].state === "open",
  );
  await Promise.all([submit("Mika", "sum"), submit("Dirk", "sum")]);
  const failing = submit("Erin", "abstain");
  await eventually("Erin has a receipt", async () => (await submissions()).length === 3);
  await order({ type: "freeze" });
  const frozen = await submit("Fred", "sum");
  await dikast("team", "extra-time", "Fred", "1s", "--reason", "a broken keyboard");
  await dikast("team", "disqualify", "Dirk", "--reason", "shared his code");
  await order({ type: "end" });
  await eventually("everyone's time is over", async () => Date.now() > (await status()).endsAt + 1_000);
  await Promise.all([failing, submit("Lena", "sum")]);
  await dikast("mark", "--count-late", "--deduct", "20");
  for (const points of ["50", "87.5"]) await dikast("mark", "Mika", "A", points);
  await dikast("decide", "--decline", "unheard");
  const { class: added } = await sage.ask(null, "create-class", { name: "9A", kind: "class" });
  await sage.ask(null, "group-contests", { only: { contest, class: added.id } });
  const people = Object.entries(PEOPLE);

  await t.test("the commands and the exports", async () => {
    await dikast("grades", "--out", path.join(root, "grades.csv"));
    const grades = await readFile(path.join(root, "grades.csv"), "utf8");
    const [board, table] = [await dikast("export", "--format", "csv", "--full"), await dikast("board", "--full")];
    const { book } = await sage.ask(null, "grade-book", { classes: [] });
    for (const [name, person] of people) {
      const summary = await dikast("jury", "--team", name, "--summary");
      const [cell] = book.rows.find((row) => row.name === name).cells;
      assert.deepEqual(
        {
          summary: [numberIn(/^grade.*/m.exec(summary)?.[0]), statesIn(summary)],
          grades: [numberIn(rowOf(grades, name).total), statesIn(rowOf(grades, name).note)],
          book: hasResult(cell) ? cell.points : null,
          export: numberIn(rowOf(board, name)?.points),
          board: numberIn(new RegExp(`${name} .*`).exec(table)?.[0]),
        },
        {
          summary: [person.grade, expectedStates(person)],
          grades: [person.grade, expectedStates(person)],
          book: person.grade,
          export: person.board,
          board: person.board,
        },
      );
    }
  });

  await t.test("the teacher's pages", async () => {
    await using page = await openWindow(sage.page);
    await page.find("header nav a", "Grades");
    for (const [name, person] of people.filter(([, { board }]) => board !== null))
      await agrees(`Class, ${name}`, () => tableRow(page, name), [person.grade, expectedStates(person)]);

    visit(page, "/results");
    await page.find(".classes-marks");
    for (const [name, { grade }] of people) await agrees(`Grades, ${name}`, () => tableRow(page, name)?.[0], grade);
    assert.ok(textsIn(page, ".class-total").includes("pending"));

    for (const [name, person] of people) {
      visit(page, `/submissions/team/${guests[name].id}`);
      await page.find("main h1", name);
      const read = () => [
        numberIn(textsIn(page, ".class-total")[0]),
        statesIn(textsIn(page, "main .message, main table:has(.class-total)").join(" ")),
      ];
      await agrees(`the page of ${name}`, read, [person.grade, expectedStates(person)]);
    }

    visit(page, "/dashboard/orders");
    await page.find("main td", "End now");
    await page.find("main td", "Dirk · shared his code");
  });

  await t.test("each pupil's own page, which has no one else's reasons", async () => {
    for (const [name, person] of people) {
      await using page = await openWindow(guests[name].addressAt({ addresses: [link.origin] }));
      const read = () => {
        const text = textsIn(page, ".banner, .problem-list, .decision").join(" ");
        const reasons = ["shared his code", "a broken keyboard"].filter((reason) => text.includes(reason));
        return [numberIn(textsIn(page, ".summary strong")[0]), statesIn(text), reasons];
      };
      const reasons = { Dirk: ["shared his code"], Fred: ["a broken keyboard"] }[name] ?? [];
      const total = person.board === null ? null : (person.grade ?? person.board);
      await agrees(`${name}'s own page`, read, [total, expectedStates(person), reasons]);
      const life = JSON.stringify(await guests[name].ask("life", {}, () => {}));
      assert.deepEqual(life.match(/shared his code|a broken keyboard/)?.slice() ?? [], reasons);
      if (name !== "Mika") continue;

      visit(page, `/network/${frozen}`);
      await page.find(".proof-steps li", "JudgedHidden by the freeze");
    }
  });
});
