/** Presses every control of the demo's page, and checks each outcome with the sage. Only the sandbox is fake. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "../support/eventually.ts";
import { NO_BROWSER, startBrowser } from "./browser.ts";
import { checkView } from "./pictures.ts";
import { LONG_MS, startDemo } from "./demo-network.ts";

test("demo: every control acts on the real nodes", { skip: NO_BROWSER }, async (t) => {
  const { demo, printed, ask } = await startDemo(t, 3600);
  const status = async (name) => (await ask("status", {}, name)).status;
  const { peers } = await ask("peers");
  const nameOf = (id) => peers.find(({ peer }) => peer === id)?.displayName;
  const idOf = (name) => peers.find(({ displayName }) => displayName === name).peer;

  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const page = await browser.newPage({ reducedMotion: "reduce" });
  page.setDefaultTimeout(LONG_MS);
  const errors = [];
  page.on("pageerror", (error) => errors.push(error));
  assert.equal((await status()).judged + (await status()).pending, 0, "no one submits while no page is open");
  await assert.rejects(ask("demo-control", { control: "kill-leader" }), "a node has no controls");
  await page.goto(printed("page").address);
  await page.locator(".happening").getByText("signed by").first().waitFor();
  assert.equal(await page.locator(".picture .machine").count(), 9);

  const press = async (name, control, pattern) => {
    await page.getByRole("button", { name, disabled: false }).press("Enter");
    const outcome = page.locator(`[data-control=${control}]:not(.outcome-awaited)`);
    const text = await outcome.innerText();
    t.diagnostic(text);
    assert.match(text, pattern);
    const [submission] = await outcome
      .getByRole("link", { name: "Replay" })
      .evaluateAll((links) => links.map(({ href }) => href.slice(-64)));
    const logged = submission && (await ask("submission", { submission })).submission;
    return { names: pattern.exec(text).slice(1), logged };
  };

  const example = await press("Submit an example", "submit", /^(\w+) and (\w+) ran .* signed Accepted/);
  assert.deepEqual(
    [nameOf(example.logged.submitter), example.logged.verdict, example.logged.voters.map(nameOf)],
    ["Solon", "AC", example.names],
  );

  const before = (await status()).central;
  const kill = await press("Kill the leader", "kill-leader", /^(\w+) was killed\. (\w+) was elected .*s later/);
  assert.ok((await status()).central.term > before.term);
  await page.locator(".happening").getByText(`${kill.names[1]} was elected central leader`).first().waitFor();
  await page.locator(".machine.killed").waitFor({ state: "detached" });

  const split = await press("Split the network", "split", /^With (\w+).* cut off, the others kept judging/);
  const [stranded] = split.names;
  assert.equal(split.logged.verdict, "AC");
  await assert.rejects(ask("submission", { submission: split.logged.submission }, stranded), "it is really cut off");
  await eventually("its own submission waits", async () => (await status(stranded)).undelivered > 0, LONG_MS);
  await checkView(page, "demo");
  await press("Heal the network", "heal", /all 10 machines have the same log/);
  assert.equal((await ask("submission", { submission: split.logged.submission }, stranded)).submission.verdict, "AC");
  await page.locator(".machine.absent").first().waitFor({ state: "detached" });

  const lie = await press("Make a judge lie", "lying-judge", /^(\w+) lied and was outvoted: .* signed Wrong answer/);
  assert.equal(lie.logged.verdict, "WA");
  assert.ok(!lie.logged.voters.includes(idOf(lie.names[0])));
  await page.locator(".happening").getByText(`${lie.names[0]} signed Accepted and was outvoted`).waitFor();

  const plot = await press(
    "Make a whole cluster lie",
    "lying-cluster",
    /^(\w+).* and (\w+) accepted .* to Wrong answer/,
  );
  assert.deepEqual([plot.logged.verdict, plot.logged.voters], ["WA", [(await status()).node]]);
  const excluded = (await ask("peers")).peers.filter(({ standing }) => standing === "excluded");
  for (const name of plot.names)
    assert.ok(
      excluded.some(({ displayName }) => displayName === name),
      name,
    );
  await eventually("new participants replace the liars", async () => (await status()).registered >= 11, LONG_MS);

  await page.locator("[data-control=lying-cluster]").getByRole("link", { name: "Replay" }).click();
  await page.locator(".replay-steps .reached").getByText("from Accepted to Wrong answer").waitFor();
  assert.match(await page.locator(".signatures code").innerText(), /^[\da-f]{128,}$/);
  await checkView(page, "replay");
  await page.goBack();
  const { judged } = await status();
  await eventually("the contest still works", async () => (await status()).judged > judged, LONG_MS);

  await page.locator(".top-teams").getByText("caught lying", { exact: true }).first().waitFor();
  const fraud = await press("Make the organizer cheat", "cheat", /left out the winner, (.+)\. \d+ machines/);
  await page.locator(".origin.lying").waitFor();
  await checkView(page, "organizer-caught");
  await page.locator("[data-control=cheat]").getByRole("link", { name: "Scoreboard" }).click();
  await page.locator(".result-check").getByText(`The results leave out ${fraud.names[0]}, who solved`).waitFor();
  await page.locator(".board-row.left-out").getByText(fraud.names[0]).waitFor();
  await checkView(page, "left-out");
  await page.getByRole("button", { name: "See the list" }).click();
  await page.getByText(`${fraud.names[0]}: left off the scoreboard`).waitFor();
  await checkView(page, "differences");
  await page.goBack();

  const { contest } = await status();
  await page.getByRole("button", { name: "Start again" }).click();
  const second = async () => (await ask("status", {}, "2/sage").catch(() => undefined))?.status;
  await eventually("a new contest runs", async () => (await second())?.phase === "running", LONG_MS);
  assert.notEqual((await second()).contest, contest);
  await page.getByText("Each button acts on the real nodes").waitFor();
  await page.getByRole("button", { name: "Make a whole cluster lie", disabled: false }).waitFor();

  await page.getByRole("link", { name: "Solve a problem" }).click();
  await page.getByText("Add two numbers.").waitFor();
  await page.goBack();
  await page.getByRole("button", { name: "Create a contest" }).click();
  await page.waitForURL("**/home/make");
  await page.getByRole("heading", { name: "Contest 1" }).waitFor();
  assert.deepEqual(errors, []);
  demo.process.kill();
  assert.equal((await demo.ended).code, 0);
  await assert.rejects(fetch(page.url()), "the home page's process ends with the demo");
});
