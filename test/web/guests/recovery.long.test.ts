/** The page recovers from any one failed request and from an upgrade of its host, without the contestant's help. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { eventually } from "../../support/eventually.ts";
import { sized } from "../../support/forms.ts";
import { NO_BROWSER, startBrowser } from "../browser.ts";
import { enter, newPage, submit, write } from "./actions.ts";
import { FAILURES, pageBehindProxy } from "./failing-proxy.ts";
import { RIGHT, Room } from "./room.ts";

const options = { skip: NO_BROWSER };
const addresses = {};
let room;
let browser;
let visits = 0;

before(async () => {
  if (NO_BROWSER) return;
  [room, browser] = await Promise.all([Room.open({ machines: 1 }), startBrowser()]);
  addresses.guest = await room.serveGuests("sage");
  addresses.node = await room.ownPage("p1");
  await room.service("sage").ask("open-contest", {});
});
after(async () => await Promise.all([browser?.close(), room?.close()]));

async function openEditor(t, who, failureOf) {
  const page = await pageBehindProxy(t, browser, addresses[who], failureOf);
  visits += 1;
  await page.goto(addresses[who], { waitUntil: "commit" });
  if (who === "guest") await enter(page, `Guest ${visits}`);
  await page.getByRole("link", { name: "Sum" }).click();
  await page.locator(".editor-pane .cm-content").waitFor();
  return page;
}

const loggedCount = async () => (await room.service("sage").ask("standings", {})).standings.submissions.length;

async function getVerdict(page, ownCount) {
  const earlier = await loggedCount();
  await submit(page, `${RIGHT}# visit ${visits}`);
  await page
    .locator(".mine > li > a")
    .getByText("Accepted")
    .nth(ownCount - 1)
    .waitFor();
  await page.locator(".editor-pane .cm-content").getByText(`# visit ${visits}`).waitFor();
  await eventually("it is logged once", async () => (await loggedCount()) === earlier + 1);
}

for (const who of ["guest", "node"]) {
  test(`recovery: a ${who}'s page: whichever request fails, the first verdict arrives`, options, async (t) => {
    const requests = [];
    await t.test("no failure: the editor takes at most 15 scripts", async (step) => {
      const page = await openEditor(step, who, (path) => void requests.push(path));
      await getVerdict(page, 1);
      const scripts = requests.filter((path) => path.startsWith("/assets/") && path.endsWith(".js"));
      // The editor waits for none of these: a grammar, the sandbox and the verdict's view. Their order varies.
      const count = scripts.findIndex((path) => /\/(dist|guest-runs|contestant-parts)-/.test(path));
      t.diagnostic(`${count} scripts until the editor, and ${scripts.length} until the verdict`);
      assert.ok(count > 0 && count <= 15, scripts.join(" "));
      assert.deepEqual(scripts, [...new Set(scripts)], "each script is downloaded once");
    });
    const unmade = [];
    const failures = Object.entries(FAILURES);
    // If only its reply is lost, a submission has arrived, and must not be sent again.
    const cutOff = failures.find(([kind]) => kind === "a reply that is cut off");
    // After a while, the page loads its other views in the background, which a quicker visit does not wait for.
    const preloadAt = requests.findIndex((path) => path.startsWith("/assets/questions-"));
    const needed = requests.filter((path, at) => preloadAt < 0 || at < preloadAt || !path.startsWith("/assets/"));
    const cases = [...new Set(needed)].map((path, index) => ({
      path,
      failure: path === "/node/submit" ? cutOff : failures[index % failures.length],
    }));
    // Visits are costly, so in the small form one has all the failures.
    const visitCases = sized(
      [cases],
      cases.map((each) => [each]),
    );
    for (const [index, group] of visitCases.entries()) {
      const left = new Map(group.map(({ path, failure }) => [path, failure[1]]));
      await t.test(group.map(({ path, failure }) => `${path}: ${failure[0]}`).join(", "), async (step) => {
        const page = await openEditor(step, who, (path) => {
          const failure = left.get(path);
          left.delete(path);
          return failure;
        });
        await getVerdict(page, who === "guest" ? 1 : index + 2);
        unmade.push(...left.keys());
      });
    }
    // A verdict can overtake the requests that the page makes in the background.
    assert.ok(unmade.length < cases.length / 3, `never requested: ${unmade.join(" ")}`);
  });
}

test(
  "recovery: a view's script keeps failing: the page says so, and continues without a reload",
  options,
  async (t) => {
    let isDown = true;
    const page = await openEditor(
      t,
      "guest",
      (path) => isDown && path.includes("/board-") && FAILURES["an error page"],
    );
    await page.evaluate("window.isSamePage = true");
    await page.getByRole("link", { name: "Scoreboard" }).click();
    const banner = page.locator(".banner").getByText("Part of this page has not loaded yet");
    await banner.waitFor();
    isDown = false;
    await page.getByRole("heading", { name: "Scoreboard" }).waitFor();
    await banner.waitFor({ state: "detached" });
    assert.equal(await page.evaluate("window.isSamePage"), true);
  },
);

test("an upgraded host: a page whose scripts are gone reloads once, and keeps its draft", options, async (t) => {
  const ada = await newPage(browser);
  t.after(async () => await ada.context().close());
  // This script comes too late, and stays missing after the reload, which must not start a loop.
  const upgrade = Promise.withResolvers();
  await ada.route("**/assets/board-*.js", async (route) => {
    await upgrade.promise;
    const url = route.request().url();
    await route.continue({ url: url.replace(/\w+\.js$/, "AAAAAAAA.js") });
  });
  await ada.goto(addresses.guest);
  await enter(ada, "Ada");
  await ada.getByRole("link", { name: "Sum" }).click();
  await write(ada, "my draft");

  let loads = 0;
  ada.on("load", () => (loads += 1));
  await ada.getByRole("link", { name: "Scoreboard" }).click();
  upgrade.resolve();
  await eventually("the page reloads", () => loads > 0, 60_000);
  await ada.getByText("This page could not be loaded.").waitFor();
  await ada.goBack();
  await ada.locator(".editor-pane").getByText("my draft").waitFor();
  assert.equal(loads, 1);
});

const scriptOf = async (page) => await page.locator("script[type=module]").getAttribute("src");

test("an upgraded host: a guest's and an owner's page reload once, and keep their drafts", options, async () => {
  const [guest, owner] = [await newPage(browser), await newPage(browser)];
  const downloads = new Set();
  for (const page of [guest, owner]) {
    page.on("request", (request) => request.url().endsWith(".js") && downloads.add(request));
    for (const type of ["requestfinished", "requestfailed"]) page.on(type, (request) => downloads.delete(request));
  }
  const [link, ownLink] = [new URL(addresses.guest), new URL(addresses.node)];
  await guest.goto(link.href);
  await enter(guest, "Grace");
  await owner.goto(ownLink.href);
  for (const page of [guest, owner]) await page.getByRole("link", { name: "Sum" }).click();
  // A script that fails to load would bring a reload of its own.
  for (const page of [guest, owner]) {
    await write(page, "# highlighted");
    await page.locator(".editor-pane .cm-line span").first().waitFor();
  }
  await eventually("the scripts have loaded", () => downloads.size === 0);
  const loads = [0, 0];
  for (const [index, page] of [guest, owner].entries()) page.on("load", () => (loads[index] += 1));
  const script = "main-UPGRADED.js";

  // The upgraded host understands no call of the guest's page, and a load balancer gives the owner the old page again.
  await guest.route("**/guest/**", async (route) => await (loads[0] === 0 ? route.abort() : route.continue()));
  const oldScript = await scriptOf(owner);
  await owner.route("**/problems/*", async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replace(`/assets/${script}`, oldScript) });
  });
  await Promise.all([room.stopServing("sage"), room.stopServing("p1"), room.upgrade(script)]);
  for (const page of [guest, owner]) await write(page, "typed while the host is off");
  await room.serveGuests("sage", {}, Number(link.port));
  const access = { token: ownLink.searchParams.get("token"), port: Number(ownLink.port) };
  await room.ownPage("p1", access);
  await eventually("both pages reload", () => loads.every((count) => count > 0), 60_000);
  for (const page of [guest, owner])
    await page.locator(".editor-pane").getByText("typed while the host is off").waitFor();
  assert.deepEqual([await scriptOf(guest), await scriptOf(owner)], [`/assets/${script}`, oldScript]);

  // A page that is cut off keeps asking, unless it reloads.
  await owner.route("**/node/events*", async (route) => await route.abort());
  await room.stopServing("p1");
  await room.ownPage("p1", access);
  for (let count = 0; count < 2; count += 1) await owner.waitForResponse(/build\.txt$/);
  assert.deepEqual(loads, [1, 1]);
});
