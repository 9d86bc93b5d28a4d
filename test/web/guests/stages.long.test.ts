/** Each stage of a contest has one status line, on a laptop and on a phone. SCREENSHOTS names a folder for pictures. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { NO_BROWSER, startBrowser } from "../browser.ts";
import { SETTLED } from "../pictures.ts";
import { enter, newPage, submit } from "./actions.ts";
import { RIGHT, Room, WRONG } from "./room.ts";
import { until } from "../../src/host/machine.ts";

const SIZES = [
  { width: 375, height: 740 },
  { width: 1366, height: 768 },
];

async function look(page, name) {
  const folder = process.env["SCREENSHOTS"];
  for (const size of SIZES) {
    await page.setViewportSize(size);
    await page.evaluate(SETTLED);
    for (const colorScheme of folder === undefined ? [] : ["dark", "light"]) {
      await page.emulateMedia({ colorScheme });
      await page.evaluate(SETTLED);
      await page.screenshot({ path: `${folder}/${name}-${size.width}-${colorScheme}.png` });
    }
    await page.waitForFunction(() => document.documentElement.scrollWidth <= innerWidth);
    assert.ok((await page.locator(".banner").count()) <= 1, name);
    for (const standings of size.width < 400 ? await page.locator(".standing, .end-standings").all() : [])
      assert.ok((await standings.boundingBox()).y < size.height / 3, `${name}: the standings begin in the top third`);
  }
}

async function shows(page, text, name) {
  await page.getByText(text).first().waitFor();
  await look(page, name);
}

test("stages: from joining to the final results", { skip: NO_BROWSER }, async (t) => {
  const room = await Room.open({ machines: 0, yaml: "evaluators: organizers\n", languages: "cpp, python3" });
  t.after(async () => await room.close());
  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const [address, sage] = [await room.serveGuests("sage"), room.service("sage")];
  const order = async (wish) => await sage.ask("order", { wish });
  const [ada, organizer] = [await newPage(browser), await newPage(browser)];

  await ada.goto(address);
  await enter(ada, "Team Red");
  await ada.getByRole("button", { name: "Signed in as Team Red" }).click();
  await shows(ada, "Write this password down", "2-password");
  await ada.keyboard.press("Escape");
  await organizer.goto(address);
  await enter(organizer, "Team Red");
  await shows(organizer, "Sign in with that name", "3-taken");
  await organizer.goto(await room.organizersPage());

  await sage.ask("open-contest", {});
  await ada.getByRole("link", { name: "Sum" }).click();
  await submit(ada, RIGHT);
  await ada.locator(".mine").getByText("Accepted").waitFor();
  // If the outage ended between two attempts, the page would move to another address of the same host.
  await ada.route(
    (url) => url.origin !== address,
    (route) => route.abort(),
  );
  await ada.context().route(/\/guest\//, (route) => route.abort());
  await ada.getByLabel("Language", { exact: true }).selectOption("python3");
  await ada.getByRole("button", { name: "Submit", exact: true }).click();
  await shows(ada, /Cannot reach the contest.*only in this browser/, "4-outage");
  await ada.context().unrouteAll();
  await ada.locator(".mine").getByText("Accepted").nth(1).waitFor();
  await ada.getByRole("link", { name: "Scoreboard" }).click();
  await shows(ada, "Not final", "5-running");
  await order({ type: "freeze" });
  await order({ type: "pause", reason: "" });
  await shows(ada, "The contest is paused", "6-paused");
  await order({ type: "resume" });

  await order({ type: "extend", byMs: Date.now() + 5_000 - room.network.node("sage").status().endsAt });
  await ada.getByText("Contest over").waitFor();
  await organizer.getByRole("link", { name: "Results", exact: true }).click();
  await shows(organizer, "1 solved", "7-results");
  assert.equal(await organizer.locator("main .primary:visible").first().innerText(), "Finalize results");
  await organizer.getByRole("button", { name: "Finalize results" }).click();
  await organizer
    .getByRole("dialog")
    .getByRole("button", { name: /^Finalize/ })
    .click();
  await ada.locator(".result-check").waitFor();
  await shows(ada, "The scoreboard was frozen", "8-unrevealed");
  assert.doesNotMatch(await ada.locator("header.top, .board").allInnerTexts().then(String), /Final|Live|Not final/);
  await order({ type: "unfreeze" });
  await shows(ada, "These results are final", "9-final");
});

test("a failed run shows its difference in a low window, and C++ completes push_back", {
  skip: NO_BROWSER,
}, async (t) => {
  const files = { "contest/sum/data/sample/1.in": `1${"\n".repeat(8)}2\n` };
  const room = await Room.open({ machines: 0, files, yaml: "evaluators: organizers\n", languages: "cpp, python3" });
  const browser = await startBrowser();
  t.after(async () => await Promise.all([browser.close(), room.close()]));
  const bob = await browser.newPage({ viewport: { width: 1366, height: 650 } });
  await bob.goto(await room.serveGuests("sage"));
  await enter(bob, "Bob");
  await room.service("sage").ask("open-contest", { inMs: 0 });
  await bob.getByRole("link", { name: "Sum" }).click();
  await bob.getByLabel("Language", { exact: true }).selectOption("python3");
  await submit(bob, WRONG);
  await bob.getByRole("button", { name: "Run", exact: true }).first().click();
  await until("the difference is in view", async () => {
    const { y, height } = await bob.locator(".run.failed .differs").boundingBox();
    return y + height / 2 < 650;
  });
  await bob.getByLabel("Language", { exact: true }).selectOption("cpp");
  await until("the name is offered", async () => {
    await bob.locator(".cm-content").click();
    await bob.keyboard.press("Control+End");
    await bob.keyboard.type("\nv.push_b");
    await bob.getByRole("option", { name: "push_back" }).waitFor({ timeout: 3_000 });
    return true;
  });
});
