/** Goes from the first page to a running contest in Chromium, with the real command. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import { createInterface } from "node:readline";
import { type TestContext, test } from "node:test";
import { temporaryDirectory } from "../../../support/directories.ts";
import { packageFiles } from "../../../support/folders.ts";
import { MAIN } from "../../../support/main.ts";
import { zipOf } from "../../../support/zips.ts";
import { NO_BROWSER, startBrowser } from "../../browser.ts";
import { openContest } from "../dashboard/steps.ts";
import { User } from "../user.ts";
import { fitsLaptop, inspect, openLaptop } from "./laptop.ts";
import * as steps from "./steps.ts";

const CLICKS_MAX = 8;
const OWN_TERMS = /guest|trusted judge|standby|recovery key|relay|forum|\bsage|cluster|council|\bnodes?\b|dikast:/i;
const LONG_MS = 60_000;

/** Runs `dikast` until the test ends, and returns its first JSON line of this type. */
async function started(t: TestContext, args: readonly string[], type: string): Promise<Record<string, unknown>> {
  const flags = ["--json", "--no-open", "--sandbox", "fake", "--listen", "/ip4/127.0.0.1/tcp/0"];
  const child = spawn(process.execPath, [MAIN, ...args, ...flags], {
    stdio: ["ignore", "pipe", "inherit"],
    env: { ...process.env, DIKAST_NEARBY: "off" },
  });
  t.after(async () => {
    const ended = new Promise((resolve) => child.once("exit", resolve));
    if (child.exitCode === null && child.kill("SIGINT")) await ended;
  });
  const { promise, resolve } = Promise.withResolvers<Record<string, unknown>>();
  createInterface({ input: child.stdout }).on("line", (line) => {
    const news = JSON.parse(line) as Record<string, unknown>;
    if (news["type"] === type) resolve(news);
  });
  return await promise;
}

const SOLUTIONS = {
  "submissions/accepted/right.py": "# @FAKE@ print 1\nprint(1)\n",
  "submissions/wrong_answer/wrong.py": "# @FAKE@ print 7\nprint(7)\n",
};

async function packages(
  directory: string,
  names: readonly string[],
  solutions: object = SOLUTIONS,
): Promise<readonly string[]> {
  return await Promise.all(
    names.map(async (name) => {
      const files = packageFiles(`name: ${name}\n`, {
        "data/sample/1.in": "1\n",
        "data/sample/1.ans": "1\n",
        ...solutions,
      });
      const file = path.join(directory, `${name}.zip`);
      await writeFile(file, zipOf(Object.entries(files).map(([entry, content]) => ({ name: entry, content }))));
      return file;
    }),
  );
}

test("setup: from the first page to the start in a few clicks", { skip: NO_BROWSER }, async (t) => {
  const directory = await temporaryDirectory(t);
  const zips = await packages(directory, ["sum", "chairs", "lamps"]);
  const { address } = await started(t, ["web", "--data-dir", path.join(directory, "organizer")], "page");
  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 }, reducedMotion: "reduce" });
  context.setDefaultTimeout(LONG_MS);
  const faults: string[] = [];
  context.on("weberror", (error) => faults.push(String(error.error())));
  const page = await context.newPage();
  await page.goto(String(address));
  const user = new User(page);
  const isSimple = async (name: string): Promise<void> => {
    await fitsLaptop(page, name);
    assert.doesNotMatch(await page.locator("main").innerText(), OWN_TERMS);
  };

  await steps.beginContest(user, "Spring Contest 2027");
  await steps.addPackages(user, zips);
  await steps.previewExamples(page);
  await page.keyboard.press("Escape");
  await steps.allJudged(user, zips.length);
  await page.getByLabel("Duration: hours").fill("0");
  await page.getByLabel("Duration: minutes").fill("45");
  await isSimple("contest-setup");
  const [last, drop] = await Promise.all(
    [page.locator(".setup-problem").last(), page.locator(".setup-drop")].map((each) => each.boundingBox()),
  );
  assert.ok(last.y + last.height <= drop.y, "the three problems need no scrolling");
  assert.match(await steps.openRegistration(user), /^http:/);
  // Few organizers need these options, so their clicks do not count.
  const expert = new User(page);
  const invite = await steps.showInvite(expert);
  await page.getByRole("heading", { name: "Trusted judges" }).waitFor();
  await inspect(page, "contest-more-options");
  await expert.press("More options");

  // If this machine has a public address, a node that takes browsers adds a warning after some seconds: the organizer's
  // node listens only on loopback here, so the contest has no STUN server.
  const ada = ["--name", "Ada", "--guests", "off", "--data-dir", path.join(directory, "ada")];
  await started(t, ["join", invite, ...ada], "ready");
  await page.locator(".invite-joined", { hasText: "1 of 1 online" }).getByText("Ada").waitFor();
  await page.getByRole("button", { name: "Add a second computer" }).waitFor();
  await isSimple("contest-invitation");
  await openContest(user);
  await page
    .getByRole("timer")
    .getByText(/^4[45]:\d\d$/)
    .waitFor();
  t.diagnostic(`${user.clicks} clicks`);
  assert.ok(user.clicks <= CLICKS_MAX, `${user.clicks} clicks`);
  assert.deepEqual(faults, []);
});

test("setup: what needs the real sandbox or the browser's database", { skip: NO_BROWSER }, async (t) => {
  const directory = await temporaryDirectory(t);
  const zips = [...(await packages(directory, ["sum"])), ...(await packages(directory, ["chairs", "lamps"], {}))];
  const page = await (await openLaptop(t)).command("web");
  const user = new User(page);

  await t.test("a half-written problem survives a reload, and stays with its own draft", async () => {
    await user.press("New lesson");
    await user.press("Write a problem");
    await page.getByLabel("Problem name").fill("Half done");
    await page.getByLabel("Test 1: Input").fill("17");
    await page.waitForFunction(() => dispatchEvent(new Event("beforeunload", { cancelable: true })));
    await page.reload();
    assert.equal(await page.getByLabel("Problem name").inputValue(), "Half done");
    assert.equal(await page.getByLabel("Test 1: Input").inputValue(), "17");
    await page.getByRole("link", { name: "dikast", exact: true }).click();
    await steps.beginContest(user, "Spring Contest 2027");
  });

  await t.test("a problem has no timed solution: the cores are marked as a guess", async () => {
    await steps.addPackages(user, zips);
    await steps.allJudged(user, 1);
    await steps.fixAll(user);
    await user.press("Try it out");
    await page.getByRole("row", { name: /in a browser/ }).waitFor();
    await inspect(page, "try-it-out");
    assert.equal(await page.getByText("far fewer cores").count(), 0, "one core is the least");
    await page.getByLabel("Expected turnout").selectOption("1000");
    await page.getByRole("row", { name: /in a browser 10 Mbit/ }).waitFor();
    await page.getByLabel("Expected turnout").selectOption("2000");
    await page.getByText("no accepted solution has been timed for 2 problems.").waitFor();
  });
});
