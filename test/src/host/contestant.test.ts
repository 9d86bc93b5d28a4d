/** A contestant with a node and two contests, in a browser and a terminal. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { newAccess, saveAccess } from "../../../src/servers/page/index.ts";
import { newPage, submit, write } from "../../web/guests/actions.ts";
import { inspect } from "../../web/organizer/setup/laptop.ts";
import { command, contestFolder, SOURCES, until } from "./machine.ts";
import { openWorldWithPages } from "../../web/rendering/browser.ts";

test("a contestant's season", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const at = (name) => world.at(name);
  const [club, dee] = [world.machine("club"), world.machine("dee")];
  const sage = async (name) =>
    await club.start(["sage", "--contest", await contestFolder(at(name), name, "languages: [python3]\n")]);
  const [spring, summer] = [await sage("Spring"), await sage("Summer")];
  const page = await newPage(browser);
  const errors = [];
  page.on("pageerror", (error) => errors.push(error.message));
  const step = async (what, work) => {
    t.diagnostic(what);
    await work().catch(async (error) => {
      t.diagnostic(`${page.url()}: ${await page.locator("body").innerText()}`);
      throw error;
    });
  };
  const openProblem = async (address) => {
    await page.goto(address);
    await page.locator('.problem-list a[href*="/problems/"]').first().click();
  };
  const join = async ({ invite, contest }) => {
    await page.goto((await dee.start(["web", invite], "page")).address);
    await page.getByText(`Valid invite for contest ${contest.slice(0, 8)}.`).waitFor();
    await page.getByLabel("Your name on the scoreboard").fill("Dee");
    await page.getByRole("button", { name: "Join", exact: true }).click();
    await until("Dee is registered", async () => (await club.call(contest, "status")).status.registered > 0);
    await club.call(contest, "open-contest", { inMs: 0 });
    await until("the problem is open", async () => (await dee.call(contest, "problems")).problems[0].state === "open");
  };

  await step("`web INVITE` fills in the invite, and `doctor INVITE` checks that contest alone", async () => {
    await join(spring);
    // oxlint-disable-next-line unicorn/consistent-function-scoping -- it uses `dee`, which the rule overlooks
    const problemsChecked = async ({ invite }) => {
      const { lines, stderr } = await dee.command(["doctor", invite, "--json"]);
      assert.ok(lines[0], stderr);
      return lines[0].checks.some(({ text }) => /problems? (is|are) here/.test(text));
    };
    assert.deepEqual([await problemsChecked(spring), await problemsChecked(summer)], [true, false]);
    await join(summer);
  });

  await step("with two contests, `submit` asks which, and the page shows it in that one only", async () => {
    await writeFile(at("a.py"), SOURCES.WA);
    const submitting = ["submit", at("a.py"), "--problem", "A"];
    await assert.rejects(command(dee, ...submitting), /choose one with --contest:\s+S/);
    assert.match((await dee.ok(...submitting, "--contest", "Summer")).stdout, /to Summer, problem A \(Sum\)/);
    await page.goto(dee.pageOf(null));
    await page.getByRole("link", { name: "Your submissions" }).click();
    await page.getByText("Problems solved: 0. Submissions: 1.").waitFor();
    await page.getByRole("link", { name: "A. Sum" }).click();
    await page.getByRole("banner").getByText("Summer").waitFor();
    await page.getByText("Wrong answer on test 1").first().waitFor();
  });

  await step("a draft and the test results follow to another port, and the port of 0.3.0 still answers", async () => {
    await openProblem(dee.pageOf(summer.contest));
    await write(page, "# my idea");
    await until("the node has the draft", async () =>
      (await dee.ask(summer.contest, "page-storage")).entries.some(({ text }) => text.includes("my idea")),
    );
    await page.goto("about:blank");
    await dee.kill();
    const old = { ...newAccess(), port: 8080 };
    await saveAccess(dee.known(summer.contest).directory, old);
    await dee.start(["web", "--web", "8081"], "page");
    await openProblem(dee.pageOf(summer.contest));
    await page.locator(".cm-content", { hasText: "# my idea" }).waitFor();
    await openProblem(`http://127.0.0.1:${old.port}/?token=${old.token}`);
    await page.locator(".cm-content", { hasText: "# my idea" }).waitFor();
    await page.getByRole("tab", { name: /Submissions/ }).click();
    await page.getByRole("link", { name: /^Wrong answer on test 1/ }).waitFor();
  });

  await step("Dee closes her laptop before the finalization, and upsolves alone", async () => {
    await club.end(summer.contest);
    await until("Dee sees the end", async () => (await dee.call(summer.contest, "status")).status.phase === "ended");
    await page.goto("about:blank");
    await dee.kill();
    await club.kill();
    await page.goto((await dee.start(["web"], "page")).address);
    await page.getByRole("region", { name: "Finished" }).getByRole("button", { name: "Open" }).click();
    await page.locator('.problem-list a[href*="/problems/"]').first().click();
    await submit(page, SOURCES.AC);
    await page.getByRole("link", { name: /^Accepted/ }).waitFor();
    await page.getByRole("navigation").getByRole("link", { name: "Problems" }).first().click();
    await page
      .locator(".problem-list tbody")
      .getByText(/solved/i)
      .first()
      .waitFor();
  });

  await step("her history has both, and can be searched", async () => {
    await page.getByRole("link", { name: "All contests" }).click();
    await page.getByRole("link", { name: "Your submissions" }).click();
    await page.getByText("Problems solved: 1. Submissions: 2.").waitFor();
    await inspect(page, "history");
    await page.getByRole("searchbox").fill("summer wrong");
    await until("one is left", async () => (await page.getByRole("link", { name: "A. Sum" }).count()) === 1);
  });

  await step("the contest's archive knows her", async () => {
    await command(club, "export", "--archive", at("summer.dikast-archive"), "--contest", "Summer");
    await page.goto((await dee.start(["web", at("summer.dikast-archive")], "page")).address);
    await page.getByRole("navigation").getByRole("link", { name: "Submissions" }).click();
    await page.getByText("Wrong answer").first().waitFor();
  });
  assert.deepEqual(errors, []);
});
