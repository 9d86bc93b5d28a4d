/** On plain HTTP a page has no service worker, so only what it has loaded and stored gets it through an outage. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "../../support/eventually.ts";
import { settled } from "../../support/settled.ts";
import { NO_BROWSER, startBrowser } from "../browser.ts";
import { enter, newPage, PHONE, submit, write } from "./actions.ts";
import { RIGHT, Room } from "./room.ts";

test("an outage on plain HTTP", { skip: NO_BROWSER }, async (t) => {
  const [room, browser] = await Promise.all([
    Room.open({ machines: 0, yaml: "evaluators: organizers\n" }),
    startBrowser(),
  ]);
  t.after(async () => await Promise.all([browser.close(), room.close()]));
  const sage = room.service("sage");
  const address = await room.serveGuests("sage");
  const ada = await (await browser.newContext(PHONE)).newPage();
  const question = ada.getByRole("textbox", { name: "Question" });
  const open = async (path) => await ada.locator(`a[href$="${path}"]`).first().dispatchEvent("click");

  // The network's view is the last one that the page loads ahead.
  const downloads = new Set();
  let isLastRequested = false;
  ada.on("request", (request) => {
    if (request.url().endsWith(".js")) downloads.add(request);
    isLastRequested ||= request.url().includes("/assets/network-");
  });
  for (const type of ["requestfinished", "requestfailed"]) ada.on(type, (request) => downloads.delete(request));
  await ada.goto(address);
  assert.deepEqual(await ada.evaluate("[isSecureContext, 'serviceWorker' in navigator]"), [false, false]);
  await enter(ada, "Ada");
  await eventually("the views have loaded", () => isLastRequested && downloads.size === 0);
  await sage.ask("open-contest", { inMs: 0 });
  await ada.getByRole("link", { name: "Sum" }).click();
  await write(ada, "# before the outage");
  const ben = await newPage(browser);
  await ben.goto(address.replace(new URL(address).hostname, "127.0.0.1"));
  await enter(ben, "Ben");
  await ben.getByRole("link", { name: "Sum" }).click();
  await write(ben, "# in a secure context");
  await settled(ben);
  await room.stopServing("sage");
  await ada.locator(".banner").getByText("Do not reload").waitFor();

  await t.test("in a secure context, the page can be reloaded meanwhile", async () => {
    await ben.getByText("Cannot reach the contest.").waitFor();
    assert.equal(await ben.getByText("Do not reload").count(), 0);
    await ben.reload();
    await ben.locator(".editor-pane").getByText("# in a secure context").waitFor();
    await ben.context().close();
  });

  await t.test("each page opens for the first time", async () => {
    await open("/problems");
    for (const [path, title] of [
      ["/rules", "Rules"],
      ["/board", "Scoreboard"],
      ["/submissions", "Submissions"],
      ["/questions", "Clarifications"],
    ]) {
      await open(path);
      await ada.getByRole("heading", { name: title, level: 1 }).waitFor();
    }
  });

  await t.test("a question is listed as not delivered, and its form stays open", async () => {
    await ada.getByText("Ask the organizers").click();
    await question.fill("Can a be 0?");
    await ada.getByRole("button", { name: "Send" }).click();
    await ada.locator(".entry", { hasText: "Can a be 0?" }).getByText("Not delivered yet").waitFor();
    assert.ok(await ada.getByText("Your question is saved").isVisible());
  });

  await t.test("a reload loses no submission, question or draft", async () => {
    await question.fill("Half a question");
    await open("/problems");
    await open("/problems/A");
    await submit(ada, RIGHT);
    await ada.locator(".mine").getByText("Not delivered yet").first().waitFor();
    await write(ada, "# typed just before the reload");
    const editor = ada.url();
    await assert.rejects(ada.reload(), /ERR_CONNECTION_REFUSED/);
    // Until then, the old page would ask a second time before it is left.
    await eventually("the browser shows its error page", () => ada.url().startsWith("chrome-error:"));

    await room.serveGuests("sage", {}, Number(new URL(address).port));
    await ada.goto(editor);
    await ada.locator(".editor-pane").getByText("# typed just before the reload").waitFor();
    await open("/submissions");
    await ada.locator("main .verdict").getByText("Accepted").waitFor();
    await open("/questions");
    await ada.locator(".entry", { hasText: "Can a be 0?" }).getByText("Not answered yet").waitFor();
    assert.deepEqual(await ada.locator(".entry .said").allInnerTexts(), ["Can a be 0?"]);
    assert.equal(await question.inputValue(), "Half a question");
    const { questions } = await sage.ask("clarifications", {});
    assert.deepEqual([questions.length, room.network.node("sage").state.live.ledger.submissions.size], [1, 1]);
  });

  await t.test("a refusal during a pause goes when the contest resumes", async () => {
    await sage.ask("order", { wish: { type: "pause", reason: "" } });
    await open("/problems");
    await open("/problems/A");
    await submit(ada, `${RIGHT}# again`);
    await ada.locator(".toast.tone-bad", { hasText: "paused" }).waitFor();
    await sage.ask("order", { wish: { type: "resume" } });
    await ada.locator(".banner", { hasText: "paused" }).waitFor({ state: "detached" });
    assert.equal(await ada.locator(".toast.tone-bad").count(), 0);
  });
});
