/** A guest at one of several hosts. Her host is killed. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../../support/command.ts";
import { eventually } from "../../support/eventually.ts";
import { contestFolder } from "../../src/host/machine.ts";
import { enter, write } from "./actions.ts";
import { openWorldWithPages } from "../rendering/browser.ts";

const LONG_MS = 120_000;

/** The guests' address in a command's `ready` line. */
function guestsOf(ready: Readonly<Record<string, unknown>>): string {
  return String((ready["guests"] as string[])[0]);
}

test("a guest keeps competing when her host dies", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const at = (...parts) => world.at(...parts);
  const machines = ["sage", "lab 1", "lab 2", "lab 3"].map((name) => world.machine(name));
  const started = async (index, ...args) => await machines[index].start([...args, "--guests", "127.0.0.1:0"]);

  await contestFolder(at("class-9b"), "Class 9b", "registration: token\n");
  const sage = await started(0, "sage", "--contest", at("class-9b"));
  const labs = await Promise.all(
    [1, 2, 3].map((lab) => started(lab, "join", String(sage["invite"]), "--role", "juror", "--web", "off")),
  );

  const context = await browser.newContext();
  context.setDefaultTimeout(LONG_MS);
  const ada = await context.newPage();
  const home = guestsOf(labs[0] ?? {});
  assert.match(home, /^http:\/\/127\.0\.0\.1:\d+\/#token=\w+$/, "the link has the token");
  await ada.goto(home);
  await enter(ada, "Ada");
  await ada.getByText("The problems will appear here when the contest starts.").waitFor();
  assert.equal((await run("contest", "start", "--data-dir", at("sage"))).code, 0);

  await ada.getByRole("link", { name: "Sum" }).click();
  await ada.getByLabel("Language", { exact: true }).selectOption("python3");
  await write(ada, "# @FAKE@ sum\n");
  await ada.getByRole("button", { name: "Run", exact: true }).click();
  await ada.getByText("All samples passed.").waitFor();
  await ada.getByRole("button", { name: "Submit", exact: true }).click();
  await ada.getByRole("tab", { name: /Submissions/ }).click();
  await ada.locator(".mine").getByText("Accepted").click();
  await ada.getByText(/Signed by [23] of 3 judging machines and verified/).waitFor();

  // Asks a question and opens the scoreboard.
  await ada.getByRole("link", { name: "Clarifications" }).click();
  await ada.getByLabel("Question", { exact: true }).fill("May n be 0?");
  await ada.getByRole("button", { name: "Send" }).first().click();
  await eventually("the organizers have the question", async () => {
    const [question] = (await run("clarify", "list", "--data-dir", at("sage"), "--json")).lines;
    return JSON.stringify(question ?? {}).includes("May n be 0?");
  });
  await ada.getByRole("link", { name: "Scoreboard" }).click();
  await ada.getByRole("row").filter({ hasText: "Ada" }).waitFor();
  await ada.getByRole("link", { name: "Submissions" }).click();
  await ada.locator(".row-link").first().click();

  // Her host dies. Two of the three machines can still judge.
  await machines[1].kill();
  await ada.waitForURL((url) => url.origin !== new URL(home).origin);
  await ada.getByText(/Signed by [23] of 3 judging machines and verified/).waitFor();
  await ada.getByRole("button", { name: "Open in editor" }).click();
  await ada.getByRole("button", { name: "Submit", exact: true }).click();
  await ada.getByRole("button", { name: "Submit anyway" }).click();
  await ada.getByRole("tab", { name: "Submissions (2)" }).click();
  await ada.locator(".mine").getByText("Accepted").nth(1).waitFor();
});
