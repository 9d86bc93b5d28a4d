/** Counts an organizer's clicks from three packages to the audited archive. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { type ApiClient, connectApi } from "../../../src/api/client/index.ts";
import { lineOf, run, type Running, start } from "../../support/command.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";
import { packageFiles } from "../../support/folders.ts";
import { zipOf } from "../../support/zips.ts";
import { NO_BROWSER, startBrowser } from "../browser.ts";
import * as ending from "./end/steps.ts";
import * as dashboard from "./dashboard/steps.ts";
import { User } from "./user.ts";
import * as making from "./setup/steps.ts";

const CLICKS_MAX = 40;
const ANSWER_CLICKS_MAX = 2;
const LONG_MS = 120_000;
const TEAMS = ["Ada", "Grace", "Edsger"];
const RIGHT = Buffer.from("# @FAKE@ print 1\n").toString("base64");

test("an organizer runs a whole contest", { skip: NO_BROWSER }, async (t) => {
  const directory = await temporaryDirectory(t);
  const at = (name: string): string => path.join(directory, name);
  const running: Running[] = [];
  t.after(async () => {
    for (const { process: child } of running) child.kill("SIGINT");
    await Promise.all(running.map(({ ended }) => ended));
  });
  const dikast = (...args: readonly string[]): Running => {
    const child = start(
      [...args, "--json"],
      { DIKAST_SANDBOX: "fake", DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0" },
      900_000,
    );
    running.push(child);
    return child;
  };
  const zips = await Promise.all(["sum", "chairs", "lamps"].map(async (name) => await packed(directory, name)));
  const { address } = await lineOf(dikast("web", "--no-open", "--data-dir", at("organizer")), "page");

  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: "reduce" });
  page.setDefaultTimeout(LONG_MS);
  await page.goto(String(address));
  const user = new User(page);
  const told = (what: string): void => t.diagnostic(`${what}: ${user.clicks} clicks so far`);

  await making.beginContest(user, "Spring Contest");
  await making.addPackages(user, zips);
  await making.allJudged(user, zips.length);
  await making.fixAll(user);
  const invite = await making.openRegistration(user);
  told("made");

  for (const name of TEAMS) dikast("join", invite, "--name", name, "--data-dir", at(name), "--web", "off");
  await page.getByText(`${TEAMS.length} machines registered`).waitFor();
  await dashboard.openContest(user);
  told("opened");

  const [ada, organizer] = await Promise.all(["Ada", "organizer"].map(async (name) => await connectApi(at(name))));
  assert.ok(ada !== undefined && organizer !== undefined);
  t.after(() => [ada, organizer].forEach((api) => api.close()));
  await eventually("there is a leader", async () => (await ada.call("status", {})).status.central !== null, LONG_MS);
  await ada.call("ask", { problem: null, text: "Is there coffee?" });
  const answering = await user.during(async () => await dashboard.answerQuickly(user, "Is there coffee?", "Yes."));
  assert.ok(answering <= ANSWER_CLICKS_MAX, `${answering} clicks for an answer`);
  await solve(ada, "chairs");
  await dashboard.bringBalloon(user, "Ada", "A");
  await dashboard.freeze(user);
  await solve(ada, "lamps");
  told("the contest");

  // Shortens the contest so that it ends now.
  const { life } = await organizer.call("life", {});
  const byMs = Date.now() + 5_000 - (life.endsAt ?? 0);
  await organizer.call("order", { wish: { type: "extend", byMs } });
  await page.getByRole("banner").getByText("Contest over").waitFor();
  await ending.finalize(user);
  await ending.beginCeremony(user);
  assert.match((await ending.finishCeremony(user)).at(-1) ?? "", /Ada/);
  await ending.endCeremony(user);
  const archive = await ending.save(user, "Archive");
  await archive.saveAs(at("archive"));
  await ending.thank(user);
  told("the end");

  assert.ok(user.clicks <= CLICKS_MAX, `${user.clicks} clicks`);
  const audited = await run("audit", at("archive"));
  assert.equal(audited.code, 0, audited.stderr);
});

async function packed(directory: string, name: string): Promise<string> {
  const files = packageFiles(`name: ${name}\n`, {
    "submissions/accepted/right.py": "# @FAKE@ print 1\n",
    "submissions/wrong_answer/wrong.py": "# @FAKE@ print 7\n",
  });
  const file = path.join(directory, `${name}.zip`);
  await writeFile(file, zipOf(Object.entries(files).map(([entry, content]) => ({ name: entry, content }))));
  return file;
}

async function solve(team: ApiClient, problem: string): Promise<void> {
  const sent = { problem, language: "python3", filename: "right.py", source: RIGHT } as const;
  const { submission } = await team.call("submit", sent);
  const judged = await team.request({ type: "watch", submission });
  assert.ok(judged.type === "submission" && judged.submission.verdict === "AC");
}
