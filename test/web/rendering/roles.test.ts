/** Each role's main views show the contest. Layout and everything else that needs a browser is in the long tests. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { ask } from "../../support/ask-page.ts";
import { openWorld } from "../../support/world/index.ts";
import { host } from "./actions.ts";
import { openWindow } from "./window.ts";

const SETTINGS = "name: Spring Cup\nproblems: [sum]\nevaluators: organizers\n";

async function joinAsGuest(sage, name) {
  const page = await openWindow(sage.guests[0]);
  await page.fill("Your name", name);
  await page.click("Join");
  await page.click("Continue to the contest");
  await page.find("header .account", name);
  return page;
}

async function openTab(page, name) {
  (await page.find("header nav a", name)).click();
  await page.find("header nav a[aria-current]", name);
}

async function helpOf(page) {
  return (await page.find('header a[href*="/manual/"]', "")).getAttribute("href");
}

test("the page of a contest", async (t) => {
  const world = await openWorld(t);
  const [sage, node] = [await host(world, SETTINGS), world.machine("ada")];
  await node.start(["join", sage.invite, "--name", "Ada"]);
  await using guest = await joinAsGuest(sage, "Grace");
  await using contestant = await openWindow(node.page);
  await using organizer = await openWindow(sage.page);

  await t.test("before the start: a guest waits, and the organizer can start", async () => {
    await guest.find("main", "Locked until the start");
    await organizer.find("main button", "Start the contest");
  });

  await t.test("Help: it names the role, and the screen that the first address shows", async () => {
    assert.match(await helpOf(organizer), /\?role=organizer&screen=dashboard$/);
    assert.match(await helpOf(guest), /\?role=contest&screen=problems$/);
  });

  await sage.ok("contest", "start");

  await t.test("a guest: the statement, its sample and the editor", async () => {
    await guest.click("Two Numbers");
    await guest.find("main", "Add both numbers.");
    await guest.find("main pre", "17 25");
    await guest.find(".cm-editor", "int main()");
    await guest.find("main button", "Submit");
  });

  await t.test("a contestant with a node: her verdict, her source, the scoreboard and the network", async () => {
    await contestant.find("main", "Two Numbers");
    const source = world.at("sum.py");
    await writeFile(source, "# @FAKE@ sum\n");
    await node.ok("submit", source, "--problem", "A");

    await openTab(contestant, "Submissions");
    await contestant.find("main .verdict", "Accepted");
    (await contestant.find("main a.row-link")).click();
    await contestant.find(".submission .verdict", "Accepted");
    await contestant.find(".submission .source", "# @FAKE@ sum");
    await openTab(contestant, "Scoreboard");
    await contestant.find("[role=row]", "Grace");
    await openTab(contestant, "Network");
    await contestant.find("main", "Judging network");
  });

  await t.test("a guest: her question", async () => {
    await openTab(guest, "Clarifications");
    await guest.fill("Question", "Can they be negative?");
    await guest.click("Send");
    await guest.find("main :is(li, article)", "Can they be negative?");
  });

  await t.test("the organizer: each tab", async () => {
    await organizer.find("main", "Latest submissions");
    for (const [tab, selector, text] of [
      ["People", "main tr", "Grace"],
      ["Problems", "main", "Two Numbers"],
      ["Submissions", "main tr", "Accepted"],
      ["Clarifications", "main", "Can they be negative?"],
      ["Scoreboard", "[role=row]", "Ada"],
      ["Results", "main button", "Finalize results"],
    ]) {
      await openTab(organizer, tab);
      await organizer.find(selector, text);
    }
  });

  await t.test("the jury: the unanswered question", async () => {
    const invitation = { name: "Jury", scopes: ["jury"], place: "machine" };
    const { links } = await ask(sage.page, "invite-helper", invitation);
    await using jury = await openWindow(links[0].url);
    await jury.click("Clarifications");
    await jury.find("main", "Can they be negative?");
  });
});

test("the page of a lesson: a pupil's problem, and the teacher's class and grades", async (t) => {
  const sage = await host(await openWorld(t), `${SETTINGS}points_per_test: true\nhide_scoreboard: true\n`);
  await using pupil = await joinAsGuest(sage, "Grace");
  await using teacher = await openWindow(sage.page);
  await sage.ok("contest", "start");

  await pupil.find("main", "Two Numbers");
  await teacher.find('header a[href*="/manual/?role=teacher&"]', "");
  await openTab(teacher, "Class");
  await teacher.find("main tr", "Grace");
  await openTab(teacher, "Grades");
  await teacher.find("main tr", "Grace");
});

for (const [kind, settings, role] of [
  ["an exam", "exam: true\n", "examiner"],
  ["homework", "points_per_test: true\nhide_scoreboard: true\nduration: 7d\n", "homework"],
])
  test(`the page of ${kind}: Help opens its own guide`, async (t) => {
    const sage = await host(await openWorld(t), SETTINGS + settings);
    await using teacher = await openWindow(sage.page);
    await teacher.find(`header a[href*="/manual/?role=${role}&"]`, "");
  });
