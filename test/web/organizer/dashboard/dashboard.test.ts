/** Clicks through the dashboard with a second organizer and a helper. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { eventually } from "../../../support/eventually.ts";
import { sized } from "../../../support/forms.ts";
import { openWorldWithPages } from "../../rendering/browser.ts";
import { go } from "../tabs.ts";
import { User } from "../user.ts";
import { RIGHT, Room } from "../../guests/room.ts";
import { problemFiles, springCup } from "../spring-cup.ts";
import * as steps from "./steps.ts";

/** How soon other organizers must see an action. Chromium's time is real, and the machine may be busy. */
const SEEN_MS = sized(1_000, 30_000);
/** Part of the budget of 40 clicks for a whole contest. */
const NEEDED_CLICKS_MAX = 8;

test("dashboard: every action, with its clicks counted", async (t) => {
  const { browser } = await openWorldWithPages(t);
  const hall = await Room.open(springCup());
  t.after(async () => await hall.close());
  const visit = async (address: string, width = 1280): Promise<User> => {
    const page = await browser.newPage({ viewport: { width, height: 800 } });
    await page.goto(address);
    return new User(page);
  };
  const laura = await visit(await hall.page("sage"));
  const { page } = laura;
  const contestant = (name: string) => hall.service(name);
  const submit = async (name: string, problem: string, source: string): Promise<string | null> =>
    (await hall.network.verdict(name, await hall.network.submit(name, problem, "python3", source))).verdict;

  await t.test("the basics: the start, an answer, a balloon", async () => {
    await page.getByText("4 of 4 machines are connected and have all problems.").waitFor();
    assert.equal(await laura.during(async () => await steps.openContest(laura)), 2);
    await hall.network.elected();
    await contestant("p1").ask("ask", { problem: "sum", text: "May a be negative?" });
    assert.equal(await laura.during(async () => await steps.answerQuickly(laura, "May a be negative?", "No.")), 1);
    assert.equal(await submit("p1", "sum", RIGHT), "AC");
    await steps.bringBalloon(laura, "p1", "A");
    await page.getByRole("button", { name: "Delivered (1)" }).waitFor();
    t.diagnostic(`${laura.clicks} clicks for the opening, an answer and a balloon`);
    assert.ok(laura.clicks <= NEEDED_CLICKS_MAX, `${laura.clicks} clicks`);
  });

  await t.test("another organizer sees it within a second, with the name of who did it", async () => {
    const ivo = await visit(await hall.page("sage2"));
    await go(ivo, "Audit log");
    await ivo.page.getByRole("cell", { name: /^Answer: To/ }).waitFor();
    await steps.postNotice(laura, "Lunch is ready.");
    const row = ivo.page.getByRole("row").filter({ hasText: "Lunch is ready." });
    await row.getByText("Organizer", { exact: true }).waitFor({ timeout: SEEN_MS });

    // Laura answers first, and Ivo's draft must survive.
    await contestant("p3").ask("ask", { problem: null, text: "When is lunch?" });
    await go(ivo, "Dashboard");
    const card = ivo.page.getByRole("listitem").filter({ hasText: "When is lunch?" });
    await card.getByLabel("Write an answer").fill("At noon.");
    await steps.answerQuickly(laura, "When is lunch?", "No comment.");
    await card.getByText("Organizer", { exact: true }).waitFor();
    await card.getByLabel("Write an answer").press("Control+Enter");
    await card.waitFor({ state: "detached" });
    await ivo.page.context().close();
  });

  await t.test("a helper's link, on a phone: balloons, and nothing else", async () => {
    const link = await steps.inviteHelper(laura, "Mia");
    const mia = await visit(link, 390);
    await mia.page.getByRole("heading", { name: "Mia" }).waitFor();
    assert.equal(await submit("p2", "sum", RIGHT), "AC");
    await mia.click(mia.page.getByLabel("p2: balloon A delivered"));
    await eventually("the organizers see who brought it", async () => {
      const { balloons } = await hall.service("sage2").ask("balloons", {});
      return balloons.some(({ displayName, brought }) => displayName === "p2" && brought?.by === "Mia");
    });
    assert.equal(await mia.page.getByRole("link", { name: "Dashboard" }).isVisible(), false);
    await mia.page.context().close();
  });

  await t.test("a contestant's print request is printed", async () => {
    await contestant("p3").ask("print", { title: "notes.txt", text: "two\nlines\n" });
    assert.match(await steps.printFor(laura, "p3"), /p3\s+notes\.txt.*two.*lines/);
  });

  await t.test("judging: another test makes an answer right", async () => {
    assert.equal(await submit("p1", "chairs", RIGHT), "WA");
    for (const [file, text] of Object.entries(problemFiles("chairs", "Chairs")))
      await writeFile(path.join(hall.at("."), file), text);
    await steps.replaceTests(laura, "B. Chairs");
    await eventually("it is judged with the new test", async () => (await submit("p2", "chairs", RIGHT)) === "AC");
  });

  await t.test("time: a pause with its reason, ten minutes more", async () => {
    await steps.pause(laura, "fire alarm");
    await assert.rejects(hall.network.submit("p1", "lamps", "python3", RIGHT), /fire alarm/);
    await steps.resume(laura);
    await steps.extend(laura, "+10 minutes");
    await eventually("everybody knows", () => hall.network.node("p4").status().endsAt !== null);
  });

  await t.test("the freeze: organizers see the unfrozen results", async () => {
    await steps.freeze(laura);
    assert.equal(await submit("p3", "sum", RIGHT), "AC");
    await laura.click(page.getByRole("link", { name: "Scoreboard" }));
    const cell = page.getByRole("row").filter({ hasText: "p3" }).getByRole("cell").filter({ hasText: "+" });
    await page.getByRole("row").filter({ hasText: "p3" }).getByText("?").waitFor();
    await laura.press("Show hidden results");
    await cell.waitFor();
    // A new question is announced in every view.
    await contestant("p1").ask("ask", { problem: null, text: "Where is the exit?" });
    await page.getByRole("link", { name: "New clarification request" }).waitFor();
    await laura.click(page.getByRole("link", { name: /Clarifications.*1 pending/ }));
    await steps.answerQuickly(laura, "Where is the exit?", "No comment.");
  });

  await t.test("a team is disqualified and reinstated", async () => {
    await steps.disqualify(laura, "p4", "phone under the table");
    await steps.takeBack(laura, "p4");
    await go(laura, "Machines");
    // The same reachability as in `dikast doctor`.
    const row = page.getByRole("row").filter({ hasText: "p4" });
    await row.getByRole("cell", { name: "yes", exact: true }).waitFor();
  });

  await t.test("the contest is handed over to a team's machine, and taken back", async () => {
    await steps.handOver(laura, "p4");
    await hall.service("p4").ask("order", { wish: { type: "notice", problem: null, text: "I run it now." } });
    await laura.press("Take back control");
    await page.getByRole("link", { name: "Dashboard" }).waitFor();
    await assert.rejects(hall.service("p4").ask("machines", {}), { code: "DIKAST_NOT_AN_ORGANIZER" });
  });
});
