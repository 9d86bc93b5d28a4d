/** After a round, with a standby and a contestant's node. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { contestLink } from "../../../protocol/model/contest-path.ts";
import { contestFolder, SOURCES } from "../../src/host/machine.ts";
import { publicYaml } from "../../support/public-settings.ts";
import { openWorld } from "../../support/world/index.ts";
import { confirm, enter, submit } from "./actions.ts";
import { openWindow } from "./window.ts";

const RULES = "evaluators: organizers\nscoreboard_freeze_duration: 1:00:00\nballoons: false\nprinting: false\n";
const MATERIALS = {
  "sum/solution/solution.en.md": "Use the **plus** sign, in $O(1)$.\n\n![A square](square.svg)\n",
  "sum/solution/square.svg":
    '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="40"><path d="M0 0h40v40H0z"/></svg>',
  "sum/submissions/accepted/model.py": `${SOURCES.AC}# by the jury\n`,
};

test("after a round: solutions reach a guest, a node and the standby", async (t) => {
  const world = await openWorld(t);
  const [host, spare, node] = ["host", "spare", "node"].map((name) => world.machine(name));
  const yaml = publicYaml(`name: Cup\nduration: 5h\nproblems: [{ id: sum, color: red }]\n${RULES}`);
  const folder = await contestFolder(world.at("cup"), "Cup", "", { ...MATERIALS, "contest.yaml": yaml });
  const { contest } = await host.start(["sage", folder, "--guests", "127.0.0.1:8080", "--lead", "1"]);
  const link = contestLink("http://127.0.0.1:8080", contest, null);
  await spare.start(["join", (await host.call(contest, "standby-invite")).invite]);
  await node.start(["join", link, "--name", "Nora"]);
  await using page = await openWindow(host.pageOf(contest));
  await using ada = await openWindow(link);
  await using bob = await openWindow(link);
  for (const [name, guest] of Object.entries({ Ada: ada, Bob: bob })) {
    await enter(guest, name);
    await guest.find(".problem-list");
  }
  await host.open(contest);
  await submit(ada, `${SOURCES.AC}# the winning trick\n`);
  await ada.find(".mine", "Accepted");
  await submit(bob, SOURCES.WA);
  await bob.find(".mine", "Wrong answer");

  await t.test("balloons and printing are off until the organizer turns them on", async () => {
    for (const machine of [spare, node])
      await world.until("it knows that printing is off", async () => !(await machine.call(contest, "venue")).printing);
    await page.click("Dashboard");
    await page.find(".dashboard-more");
    await world.settled();
    assert.doesNotMatch(page.document.body.textContent, /balloon to deliver/);
    await page.click("Balloons");
    await page.press("Turn balloons on");
    await page.find(".balloon");
    await page.click("Dashboard");
    assert.match((await page.find("a", "balloon to deliver")).textContent, /^1\s*balloon/);
  });

  await confirm(page, "End now");
  await page.find("a", "Review and finalize");
  await world.until("no freeze is left", async () => !(await host.call(contest, "status")).status.frozen);
  await page.click("Review and finalize");
  await page.field("Publish the solutions");
  await page.press("Finalize results");
  (await page.find("dialog button", "Finalize")).click();
  await page.find("main", "The solutions are published.");

  await t.test("a guest reads them, upsolves, and sees exact figures", async () => {
    await bob.click("Problems");
    (await bob.find(".problem-list a", "Solutions")).click();
    await world.until("its time is shown", async () => /ms/.test((await bob.find("main tr", "Ada")).textContent));
    const picture = await bob.find(".statement img[src]");
    assert.match(atob(picture.src.split("base64,")[1]), /width="40"/);
    await bob.click("Reference solution: model.py");
    await bob.find("main", "by the jury");
    await submit(bob, SOURCES.AC);
    await bob.find(".mine", "Accepted");
    (await bob.find("header nav a", "Submissions")).click();
    await bob.find(".submissions", "Accepted");
    await bob.gone(".submissions", "≤");
    await ada.click("Scoreboard");
    assert.match((await ada.find("[role=row]", "upsolved")).textContent, /Bob/);
  });

  await t.test("the node and the standby keep them when the organizer has gone", async () => {
    for (const machine of [spare, node])
      await world.until(
        "it has the editorial",
        async () => (await machine.call(contest, "solutions", { problem: "A" })).editorial,
      );
    await host.kill();
    await node.kill();
    await node.start(["join"]);
    for (const machine of [spare, node]) {
      const { solutions, editorial } = await world.until("it answers", () =>
        machine.call(contest, "solutions", { problem: "A" }),
      );
      assert.match(editorial.statements[0].html, /plus/);
      const { files } = await world.until("it has the program", () =>
        machine.call(contest, "solution", { problem: "A", id: solutions[1].id }),
      );
      assert.match(files[0].text, /the winning trick/);
    }
  });
});
