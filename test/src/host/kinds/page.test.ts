/** A guest and the jury with the new kinds of problem. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { zipEntries } from "../../../../protocol/model/zip.ts";
import { savedPath } from "../../../web/browser.ts";
import { enter, newPage, write } from "../../../web/guests/actions.ts";
import { command, contestFolder, programOf, until, WAIT_MS } from "../machine.ts";
import { KINDS } from "../model/kinds.ts";
import { pointsOf } from "./contest.ts";
import { publicYaml } from "../../../support/public-settings.ts";
import { openWorldWithPages } from "../../../web/rendering/browser.ts";

/** 6.9 MB of numbers in an order that compresses to 3 MB. */
function largeAnswer() {
  const numbers = Array.from({ length: 1_000_000 }, (_, index) => index);
  for (let [at, state] = [numbers.length - 1, 1]; at > 0; at -= 1) {
    state = (state * 48_271) % 2_147_483_647;
    [numbers[at], numbers[state % (at + 1)]] = [numbers[state % (at + 1)], numbers[at]];
  }
  return `${numbers.join(" ")}\n`;
}

/** One of the model-based test's problems, under another name. */
function problemOf(kind, id) {
  const files = {
    "sum/data/sample/1.in": "1 2\n",
    "sum/data/sample/1.ans": "3\n",
    "sum/data/secret/1.in": "20 22\n",
    "sum/data/secret/1.ans": "42\n",
    "sum/statement/problem.en.md": "Add the numbers.",
    ...KINDS[kind].files,
  };
  return Object.fromEntries(
    Object.entries(files).map(([file, text]) => [
      file.replace("sum", id),
      text.replace(/(name|uuid): sum/gi, `$1: ${id}`),
    ]),
  );
}

const see = async (where, text) => await where.getByText(text).first().waitFor();
const file = (name, buffer) => ({ name, mimeType: "text/plain", buffer });

test("answers, values and exact times in the page, at a secret level", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const { directory } = world;
  const [sage, ada] = [world.machine("sage"), world.machine("ada")];
  const [large, answer] = [path.join(directory, "3.out"), largeAnswer()];
  await writeFile(large, answer);
  const folder = await contestFolder(path.join(directory, "contest"), "", "", {
    ...problemOf("output-only", "answers"),
    "answers/data/secret/3.in": "1000000\n",
    "answers/data/secret/3.ans": answer,
    ...problemOf("optimization", "values"),
    "contest.yaml": publicYaml(
      "name: Kinds\nproblems: [answers, values, sum]\nlanguages: [python3]\nevaluators: organizers\ntie_break: time\n",
    ),
  });
  const guests = "127.0.0.1:8080";
  const { invite, contest } = await sage.start(["sage", "--contest", folder, "--guests", guests]);
  const page = await newPage(browser);
  page.setDefaultTimeout(WAIT_MS);
  await Promise.all([
    ada.start(["join", invite, "--name", "ada", "--web", "off"]),
    page.goto(`http://${guests}/`).then(async () => await enter(page, "gil")),
  ]);
  const run = async (machine, ...args) => await command(machine, ...args, "--contest", contest);
  await until("both have registered", async () =>
    JSON.stringify(await run(sage, "registration", "list")).includes('"ada"'),
  );
  await sage.ask(contest, "open-contest", { inMs: 0 });
  const board = async (machine, full = false) => (await machine.call(contest, "board", { full })).board;
  const go = async (...names) => {
    for (const name of names) await page.getByRole("link", { name, exact: true }).first().click();
  };
  const press = async (name) => await page.getByRole("button", { name, exact: true }).click();

  await t.test("a guest gets the inputs, and answers in two parts, one of 6.9 MB", async () => {
    await go("Problems", "answers");
    const [download] = await Promise.all([page.waitForEvent("download"), press("Download all inputs")]);
    const inputs = zipEntries(await readFile(await savedPath(download)));
    assert.equal(
      inputs.map(({ name, read }) => `${name} ${Buffer.from(read()).toString()}`).join(""),
      "1.in 20 22\n2.in 3 4\n3.in 1000000\n",
    );
    const utf16 = Buffer.from("\uFEFF42\r\n", "utf16le");
    await page
      .getByLabel("Choose files or a zip")
      .setInputFiles([file("output_01.txt", utf16), file("notes.md", utf16)]);
    await see(page, "left out: notes.md");
    await press("Submit");
    await see(page, "33.33/100");
    await page.getByLabel("Choose the answer to test 2").setInputFiles(file("mine.txt", Buffer.from("7")));
    await see(page, "mine.txt");
    await page.getByLabel("Choose files or a zip").setInputFiles(large);
    await see(page, "6.6 MiB");
    await press("Submit");
    await until("the answers add up", async () => pointsOf(await board(ada), "gil")[0] === 100);
    await go("Partially correct · 66.67/100");
    await see(page, "3.out");
  });

  await t.test("a frozen improvement moves no one's points", async () => {
    await go("Problems", "values");
    await see(page, "higher is better");
    await write(page, "# @FAKE@ print 10\n");
    await press("Submit");
    await see(page, "Pretests passed · Value 10");
    await ada.call(contest, "submit", programOf("AC"));
    await until("the time is exact", async () => (await board(ada)).rows.some(({ measured }) => measured === 1000));
    await run(sage, "contest", "freeze");
    await until("it is frozen", async () => (await board(ada)).frozen);
    await ada.call(contest, "submit", {
      ...KINDS.optimization.request({ program: "AC", variant: 1 }, 0),
      problem: "values",
    });
    await until("the jury sees it", async () => pointsOf(await board(sage, true), "gil")[1] === 25);
    await until("the author sees it pending", async () =>
      (await board(ada)).rows.some(({ cells }) => cells[1].pending === 1),
    );
    assert.equal(pointsOf(await board(ada), "gil")[1], 100);
  });

  await t.test("the scoreboard and the rules explain it", async () => {
    await go("Scoreboard");
    await see(page, /\d ms/);
    await go("Problems");
    await see(page, "Output only");
    await go("Rules");
    await see(page, "your value ÷ the highest value that anyone has reached");
  });

  await t.test("the jury sees the answers and each test", async () => {
    const { origin, pathname } = new URL(sage.pageOf(contest));
    const { submission } = (await run(sage, "jury", "--problem", "A")).find(
      (line) => line.submission.scoreMicros > 50e6,
    ).submission;
    await page.goto(sage.pageOf(contest));
    await see(page, "Dashboard");
    await page.goto(`${origin}${pathname}submissions/${submission}`);
    await see(page, "3.out");
    await see(page, "secret/2");
  });
});
