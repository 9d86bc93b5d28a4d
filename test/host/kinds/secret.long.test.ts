/** The same at a secret level, with a freeze, a guest in a browser and the jury. `SHOTS=DIR` saves pictures. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { zipEntries } from "../../../src/model/zip.ts";
import { NO_BROWSER, startBrowser } from "../../web/browser.ts";
import { enter, newPage, submit as submitCode } from "../../web/guests/actions.ts";
import { freePort, until } from "../machine.ts";
import { EXAMPLES, pointsOf, startContest } from "./contest.ts";

const example = (problem, file) => path.join(EXAMPLES, problem, "submissions", file);

test("every kind of problem keeps its secrets, for a guest too", { skip: NO_BROWSER }, async (t) => {
  const guests = `127.0.0.1:${await freePort()}`;
  const { sage, nodes, contest, large, run, open, submit, board, finish } = await startContest(t, {
    settings: "evaluators: solvers\n",
    names: ["ada", "bo"],
    options: { sage: ["--guests", guests] },
  });
  const [ada, bo] = nodes;
  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const page = await newPage(browser);
  const see = async (where, text, picture) => {
    await where
      .getByText(text)
      .first()
      .waitFor()
      .catch(async () => assert.fail(`no ${text} in: ${await where.locator("body").innerText()}`));
    if (picture && process.env["SHOTS"])
      await where.screenshot({ path: path.join(process.env["SHOTS"], `${picture}.png`) });
  };
  const go = async (name) => await page.getByRole("link", { name, exact: true }).first().click();
  const problem = async (name) => await go("Problems").then(async () => await go(name));
  const upload = async (...files) => await page.getByLabel("Choose files or a zip").setInputFiles(files);
  const send = async () => await page.getByRole("button", { name: "Submit", exact: true }).click();
  await page.goto(`http://${guests}/`);
  await enter(page, "gil");
  await open();
  // These are judged while the guest is at work.
  const talk = submit(ada, "communication", "accepted/digits.cpp");
  const timed = Promise.all([
    submit(ada, "fastest", "accepted/sieve.py"),
    submit(bo, "fastest", "wrong_answer/odd.py"),
    submit(bo, "fastest", "accepted/division.py"),
  ]);
  let frozen;

  await t.test("the guest gets the inputs, and answers in two parts", async () => {
    await problem("The Shortest Ruler");
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download all inputs" }).click();
    const inputs = zipEntries(await readFile(await (await download).path()));
    assert.equal(
      inputs.map(({ name, read }) => `${name} ${Buffer.from(read())}`).join(""),
      "01.in 4\n02.in 6\n03.in 8\n04.in 10\n",
    );
    const utf16 = Buffer.from("\uFEFF0 1 4 6\r\n", "utf16le");
    await upload(
      { name: "output_1.txt", mimeType: "text/plain", buffer: utf16 },
      { name: "notes.md", mimeType: "text/plain", buffer: utf16 },
    );
    await see(page, "left out: notes.md");
    await send();
    await see(page, "25/100");
    await page
      .getByLabel("Choose the answer to test 03")
      .setInputFiles(example("output-only", "accepted/shortest/03.out"));
    await upload(example("output-only", "partially_accepted/doubling/02.out"));
    await see(page, "02.out", "answers");
    await send();
    await until("the answers add up", async () => pointsOf(await board(bo), "gil")[0] === 63.71);
    await page.getByText("38.71/100").click();
    await see(page, "03.out", "submission");
  });

  await t.test("a guest can upload 6.9 MB", async () => {
    await problem("Large");
    await upload(large);
    await send();
    await until("the large answer counts", async () => pointsOf(await board(bo), "gil")[4] === 100);
  });

  await t.test("a faster solution shows its exact time, and any other stays rounded", async () => {
    const [quick, wrong] = await timed;
    const tenth = 200 * 100_000_000;
    assert.deepEqual([quick.costMax % tenth > 0, wrong.costMax % tenth], [true, 0]);
  });

  await t.test("a value is reported as an average", async () => {
    await problem("The Herald's Round");
    await see(page, "lower is better");
    await page.locator(".editor-bar select").selectOption("python3");
    await submitCode(page, await readFile(example("optimization", "accepted/in-order.py"), "utf8"));
    await see(page, /Pretests passed · Value/, "optimization");
    assert.equal((await submit(bo, "optimization", "accepted/in-order.py")).testValues.length, 1, "only the average");
  });

  await t.test("a frozen improvement moves nothing", async () => {
    await run(sage, "contest", "freeze");
    await until("it is frozen", async () => (await board(ada)).frozen);
    frozen = await submit(ada, "optimization", "accepted/nearest.py");
    assert.equal(frozen.testValues.length, 1);
    await until("the jury sees it", async () => pointsOf(await board(sage, true), "bo")[1] < 60);
    const seen = (await bo.call(contest, "submission", { submission: frozen.submission })).submission;
    assert.deepEqual(
      [seen.verdict, seen.testValues, pointsOf(await board(bo), "bo")[1], pointsOf(await board(ada), "bo")[1]],
      [null, undefined, 100, 100],
    );
  });

  await t.test("the pages explain it", async () => {
    await go("Scoreboard");
    await see(page, /\d ms/, "scoreboard");
    await go("Problems");
    await see(page, "Output only", "problems");
    await go("Rules");
    await see(page, "the lowest value of any team ÷ your value", "rules");
  });

  await t.test("the jury runs answers and conversations again", async () => {
    const jury = await newPage(browser);
    const { origin, pathname, search } = new URL(sage.pageOf(contest));
    const answers = (await run(sage, "jury", "--problem", "A")).find((line) => line.submission.scoreMicros > 30e6)
      .submission.submission;
    await jury.goto(`${origin}${pathname}submissions/${answers}${search}`);
    await see(jury, "03.out");
    await see(jury, "secret/01", "jury-answers");
    await jury.goto(`${origin}${pathname}submissions/${(await talk).submission}`);
    await see(jury, "sample/1", "jury-communication");
  });

  await t.test("after the end, each test's value counts and can be audited", async () => {
    await sage.end(contest);
    await until(
      "the final tests are applied",
      async () => (await sage.call(contest, "status")).status.secrecy.pretests.length === 0,
    );
    await run(sage, "contest", "unfreeze");
    const { audit } = await finish();
    await until("all see the final values", async () => pointsOf(await board(bo), "ada")[1] === 100);
    assert.equal(
      (await bo.call(contest, "submission", { submission: frozen.submission })).submission.testValues.length,
      5,
    );
    const { code, stdout, stderr, lines } = await audit;
    assert.equal(code, 0, stdout + stderr);
    const { executed, differing, notJudged, comparison } = lines.at(-1);
    assert.deepEqual([executed, differing, notJudged, comparison], [10, 0, 0, "bits"]);
    const upsolved = await submit(bo, "output-only", "accepted/shortest");
    assert.deepEqual([upsolved.practice, upsolved.verdict], [true, "AC"]);
  });
});
