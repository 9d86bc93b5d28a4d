/** Guests compete from phones, and their host dies during the contest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BrowserContext, Page } from "playwright-core";
import { User } from "../organizer/user.ts";
import { openContest } from "../organizer/dashboard/steps.ts";
import { violations } from "../accessibility.ts";
import { codeIn, enter, PHONE, storageOf, write } from "./actions.ts";
import { RIGHT, Room, WRONG } from "./room.ts";
import { openWorldWithPages } from "../rendering/browser.ts";

const LONG_MS = 60_000;

test("guests: a class takes part with browsers alone", async (t) => {
  const { browser } = await openWorldWithPages(t);
  const room = await Room.open();
  t.after(async () => await room.close());
  const faults: string[] = [];
  /** A browser's history keeps all of these, even those that the page has replaced. */
  const visited: string[] = [];
  const newContext = async (options: Parameters<typeof browser.newContext>[0]): Promise<BrowserContext> => {
    const context = await browser.newContext({ ...options, reducedMotion: "reduce" });
    watch(context, faults);
    await context.exposeFunction("noteVisit", (url: string) => visited.push(url));
    await context.addInitScript("noteVisit(location.href)");
    context.on("page", (page) => page.on("framenavigated", (frame) => visited.push(frame.url())));
    return context;
  };
  const laura = new User(await (await newContext({ viewport: { width: 1280, height: 800 } })).newPage());
  const home = await room.serveGuests("p1");
  const ada = await (await newContext(PHONE)).newPage();
  const grace = await (await newContext(PHONE)).newPage();

  let hasFailed = false;
  /** Each step depends on the previous one. */
  const step = async (name: string, work: () => Promise<void>): Promise<void> => {
    await t.test(name, { skip: hasFailed && "an earlier step failed" }, async () => {
      hasFailed = true;
      try {
        await work();
      } catch (error) {
        for (const page of browser.contexts().flatMap((context) => context.pages()))
          t.diagnostic(`${page.url().slice(0, 60)}: ${(await page.locator("body").innerText()).slice(0, 400)}`);
        throw error;
      }
      hasFailed = false;
    });
  };

  await step("the organizer turns on guest access and shows its address", async () => {
    const { page } = laura;
    await page.goto(await room.organizersPage());
    await laura.click(page.getByRole("link", { name: "Invite" }));
    await laura.press("Turn on guest access");
    const address = await page.locator(".setup .guests-address").first().innerText();
    assert.match(address, /^http:\/\/127\.0\.0\.1:\d+$/);
    await laura.press("Show full screen");
    const wall = page.getByRole("dialog", { name: "Guest access" });
    assert.equal(codeIn(await wall.locator(".qr-code path").getAttribute("d")), address);
    await laura.press("Close", wall);
  });

  await step("signing in needs only a name, and a taken name is refused", async () => {
    await ada.goto(home);
    await enter(ada, "Ada");
    await ada.getByText("The problems will appear here when the contest starts.").waitFor();
    await grace.goto(home);
    await enter(grace, "ada");
    await grace.getByRole("alert").waitFor();
    await enter(grace, "Grace");
    await grace.getByText("The problems will appear here when the contest starts.").waitFor();
    assert.deepEqual(await violations(grace), []);
  });

  await step(
    "the problem appears at the start, samples run on the host, and the browser verifies the verdict",
    async () => {
      await laura.click(laura.page.getByRole("link", { name: "Dashboard" }));
      await openContest(laura);
      for (const page of [ada, grace]) await page.getByRole("link", { name: "Sum" }).click();
      await write(ada, WRONG);
      await ada.getByRole("button", { name: "Run", exact: true }).click();
      await ada.getByText("1 of 1 samples", { exact: false }).waitFor();
      await write(ada, RIGHT);
      await ada.getByRole("button", { name: "Submit", exact: true }).click();
      await ada.getByRole("tab", { name: /Submissions/ }).click();
      await ada.locator(".mine").getByText("Accepted").click();
      await ada.getByText(/Signed by [23] of 3 judging machines and verified/).waitFor();
    },
  );

  await step("a page reloaded in the middle, and a second tab: the same guest, draft and submissions", async () => {
    await ada.goBack();
    await write(ada, "# half a thought\n");
    await ada.reload();
    await ada.locator(".cm-content").getByText("half a thought").waitFor();
    assert.ok(!(await ada.evaluate("globalThis.isSecureContext")), "as in a room, without locks and a clipboard");
    const tab = await ada.context().newPage();
    await tab.goto(new URL("/submissions", home).href);
    await tab.getByText("Accepted").waitFor();
    await tab.close();
  });

  await step("the host is killed: the page fails over, says so, and nothing is lost", async () => {
    await write(grace, RIGHT);
    await ada.evaluate("localStorage.setItem('dikast/theme', '\"dark\"')");
    await room.kill("p1");
    await grace.getByRole("button", { name: "Submit", exact: true }).click();
    await grace.getByText("stopped responding", { exact: false }).first().waitFor();
    // Once the user is idle, the page reloads from the other host.
    for (const page of [ada, grace]) {
      await page.waitForURL((url) => !url.href.startsWith(home));
      await page.locator(".cm-content").waitFor();
    }
    assert.equal(await ada.evaluate("document.documentElement.dataset.theme"), "dark", "settings move, too");
    await grace.reload();
    await grace.locator(".cm-content").getByText("@FAKE@ sum").waitFor();
    await grace.getByRole("tab", { name: /Submissions \(1\)/ }).click();
    await grace.locator(".mine").getByText("Accepted").waitFor();
    await ada.locator(".cm-content").getByText("half a thought").waitFor();
  });

  await step(
    "the next person at that browser finds no key in its history, and its addresses open nothing",
    async () => {
      for (const page of [ada, grace]) {
        const key = (await storageOf(page)).getItem("dikast/guest-key");
        assert.deepEqual(
          visited.filter((url) => url.includes(key) || url.includes("carried=")),
          [],
        );
      }
      const moves = new Set(visited.filter((url) => url.includes("#moved=")));
      assert.ok(moves.size >= 2, visited.join(" "));
      const next = await (await newContext({})).newPage();
      await next.goto([...moves].at(-1));
      await next.getByLabel("Your name on the scoreboard").waitFor();
      assert.match(await next.getByRole("alert").innerText(), /could not be brought here/);
      await next.context().close();
    },
  );

  await step("a guest continues on another device, by a QR code or with the key file of 0.8.0", async () => {
    await grace.getByRole("button", { name: "Signed in as Grace" }).click();
    await grace.getByRole("heading", { name: "Signed in as Grace" }).waitFor();
    await grace.getByRole("button", { name: "Use another device" }).click();
    const tablet = await (await newContext({})).newPage();
    await tablet.goto(codeIn(await grace.locator(".guest-code path").first().getAttribute("d")));
    await showsVerdict(tablet);
    assert.doesNotMatch(tablet.url(), /#/, "the key does not stay in the address");

    const key = (await storageOf(grace)).getItem("dikast/guest-key");
    const laptop = await (await newContext({})).newPage();
    await laptop.goto(new URL(grace.url()).origin);
    await laptop.getByText("I or my team already joined").click();
    const load = async (text: string) =>
      await laptop
        .getByLabel("Load key…")
        .setInputFiles({ name: "grace.key", mimeType: "text/plain", buffer: Buffer.from(text) });
    await load("hello");
    await laptop.getByRole("alert").waitFor();
    await load(`dikast-guest:${key}\n`);
    await showsVerdict(laptop);
  });

  await step("a link with another key does not replace a guest's own without confirmation", async () => {
    const asked = grace.waitForEvent("dialog");
    const visiting = grace.goto(new URL(`/#guest=${"1".repeat(64)}`, grace.url()).href);
    await (await asked).dismiss();
    await visiting;
    await showsVerdict(grace);
  });

  assert.deepEqual(faults, []);
});

async function showsVerdict(page: Page): Promise<void> {
  await page.getByRole("link", { name: "Submissions" }).click();
  await page.getByText("Accepted").waitFor();
}

function watch(context: BrowserContext, faults: string[]): void {
  context.setDefaultTimeout(LONG_MS);
  context.on("weberror", (error) => faults.push(String(error.error())));
  context.on("console", (message) => {
    // The page reports an unreachable host itself.
    if (message.type() === "error" && !/^Failed to load resource:|net::ERR_|blocked by CORS/.test(message.text()))
      faults.push(message.text());
  });
}
