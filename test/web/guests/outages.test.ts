/** What contestants read during a dispute, and while the contest is busy or has no leader. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { start } from "../../support/command.ts";
import { eventually } from "../../support/eventually.ts";
import { repeats } from "../../support/forms.ts";
import { strayInvite } from "../../support/invites.ts";
import { openWorldWithPages } from "../rendering/browser.ts";
import { enter, newPage, submit, write } from "./actions.ts";
import { RIGHT, Room, WRONG } from "./room.ts";

const hasDraft = (request) => request.postData()?.includes("an hour of work") === true;
const unavailable = async (route) => await route.fulfill({ status: 503, body: "<h1>Unavailable</h1>" });

test(
  "guests: a dispute reaches its result, and a submission without a leader says why it waits",
  repeats("test/web/views/submitting.test.ts", "test/sim/rules/panels.test.ts"),
  async (t) => {
    const { browser } = await openWorldWithPages(t);
    // A dispute panel consists of machines outside the cluster that judged, and is drawn in a later session.
    const room = await Room.open({ yaml: "checks_percent: 0\n", machines: 9, sessionMs: 6000 });
    t.after(async () => await room.close());
    const ada = await newPage(browser);
    await ada.goto(await room.serveGuests("p1"));
    await enter(ada, "Ada");
    await ada.getByText("The problems will appear here when the contest starts.").waitFor();
    await room.service("sage").ask("open-contest", {});

    await ada.getByRole("link", { name: "Sum" }).click();
    await submit(ada, WRONG);
    await ada.locator(".mine > li > a").getByText("Wrong answer on test 1").click();
    await ada.getByRole("button", { name: "Dispute" }).click();
    await ada.getByLabel("Reason").fill("It works on my machine.");
    await ada.getByRole("button", { name: "Send dispute" }).click();
    await ada.getByText("Disputed: verdict confirmed").waitFor();

    await ada.goBack();
    await Promise.all(["sage", ...room.network.names.slice(1)].map((name) => room.kill(name)));
    await eventually("the host is alone", () =>
      room.network
        .node("p1")
        .peers()
        .every(({ connected }) => !connected),
    );
    await submit(ada, RIGHT);
    await ada.getByRole("tab", { name: "Submissions (2)" }).waitFor();
    await ada.locator(".mine").getByText("Not delivered yet").waitFor();
    await ada.locator(".mine").getByText("Your submission has not been delivered yet.").waitFor();
  },
);

test("a slow contest", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const room = await Room.open({ machines: 1 });
  t.after(async () => await room.close());
  const ada = await newPage(browser);

  await t.test(
    "a silent organizer: a guest keeps waiting, and `dikast join` does not blame the invite",
    async (step) => {
      // The host's answers while the sage is slow, and while the log has not confirmed the registration.
      const codes = ["DIKAST_NO_SAGE", "DIKAST_GUEST_PENDING", "DIKAST_GUEST_PENDING"];
      await ada.route(/\/register\b/, async (route) => {
        const code = codes.shift();
        if (code === undefined) await route.continue();
        else await route.fulfill({ status: 503, json: { error: { code, message: "busy" } } });
      });
      await ada.goto(await room.serveGuests("sage"));
      await enter(ada, "Ada");
      await ada.getByText("The problems will appear here when the contest starts.").waitFor();
      assert.deepEqual(codes, []);

      // A sage closes a connection for another contest, which looks the same to the joining node as an overloaded sage.
      const sage = room.network.node("sage");
      const invite = strayInvite("ab".repeat(32), sage.id, sage.addresses()[0].replace(/\/p2p\/.*/, ""));
      const flags = ["--sandbox", "fake", "--listen", "none", "--web", "off", "--data-dir", world.at("stray")];
      const joining = start(["join", invite, ...flags]);
      step.after(() => joining.process.kill("SIGKILL"));
      await eventually("it reports the silence", () => /answer.* yet; still trying/.test(joining.stdout()), 60_000);
      assert.doesNotMatch(joining.stdout(), /does not know/);
    },
  );

  await t.test("drafts: a slow host gets one save at a time, and none is held back later", async () => {
    await room.service("sage").ask("open-contest", {});
    await ada.getByRole("link", { name: "Sum" }).click();
    // Only the page's measure of time moves, because a page that reconnects sends its drafts anyway.
    const skip = async (skippedMs) =>
      await ada.evaluate((ms) => {
        const now = performance.now.bind(performance);
        performance.now = () => now() + ms;
      }, skippedMs);
    const typeSlowly = async (text) => {
      for (const letter of text) {
        await ada.keyboard.insertText(letter);
        await world.pass(1_000);
      }
    };
    await ada.route(/save-drafts/, async (route) => await skip(10_000).then(() => route.continue()), { times: 1 });
    await ada.locator(".editor-pane .cm-content").click();
    await Promise.all([ada.waitForResponse(/save-drafts/), ada.keyboard.insertText("a")]);
    await ada.waitForFunction(() => Object.values(localStorage).some((text) => text.includes('"state":"saved"')));

    await skip(600_000);
    await Promise.all([ada.waitForRequest(/save-drafts/, { timeout: 28_000 }), ada.keyboard.insertText("b")]);

    const records = async () => await ada.evaluate(() => Object.values(localStorage).join());
    const isSaved = async () => !(await records()).includes('"state":"waiting"');
    await eventually("the draft is saved", isSaved);
    const gate = Promise.withResolvers();
    let requests = 0;
    await ada.route(/save-drafts/, async (route) => {
      requests += 1;
      await gate.promise;
      await route.abort("timedout");
    });
    await Promise.all([ada.waitForRequest(/save-drafts/), ada.keyboard.insertText("c")]);
    await typeSlowly("12345");
    assert.equal(requests, 1);
    gate.resolve();
    // One save makes up to three attempts.
    await eventually("the page keeps trying without another keystroke", () => requests > 3, 60_000);
    assert.equal(await isSaved(), false);
    await ada.unrouteAll({ behavior: "wait" });
    await eventually("the draft is saved after all", isSaved, 60_000);

    const fetchGate = Promise.withResolvers();
    let fetches = 0;
    await ada.route(/own-drafts/, async (route) => {
      fetches += 1;
      await fetchGate.promise;
      await route.continue();
    });
    await ada.reload();
    await ada.locator(".editor-pane .cm-content").click();
    await eventually("the page asks for its drafts", () => fetches > 0);
    const fetchesAtFirst = fetches;
    await typeSlowly("67890");
    // The first one may have timed out by now.
    assert.ok(fetches <= fetchesAtFirst + 1, `${fetches} fetches after ${fetchesAtFirst}`);
    fetchGate.resolve();
    await eventually("what was typed meanwhile is saved", isSaved, 60_000);
  });

  await t.test("a question is asked twice during an outage: it is posted once", async () => {
    await ada.getByRole("link", { name: "Clarifications" }).click();
    const ask = async (text, reply) => {
      await ada.locator(".ask textarea").first().fill(text);
      await ada.keyboard.press("Control+Enter");
      await ada.getByText(reply).first().waitFor();
    };
    await ada.locator(".ask textarea").first().waitFor();
    await ada.route(/./, unavailable);
    await ask("Can a be 0?", "Your question is saved");
    await ask("Can a be 0?", "Your question is saved");
    await ada.unrouteAll();
    await ada.locator(".ask .tone-good").waitFor();
    await ask("And b?", "And b?");
    await ada.locator(".entries").getByText("And b?").waitFor();
    assert.deepEqual(await ada.locator(".entries .said").allInnerTexts(), ["And b?", "Can a be 0?"]);
    await ada.close();
  });

  const address = await room.ownPage("p1");
  const [first, second] = [await newPage(browser), await newPage(browser)];
  const openEditor = async (page, pattern, isMeant = () => true) => {
    let failures = 0;
    await page.route(
      pattern,
      async (route) => await (isMeant(route.request()) && failures++ === 0 ? unavailable(route) : route.continue()),
    );
    await page.goto(address);
    await page.getByRole("link", { name: "Sum" }).click();
  };

  await t.test("saving and loading a node's draft each fail once: it follows to another browser", async () => {
    await openEditor(first, /store-for-page/, hasDraft);
    await Promise.all([
      first.waitForEvent("response", (reply) => reply.ok() && hasDraft(reply.request())),
      write(first, "# an hour of work"),
    ]);
    await first.close();
    await openEditor(second, /page-storage/);
    await second.locator(".editor-pane .cm-content").getByText("an hour of work").waitFor();
  });

  await t.test("a node's page queues one program, another, and the first again: all arrive", async () => {
    await second.route(/./, unavailable);
    for (const mark of ["first", "second"]) await submit(second, `${RIGHT}# ${mark}`);
    await write(second, `${RIGHT}# first`);
    for (const name of ["Submit", "Submit anyway"]) await second.getByRole("button", { name, exact: true }).click();
    await second.locator(".mine > li > .verdict.tone-slow").nth(2).waitFor();
    await second.unrouteAll();
    await eventually(
      "all three are logged",
      async () => (await room.service("sage").ask("standings", {})).standings.submissions.length === 3,
      60_000,
    );
  });
});
