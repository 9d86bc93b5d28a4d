/** The end of a contest in Chromium on a real network, from a rejudging to the audited archive. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { PACKAGE_ZIP, readZip } from "../../../../problems/packages/archive/index.ts";
import { run } from "../../../support/command.ts";
import { eventually } from "../../../support/eventually.ts";
import { NO_BROWSER, startBrowser, savedPath } from "../../browser.ts";
import { RIGHT, Room, WRONG } from "../../guests/room.ts";
import { problemFiles, springCup } from "../spring-cup.ts";
import { User } from "../user.ts";
import * as steps from "./steps.ts";

const LONG_MS = 30_000;
/** From the last verdict to the closing page. Part of the budget of 40 clicks for a whole contest. */
const CLICKS_MAX = 10;
/** One red pixel. */
const PHOTO = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8DwHwAFBQIAX8jx0gAAAABJRU5ErkJggg==";

test("the end of a contest: every step by its clicks", { skip: NO_BROWSER }, async (t) => {
  const hall = await Room.open(springCup());
  t.after(async () => await hall.close());
  const sage = hall.service("sage");
  await sage.ask("open-contest", { inMs: null });
  await hall.network.elected();
  const submit = async (name: string, problem: string, source: string): Promise<string | null> =>
    (await hall.network.verdict(name, await hall.network.submit(name, problem, "python3", source))).verdict;
  const frozen = async (): Promise<boolean | undefined> => (await hall.network.board("p2"))?.frozen;
  assert.equal(await submit("p1", "sum", RIGHT), "AC");
  assert.equal(await submit("p1", "chairs", RIGHT), "WA");
  assert.equal(await submit("p2", "sum", WRONG), "WA");
  assert.equal(await submit("p3", "sum", RIGHT), "AC");

  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const context = await browser.newContext({ reducedMotion: "reduce", viewport: { width: 1280, height: 800 } });
  context.setDefaultTimeout(LONG_MS);
  const faults: string[] = [];
  context.on("weberror", (error) => faults.push(String(error.error())));
  const page = await context.newPage();
  const address = await hall.page("sage");
  await page.goto(address);
  const user = new User(page);

  await t.test("rejudging: who gains is seen before it counts", async () => {
    await steps.rejudge(user, "B. Chairs (1)");
    await page.getByText("None of the 1 verdicts changed.").waitFor();
    await user.press("Done");
    await page.getByText("Applied").waitFor();

    for (const [file, text] of Object.entries(problemFiles("chairs", "Chairs")))
      await writeFile(path.join(hall.at("."), file), text);
    await sage.ask("exchange-tests", { problem: "chairs", folder: hall.at("contest"), reason: "" });
    // New tests start their own rejudging.
    await page.goBack();
    await page.getByRole("row").filter({ hasText: "Ready for review" }).getByRole("link").click();
    await page.getByText("1 of 1 verdicts changed.").waitFor();
    const row = page.getByRole("table", { name: "Scoreboard" }).getByRole("row").filter({ hasText: "p1" });
    assert.match(await row.innerText(), /rank 1: 1 solved.*rank 1: 2 solved/s);
    assert.equal(await page.getByText("moves up").count(), 0, "the rank stays");
    await page.getByRole("button", { name: "Wrong answer to Accepted: 1" }).waitFor();
    await page.getByRole("button", { name: "Source" }).click();
    await page.getByRole("dialog").getByText("@FAKE@ sum").waitFor();
    await page.keyboard.press("Escape");
    const solved = async (): Promise<number | undefined> => (await hall.network.board("p2"))?.rows[0]?.solved;
    assert.equal(await solved(), 1);
    await steps.applyRejudging(user);
    await eventually("the new verdict counts everywhere", async () => (await solved()) === 2);
  });

  await t.test("what is open keeps the results from being final, and leads to where it is closed", async () => {
    await hall.service("p2").ask("ask", { problem: null, text: "Is there cake?" });
    await page.getByRole("link", { name: "Dashboard" }).click();
    // Ending early lifts only a freeze that it has caused itself.
    await user.press("Freeze scoreboard");
    await page.getByRole("button", { name: "Unfreeze scoreboard" }).waitFor();
    await user.press("End now");
    await user.press("End now", page.getByRole("dialog"));
    await page.getByRole("link", { name: "Results", exact: true }).click();
    await page.getByText("The contest has not ended yet.").waitFor({ state: "detached" });
    assert.equal(await page.getByRole("button", { name: "Finalize results" }).isEnabled(), false);
    await page.locator(".open-items li", { hasText: "is not answered." }).getByRole("link").click();
    await user.press("Yes.", page.getByRole("listitem").filter({ hasText: "Is there cake?" }));
  });

  const before = user.clicks;
  await t.test("the ceremony: photos, one step back, on after a reload, the same in a second window", async () => {
    await steps.finalize(user);
    await user.click(page.getByRole("link", { name: "Open the ceremony" }));
    const photo = { name: "P1.png", mimeType: "image/png", buffer: Buffer.from(PHOTO, "base64") };
    await page.getByLabel("Team photos").setInputFiles([photo, { ...photo, name: "nobody.png" }]);
    await page.getByText("1 photo matches a team.").waitFor();
    await page.locator(".toasts").getByText("No matching team: nobody.png").waitFor();
    await user.press("Start");
    const step = async (): Promise<number> => Number(await page.locator(".ceremony progress").getAttribute("value"));
    await page.locator(".ceremony").waitFor();
    for (const key of ["Space", "PageDown", "ArrowRight", "ArrowLeft"]) await page.keyboard.press(key);
    await eventually("two steps on", async () => (await step()) === 2);
    await page.reload();
    await eventually("it is where it was", async () => (await step()) === 2);
    const wall = await context.newPage();
    await wall.goto(new URL("/ceremony", address).href);
    await wall.locator(".ceremony").waitFor();
    const honoured = await steps.finishCeremony(user);
    await wall.locator(".ceremony-head").getByText("Final standings").waitFor();
    await wall.close();
    assert.match(honoured.at(-1) ?? "", /Rank 1\s+p1\s+Winner\s+Gold medal\s+First to solve A, B/);
    await page.keyboard.press("ArrowLeft");
    await page.locator(".honours canvas").waitFor();
    await page.keyboard.press("Space");
    assert.equal(await frozen(), true);
    await steps.endCeremony(user);
    await eventually("everybody sees the results", async () => (await frozen()) === false);
  });

  await t.test(
    "files: the scoreboard as a table, and an archive that the command on the page of thanks checks",
    async () => {
      await page.locator(".end-exports[open]").waitFor();
      const archive = await steps.save(user, "Archive");
      const place = path.join(hall.at("."), archive.suggestedFilename());
      await archive.saveAs(place);
      const command = await steps.thank(user);
      const clicks = user.clicks - before;
      t.diagnostic(`${clicks} clicks from the last answer to the thanks`);
      assert.ok(clicks <= CLICKS_MAX, `${clicks} clicks`);
      const [, verb = "", file, flag = "", contest = ""] = command.split(" ");
      assert.equal(file, archive.suggestedFilename());
      const audited = await run(verb, place, flag, contest);
      assert.equal(audited.code, 0, audited.stderr);
      const table = await steps.save(user, "Scoreboard (CSV)");
      assert.match(await readFile(await savedPath(table), "utf8"), /^1,p1,\w+,2,/m);
    },
  );

  await t.test("files: each is what its button says, and opens", async () => {
    const read = async (name: string): Promise<string> =>
      await readFile(await savedPath(await steps.save(user, name)), "utf8");
    const sheet = await context.newPage();
    await sheet.setContent(await read("Scoreboard (HTML)"));
    await sheet.getByRole("row").filter({ hasText: "p1" }).waitFor();
    await sheet.close();
    assert.match(await read("Scoreboard (TSV)"), /^scoreboard\t1\np1\t\w+\t1\t2\t/);
    assert.equal(JSON.parse(await read("Scoreboard (JSON)")).rows[0].team_name, "p1");
    const events = (await read("Event feed")).trim().split("\n");
    assert.ok(events.map((line) => JSON.parse(line).type).includes("judgements"));
    const solutions = await readZip(await savedPath(await steps.save(user, "All submissions")), PACKAGE_ZIP);
    assert.ok([...solutions].some(([name, bytes]) => name.includes("p1") && Buffer.from(bytes).toString() === RIGHT));
  });

  assert.deepEqual(faults, []);
});
