/** Work that a page must allow, and what it must not do twice or too late. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ask } from "../../support/ask-page.ts";
import { eventually } from "../../support/eventually.ts";
import { openWorld } from "../../support/world/index.ts";
import { host } from "./actions.ts";
import { openWindow, pageModules } from "./window.ts";

const LESSON = "name: Lesson\nproblems: [sum]\nevaluators: organizers\npoints_per_test: true\nhide_scoreboard: true\n";
const INTERACTIVE = {
  "sum/problem.yaml": "name: Two Numbers\nvalidation: custom interactive\nlimits:\n  time_limit: 1\n",
  "sum/output_validators/jury/jury.py": "# @FAKE@ exit 42\n",
  "sum/data/sample/1.interaction": "<17 25\n>42\n<right\n",
};

function press(element, keys) {
  const { KeyboardEvent } = element.ownerDocument.defaultView;
  element.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true, cancelable: true, ...keys }));
}

test("the pages of a lesson with a secret interactor", async (t) => {
  const sage = await host(await openWorld(t), LESSON, INTERACTIVE);
  await using pupil = await openWindow(sage.guests[0]);
  await pupil.fill("Your name", "Grace");
  await pupil.click("Join");
  await pupil.click("Continue to the contest");
  await sage.ok("contest", "start");
  await using teacher = await openWindow(sage.page);
  const status = async () => (await ask(sage.page, "status", {})).status;

  await t.test("Run takes typed input, which starts as the sample's", async () => {
    await pupil.click("Two Numbers");
    assert.equal((await pupil.find(".custom-tests textarea")).value, "17 25\nright\n");
    (await pupil.find(".editor-bar button", "Run")).click();
    await pupil.find(".results .run", "Test 1");
    (await pupil.find("[role=tab]", "Samples")).click();
    assert.doesNotMatch((await pupil.find(".run-body", "no samples to run")).textContent, /Test 1/);
  });

  await t.test("a pupil who has submitted nothing gets a comment with her mark", async () => {
    (await teacher.find("header nav a", "Grades")).click();
    (await teacher.find(".classes-book td button")).click();
    await teacher.fill("Comment", "Explained it at the board.");
    (await teacher.find("dialog button", "Save")).click();
    await eventually("it is saved", () => teacher.document.querySelector("dialog") === null);
    (await pupil.find("header nav a", "Problems")).click();
    await pupil.find(".problem-list .mark-comment", "Explained it at the board.");
  });

  await t.test("a pupil reads that she is hidden, unofficial or moved, and the audit log says so", async () => {
    const [{ id }] = (await ask(sage.page, "roster", {})).teams;
    (await pupil.find("header nav a", "Problems")).click();
    for (const [change, text] of [
      [{ hidden: true }, "hidden you from the scoreboard"],
      [{ hidden: false, unofficial: true }, "out of competition"],
      [{ unofficial: false }, "ranked on the scoreboard again"],
      [{ division: "Juniors" }, "moved you to the division Juniors"],
      [{ division: "" }, "out of your division"],
    ]) {
      await ask(sage.page, "roster-edit", { teams: [id], ...change });
      await pupil.find(".decision", text);
    }
    await ask(sage.page, "roster-edit", { teams: [id], email: "grace@example.org" });
    const link = Object.assign(teacher.document.createElement("a"), { href: "/dashboard/orders" });
    teacher.document.body.appendChild(link).click();
    const entry = await teacher.find("main td a", "Roster updated: shown on the scoreboard, made unofficial");
    assert.ok(entry.getAttribute("href").endsWith(`/submissions/team/${id}`));
    assert.match(entry.closest("tr").textContent, /Grace/);
    await teacher.find("main td a", "private details");
  });

  await t.test("a pupil reads the reason that was given in the team's editor, or in the command", async () => {
    const link = Object.assign(teacher.document.createElement("a"), { href: "/people" });
    teacher.document.body.appendChild(link).click();
    (await teacher.find("main td button", "Edit")).click();
    (await teacher.find("dialog input[name=unofficial]")).click();
    await teacher.fill("Reason", "She is in year 12.");
    (await teacher.find("dialog button", "Save")).click();
    await eventually("it is saved", () => teacher.document.querySelector("dialog") === null);
    await sage.ok("team", "edit", "Grace", "--no-unofficial", "--reason", "That was a mistake.");
    (await pupil.find("header nav a", "Clarifications")).click();
    for (const reason of ["She is in year 12.", "That was a mistake."]) await pupil.find(".entry", `Reason: ${reason}`);
  });

  await t.test("a renamed pupil's header has her new name", async () => {
    await sage.ok("team", "edit", "Grace", "--rename", "Grace Hopper");
    await pupil.find("header .account", "Grace Hopper");
  });

  await t.test("a dialog that is opened again has forgotten what was typed", async () => {
    const { endsAt } = await status();
    (await teacher.find("header nav a", "Class")).click();
    await teacher.click("Change end time");
    await teacher.fill("minutes", "7");
    press(await teacher.find("dialog input[type=number]"));
    await eventually("it is extended", async () => (await status()).endsAt === endsAt + 7 * 60_000);
    await eventually("it has closed", () => teacher.document.querySelector("dialog") === null);
    await teacher.click("Change end time");
    assert.equal((await teacher.find("dialog [aria-keyshortcuts]")).disabled, true);
  });

  await t.test("after the end, Ctrl+Enter sends no question", async () => {
    (await pupil.find("header nav a", "Clarifications")).click();
    await pupil.fill("Question", "In time?");
    press(await pupil.find(".ask textarea"), { ctrlKey: true });
    await pupil.find(".entry", "In time?");
    await sage.ok("contest", "end");
    await pupil.find(".ask", "The contest is over.");
    await pupil.fill("Question", "Too late?");
    press(await pupil.find(".ask textarea"), { ctrlKey: true });
    await pupil.fill("Question", "Too late?");
    assert.equal((await pupil.find(".ask button")).textContent, "Send");
  });
});

test("the pages of a contest with a secret interactor", async (t) => {
  const files = { ...INTERACTIVE, "sum/output_validators/jury/jury.py": "# @FAKE@ exit 43\n" };
  const sage = await host(await openWorld(t), "name: Cup\nproblems: [sum]\nevaluators: organizers\n", files);
  await using guest = await openWindow(sage.guests[0]);
  await guest.fill("Your name", "Grace");
  await guest.click("Join");
  await guest.click("Continue to the contest");

  await t.test("the lobby counts no one while it is loading", async () => {
    await using page = await openWindow(sage.page, { held: /node\/machines/ });
    await page.find(".dashboard-columns > section", "Loading");
  });

  await t.test("a confirmation that is opened again has forgotten the cancelled choice", async () => {
    await using page = await openWindow(sage.page);
    await page.click("Start the contest");
    const delay = await page.find("dialog select");
    delay.value = delay.options[1].value;
    delay.dispatchEvent(new page.document.defaultView.Event("change", { bubbles: true }));
    await page.click("Cancel");
    await eventually("it has closed", () => page.document.querySelector("dialog") === null);
    await page.click("Start the contest");
    assert.equal((await page.find("dialog select")).value, "0");
  });
  await sage.ok("contest", "start");

  await t.test("the dashboard and the problems say that they are loading", async () => {
    await using page = await openWindow(sage.page, { held: /node\/(machines|problems)/ });
    await page.find(".dashboard-facts div", "Contestants in browsersLoading");
    (await page.find("header nav a", "Problems")).click();
    await page.find(".sheet:has(.below-problems) .loading");
  });

  await t.test("a failed sample is not run again, which the host would refuse", async () => {
    await guest.click("Two Numbers");
    const paste = new guest.document.defaultView.Event("paste", { bubbles: true });
    const clipboardData = { types: ["text/plain"], files: [], getData: () => "\n// @FAKE@ print 7\n" };
    (await guest.find(".cm-content", "int main()")).dispatchEvent(Object.assign(paste, { clipboardData }));
    await guest.find(".cm-content", "print 7");
    (await guest.find(".editor-bar button", "Submit")).click();
    const outcome = await guest.find(".outcome-view", "Your program fails a sample.");
    assert.equal(outcome.querySelector(".failed-sample")?.textContent, undefined);
  });

  await t.test("a verdict that the jury has changed to a limit does not change the measured time", async () => {
    const [{ submission }] = (await ask(sage.page, "submissions", {})).submissions;
    await sage.ok("jury", submission, "--override", "TLE", "--reason", "too slow by hand");
    (await guest.find("header nav a", "Submissions")).click();
    assert.match((await guest.find(".submissions tr", "Time limit exceeded")).textContent, /≤ [\d.]+\sm?s/);
  });

  await t.test("a team that has not scored has no rank among the results, as on the scoreboard", async () => {
    await using page = await openWindow(sage.page);
    (await page.find("header nav a", "Results")).click();
    assert.match((await page.find(".end-standings li", "Grace")).textContent, /^Grace/);
  });
});

test("an overridden verdict names no test", async (t) => {
  const { describeResult } = await pageModules(t, "state/results.ts");
  const judged = { problem: "sum", verdict: "WA", tests: [{ verdict: "AC" }], testsDone: 3 };
  assert.equal(describeResult(judged).text, "Wrong answer on test 3");
  assert.equal(describeResult({ ...judged, override: {} }).text, "Wrong answer");
});

test("a standby does not call the main machine a sage", async (t) => {
  const { IfStopped } = await pageModules(t, "organizer/setup/standby-step.tsx");
  const [sentence] = IfStopped({ reply: { ifStopped: { outcome: "taken-over", standby: "sage" } } }).props.children;
  assert.equal(sentence.props.children, "If this machine stopped now, Main machine would take over.");
});
