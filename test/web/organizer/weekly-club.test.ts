/** A club's second week, with its standby. The full form adds a node, a restart and a third week. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { contestPath } from "../../../protocol/model/contest-path.ts";
import { contestsIn } from "../../../src/node/config/index.ts";
import { command, contestFolder, programOf, until } from "../../src/host/machine.ts";
import { IS_FULL } from "../../support/forms.ts";
import { isWindow } from "../accessibility.ts";
import { openWorldWithPages } from "../rendering/browser.ts";
import { press } from "./school.ts";
import { submit } from "./setup/laptop.ts";

const RULES = "registration: token\nevaluators: organizers\nscoreboard_freeze_duration: 0:00:00\n";

async function isIn(page, name, round) {
  await page.locator(".brand").getByText(round).waitFor();
  await page.getByRole("button", { name: `Signed in as ${name}` }).waitFor();
}

async function join(page, name) {
  await page.getByLabel("Your name").fill(name);
  await press(page, "Join");
  await press(page, "Continue to the contest");
  await page.locator(".problem-list").waitFor();
}

async function signIn(page, name, password) {
  await page.getByLabel("Username or name").fill(name);
  await page.getByLabel("Password").fill(password);
  await press(page, "Sign in");
}

async function passwordOf(page) {
  await page.getByRole("button", { name: /^Signed in as/ }).click();
  const password = await page.locator(".guest-password code").innerText();
  await page.keyboard.press("Escape");
  return password;
}

async function solve(page, program) {
  await submit(page, `# @FAKE@ sum\n# ${program}\n`);
  await page.locator(".mine").getByText("Accepted").first().waitFor();
}

test("a weekly club: its people, its standings and its standby carry over", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const [host, bob, spare] = ["host", "bob", "spare"].map((name) => world.machine(name));
  const folder = await contestFolder(world.at("first"), "Tuesday Round 1", RULES);
  const port = "127.0.0.1:8080";
  const address = `http://${port}`;
  const open = async (url) => {
    const page = await browser.newPage({ viewport: { width: 1100, height: 740 } });
    await page.goto(url);
    return page;
  };
  const hasStandby = async (contest) =>
    await until("the standby is ready", async () => {
      const { machines } = await host.call(contest, "standbys");
      return machines.some(({ name, state }) => name === "Spare" && state === "ready");
    });
  const finish = async (contest) => {
    await host.end(contest);
    await until("it is final", async () => await command(host, "contest", "finalize", "--force", "--contest", contest));
  };
  const bobSolves = async (contest) => {
    const { problems } = await until("Bob has the problem", async () => {
      const reply = await bob.call(contest, "problems");
      return reply.problems[0].state === "open" && reply;
    });
    const { submission } = await bob.call(contest, "submit", { ...programOf("AC"), problem: problems[0].id });
    await until(
      "Bob has a verdict",
      async () => (await bob.call(contest, "submission", { submission })).submission.phase === "settled",
    );
  };
  /** Returns the new round's id and its link. */
  const nextRound = async (page, name) => {
    await press(page, "Next round");
    await page.getByRole("heading", { name }).waitFor();
    await host.ask(null, "take-from-library", { directory: (await host.ask(null, "library")).problems[0].directory });
    await press(page, "Invite participants");
    await page.locator(".guests-code").waitFor();
    const { contest } = contestsIn(host.root).find((known) => known.name === name);
    return { contest, link: (await host.ask(contest, "link")).link.url };
  };

  // No one knows yet that this will be a club.
  const first = await host.start(["sage", folder, "--guests", port, "--lead", "1"]);
  const [ada, cy, organizer] = [
    await open(first.guests[0]),
    await open(first.guests[0]),
    await open(host.pageOf(first.contest)),
  ];
  await join(ada, "Ada");
  await join(cy, "Cy");
  const password = await passwordOf(ada);
  const standbyInvite = (await host.call(first.contest, "standby-invite")).invite;
  if (IS_FULL) await bob.start(["join", first.invite, "--name", "Bob"]);
  await spare.start(["join", standbyInvite, "--name", "Spare"]);
  await hasStandby(first.contest);
  await host.open(first.contest);
  await solve(ada, "the first week");
  if (IS_FULL) await bobSolves(first.contest);
  await finish(first.contest);
  await host.call(first.contest, "set-venue", { service: "printing", isOn: false });

  if (IS_FULL) {
    const home = await open(host.pageOf(null));
    await press(home, "Copy Tuesday Round 1");
    assert.ok(await home.getByLabel("Keep everyone who took part").isChecked());
    await home.getByLabel("Name of the new contest").fill("Tuesday Extra");
    await press(home.getByRole("dialog"), "Copy");
    await home.getByText("Tuesday · 3 members").waitFor();
    await home.context().close();
  }

  const second = await nextRound(organizer, "Tuesday Round 2");
  await cy.goto(address + contestPath(first.contest));
  await isIn(cy, "Cy", "Tuesday Round 2");
  await ada.goto(address);
  await isIn(ada, "Ada", "Tuesday Round 2");
  assert.equal(await passwordOf(ada), password);
  const dee = await open(first.guests[0].replace("/#", `${contestPath(first.contest)}/#`));
  await dee.getByRole("link", { name: "Go to Tuesday Round 2" }).click();
  await dee.getByRole("heading", { name: "Tuesday Round 2" }).waitFor();
  assert.equal(await dee.getByLabel("Entry code").inputValue(), "");
  if (!isWindow(dee)) {
    const joinButton = await dee.getByRole("button", { name: "Join", exact: true }).boundingBox();
    assert.ok(joinButton.y < dee.viewportSize().height, "a newcomer sees her form without scrolling");
  }
  await dee.getByLabel("Entry code").fill(await organizer.locator(".guests-code").innerText());
  await join(dee, "Dee");
  await ada.getByRole("link", { name: "Season standings" }).click();
  await ada.getByRole("row", { name: /^\d Ada 1/ }).waitFor();
  await hasStandby(second.contest);
  await until("printing stays off", async () => !(await host.call(second.contest, "venue")).printing);
  if (!IS_FULL) return;

  const node = await open(bob.pageOf(first.contest));
  await node.getByRole("link", { name: "Join Tuesday Round 2 with its link" }).waitFor();
  await node.context().close();
  await bob.start(["join", second.link, "--name", "Bob"]);
  await host.open(second.contest);
  await solve(dee, "a newcomer");
  await bobSolves(second.contest);
  await finish(second.contest);

  await host.kill("SIGINT");
  await host.start(["web"], "page");
  await organizer.goto(host.pageOf(null));
  await organizer.getByRole("link", { name: "Rounds" }).waitFor();
  const third = await nextRound(organizer, "Tuesday Round 3");
  await dee.goto(address);
  await isIn(dee, "Dee", "Tuesday Round 3");

  await ada.goto(address);
  await isIn(ada, "Ada", "Tuesday Round 3");
  await ada.getByRole("link", { name: "Your rounds" }).click();
  await ada.getByRole("heading", { name: "Your rounds" }).waitFor();
  await ada.getByRole("listitem").filter({ hasText: "Tuesday Round 1" }).getByText("1/1 solved").waitFor();

  const laptop = await open(address);
  await signIn(laptop, "ada", password);
  await isIn(laptop, "Ada", "Tuesday Round 3");
  await laptop.getByRole("link", { name: "Season standings" }).click();
  await laptop.getByRole("columnheader", { name: "Tuesday Round 2" }).waitFor();
  const solved = await laptop
    .locator("tbody tr")
    .evaluateAll((rows) => rows.map(({ cells }) => `${cells[1].innerText} ${cells[2].innerText}`));
  assert.deepEqual([solved[0], solved.toSorted()], ["Bob 2", ["Ada 1", "Bob 2", "Cy 0", "Dee 1"]]);
  await laptop.getByRole("link", { name: "Your programs" }).click();
  await laptop.getByRole("listitem").filter({ hasText: "Tuesday Round 1" }).getByRole("link").first().click();
  await laptop.getByText("the first week").waitFor();
  await laptop.getByRole("link", { name: "All contests" }).click();
  await laptop.getByRole("heading", { name: "Tuesday: season standings" }).waitFor();

  const { person } = await host.ask(null, "reset-person", { person: "Cy", password: "" });
  const phone = await open(address);
  await signIn(phone, "Cy", person.password);
  await isIn(phone, "Cy", "Tuesday Round 3");

  const { season } = await until("Bob's node has the standings", async () => {
    const reply = await bob.ask(second.contest, "season");
    return reply.season && reply;
  });
  assert.deepEqual(
    season.rows.filter(({ isOwn }) => isOwn).map(({ name, points }) => [name, points]),
    [["Bob", [1, 1]]],
  );
  await hasStandby(third.contest);
});
