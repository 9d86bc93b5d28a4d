/** What the organizer is told about the results, and the action for each. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { describe, test } from "node:test";
import { INSTANT_MAX } from "../../../protocol/model/messages/manifest.ts";
import { openGuest } from "../../../src/guest-client/index.ts";
import { audit } from "../../../src/library/audit.ts";
import { run } from "../../support/in-process.ts";
import { enter, newPage, write } from "../../web/guests/actions.ts";
import { checkView } from "../../web/pictures.ts";
import { command, contestFolder, newStorage, programOf, SOURCES, until, WAIT_MS } from "./machine.ts";
import { openWorldWithPages } from "../../web/rendering/browser.ts";

async function begin(t, names, settings) {
  const { world, browser } = await openWorldWithPages(t);
  const machines = ["laptop", ...names].map((name) => world.machine(name));
  const [laptop] = machines;
  const rules = `languages: [python3]\nlate_registration: true\n${settings}`;
  const folder = await contestFolder(world.at("c"), "Final", rules);
  const [guests, api] = ["127.0.0.1:8080", "127.0.0.1:8081"];
  const sage = ["sage", "--guests", guests, "--api", api, "--listen", "/ip4/127.0.0.1/tcp/4001"];
  const { contest, invite } = await laptop.start([...sage, "--contest", folder, "--lead", "0"]);
  const [{ token }] = await command(laptop, "token", "new", "script", "--scope", "read", "jury");
  const status = async (machine) => (await machine.call(contest, "status")).status;
  return {
    world,
    machines,
    browser,
    contest,
    sage,
    guests: `http://${guests}`,
    file: (name) => world.at(name),
    status,
    review: async () => (await laptop.call(contest, "results-review")).review,
    judged: async (count) => await until(`${count} are judged`, async () => (await status(laptop)).judged === count),
    async correctClock(wrong, byMs) {
      const { node: machine } = await status(wrong);
      const wish = { type: "correct-clock", machine, from: 0, until: INSTANT_MAX, byMs, reason: "" };
      await laptop.call(contest, "order", { wish });
    },
    async open(nodes) {
      for (const node of nodes) await node.start(["join", invite, "--name", path.basename(node.root)]);
      for (const node of nodes) await until("it is registered", async () => (await status(node)).phase !== "joining");
      await laptop.open(contest);
      for (const node of nodes)
        await until("the problem is open", async () => (await node.call(contest, "node")).problemsOpen === 1);
    },
    async page() {
      const page = await newPage(browser);
      page.setDefaultTimeout(WAIT_MS);
      await page.goto(laptop.pageOf(contest));
      return page;
    },
    async rest(route, body) {
      const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
      const post = body && { method: "POST", body: JSON.stringify(body) };
      const response = await fetch(`http://${api}/rest${route}`, { headers, ...post });
      assert.ok(response.ok, `${route}: ${response.status}`);
      return await response.json();
    },
  };
}

async function press(page, name) {
  await page.getByRole("button", { name }).click();
  await page.getByRole("dialog").getByRole("button", { name }).click();
}

/** `machine` signs something that reaches no one, because the others are frozen and then lose their sockets. */
async function signAlone(world, machine, others, sign) {
  for (const other of others) for (const each of other.processes) each.process.kill("SIGSTOP");
  // A signal arrives between two timers.
  await world.pass(1);
  void sign().catch(() => undefined);
  await world.pass(2000);
  await Promise.all([machine, ...others].map(async (each) => await each.kill()));
}

describe("the organizer's review", () => {
  test("a node and a guest are cut off alone: both are named, and one action includes the work that returns", async (t) => {
    const { machines, contest, ...w } = await begin(t, ["Lone"], "evaluators: organizers\n");
    const [laptop, lone] = machines;
    await w.open([lone]);
    const ada = await openGuest({ address: w.guests, contest, storage: newStorage() });
    await ada.register("Ada", null);
    const follow = () =>
      t.after(
        ada.listen(
          () => {},
          () => {},
        ),
      );
    const submit = async () => await lone.call(contest, "submit", programOf("AC"));
    await signAlone(w.world, lone, [laptop], submit);
    await laptop.start(w.sage);

    const { submission } = await until("it is sent", async () => await ada.ask("submit", programOf("AC"), () => {}));
    follow();
    await w.judged(1);
    // The verdict may have come before the stream was open, so a page asks for the list too.
    await ada.ask("submissions", { of: ada.id }, () => {});
    const [closed, offline] = await Promise.all([newPage(w.browser), newPage(w.browser)]);
    for (const [page, name] of [
      [closed, "Closed"],
      [offline, "Offline"],
    ]) {
      page.setDefaultTimeout(WAIT_MS);
      await page.goto(w.guests);
      await enter(page, name);
      await page.getByRole("link", { name: "Scoreboard" }).first().waitFor();
      await page.waitForRequest(/\/guest\/hosts/);
    }
    await offline.getByRole("link", { name: /Sum/ }).first().click();
    await write(offline, SOURCES.AC);
    await offline.context().setOffline(true);
    await offline.getByRole("button", { name: "Submit", exact: true }).click();
    await closed.goto("about:blank");
    await command(laptop, "contest", "freeze");
    await command(laptop, "contest", "end");
    const [{ warning }] = await command(laptop, "contest", "finalize", "--force");
    assert.match(warning, /not heard since before the end: .*Offline/);
    await until("the page that stayed has reported", async () => {
      assert.equal((await w.rest("/jury/results")).unheard.join(), "Lone,Offline");
      return true;
    });
    assert.ok((await w.rest("/jury/results")).open_items.some(({ kind }) => kind === "unheard"));
    await assert.rejects(command(laptop, "contest", "finalize"), /already final, and nothing has arrived/);

    await laptop.ok("export", "--out", w.file("frozen.html"));
    assert.match(await readFile(w.file("frozen.html"), "utf8"), /are not final; the final results of .* still hidden/);
    await command(laptop, "contest", "unfreeze", "--force");
    await until("the guest has verified her verdict", async () => ada.checked.value.get(submission)?.fault === null);

    // No one opens the contest by hand, so it must come back because of the missing node.
    await laptop.kill("SIGINT");
    await laptop.start(["web"], "page");
    await until("the contest is online", async () => laptop.known(contest).isRunning);
    await lone.start(["join"]);
    await w.judged(2);
    assert.match((await laptop.ok("decide")).stdout, /An outage of .* affected .*Lone[^]*Lone: points 0 → 1/);
    const { stdout: parts } = await laptop.ok("decide", "--parts");
    assert.match(parts, /submission of Lone .* missed the end[^]*Lone: points 0 → 1/);
    await assert.rejects(command(laptop, "contest", "finalize"), /1 submission has arrived .* add --accept-times/);
    const [before] = await command(laptop, "grades");
    assert.deepEqual([before.final, /1 submission of Lone/.test(before.warnings.join())], [true, true]);

    const page = await w.page();
    await page.getByText(/An outage of .* affected .*Lone/).waitFor();
    await page.getByRole("link", { name: "Results", exact: true }).click();
    await page.getByRole("heading", { name: "could still change these results" }).waitFor();
    await checkView(page, "review-claims");
    await press(page, "Count the work from when it was sent");
    await until("it is final again", async () => (await w.review()).finalizations.length === 2);

    const archive = w.file("final.dikast-archive");
    await command(laptop, "export", "--archive", archive, "--feed", w.file("feed.ndjson"));
    const grades = await laptop.ok("grades", archive);
    assert.match(grades.stdout, /^Lone +1 +1 +100 +1$/m);
    assert.match(grades.stderr, /these results are final, as of/);
    const feed = (await readFile(w.file("feed.ndjson"), "utf8")).trim().split("\n").map(JSON.parse);
    assert.equal(feed.filter(({ data }) => data.judgement_type_id === "AC").length, 2);
    const report = await audit(archive);
    assert.deepEqual([report.final, report.asOf], [true, Date.parse(feed.at(-1).data.finalized)]);
    assert.match(report.remarks.join("\n"), /revised .*: 1 submission added, 1 decision added/);

    await offline.context().setOffline(false);
    await w.judged(3);
    // This can move the work to before the last finalization.
    await w.correctClock(laptop, -1000);
    assert.match((await laptop.ok("decide")).stdout, /Offline: points 0 → 1/);
    await command(laptop, "contest", "finalize", "--accept-times");
    const { rows } = (await laptop.call(contest, "board")).board;
    assert.equal(rows.find(({ displayName }) => displayName === "Offline").solved, 1);
  });

  test("two machines extend the contest, and a clock is wrong: the page, the commands and REST settle that", async (t) => {
    const { machines, contest, ...w } = await begin(t, ["spare", "Ada", "Bob", "Cyd"], "");
    const [laptop, spare, ...nodes] = machines;
    const [{ invite }] = await command(laptop, "standby", "invite");
    await spare.start(["join", invite, "--name", "Spare"]);
    await until("the standby is ready", async () =>
      (await laptop.call(contest, "standbys")).machines.some(
        ({ name, state }) => name === "Spare" && state === "ready",
      ),
    );
    await w.open(nodes);
    await nodes[0].call(contest, "submit", programOf("AC"));
    await w.judged(1);
    const life = async () => (await laptop.call(contest, "life")).life;
    const planned = (await life()).endsAt;
    const extraTime = { type: "extra-time", node: (await w.status(nodes[0])).node, reason: "" };
    const wishes = [
      { type: "extend", byMs: 600_000 },
      { ...extraTime, extraMs: 60_000 },
    ];
    const decide = async () =>
      await Promise.all(wishes.map(async (wish) => await laptop.call(contest, "order", { wish })));
    await signAlone(w.world, laptop, [spare, ...nodes], decide);
    await Promise.all([spare.start(["sage"]), ...nodes.map(async (each) => await each.start(["join"]))]);
    await command(spare, "contest", "extend", "5m");
    await spare.call(contest, "order", { wish: { ...extraTime, extraMs: 120_000 } });
    // The standby's clock is corrected below, which needs a time that it has stamped.
    await nodes[1].call(contest, "submit", programOf("AC"));
    await until("the standby has judged it", async () => (await w.status(spare)).judged === 2);
    await laptop.start(w.sage);
    await until("both are known", async () => (await w.rest("/jury/results")).conflicts.length === 2);

    const page = await w.page();
    const extension = page.getByRole("listitem").filter({ hasText: "extend +10 min" });
    await extension.getByRole("button", { name: "Keep as it is" }).waitFor();
    await checkView(page, "review-conflict");
    await extension.getByRole("button", { name: "Use the overruled one" }).click();
    await page.getByRole("dialog").getByRole("button", { name: "Use the overruled one" }).click();
    await until("it is in force", async () => (await life()).endsAt === planned + 600_000);
    await command(laptop, "decide", "--decline", "conflicts");
    assert.deepEqual((await w.review()).conflicts, []);

    // Real clocks that disagree soon follow each other, so the page is only told of it. Its command is real.
    const machine = (await w.status(laptop)).node;
    const submissions = { total: 0, items: [] };
    const disagreement = { id: "0", machine, from: 0, until: Date.now(), byMs: -30_000, submissions };
    await page.evaluate((added) => {
      const { fetch } = globalThis;
      globalThis.fetch = async (...request) => {
        const response = await fetch(...request);
        const text = (await response.text()).replace('"disagreements":[]', `"disagreements":[${added}]`);
        return new Response(text, response);
      };
    }, JSON.stringify(disagreement));
    await page.getByRole("link", { name: "Results", exact: true }).click();
    await page.getByText("Recorded times").click();
    await press(page, "Correct its clock");
    await page.getByText(/are moved back by 0:00:30/).waitFor();
    await page.getByRole("button", { name: "Undo" }).click();
    await until("it is undone", async () => (await w.review()).corrections.length === 0);

    await w.correctClock(spare, -10_000);
    const [{ id, seconds }] = (await w.rest("/jury/results")).clock_corrections;
    assert.equal(seconds, -10);
    await w.rest(`/jury/clocks/${id}/corrections`, { undo: true });
    assert.deepEqual((await w.review()).corrections, []);

    await page.getByRole("link", { name: "Open the closing page" }).click();
    await page.locator(".thanks").getByText("Not final. Last update:").waitFor();
    await command(laptop, "team", "disqualify", "Cyd");
    await command(laptop, "export", "--archive", w.file("running.dikast-archive"));
    const { stdout } = await run("audit", w.file("running.dikast-archive"));
    assert.match(stdout, /Cyd: disqualified/);
    assert.doesNotMatch(stdout, /have lied/);
  });
});
