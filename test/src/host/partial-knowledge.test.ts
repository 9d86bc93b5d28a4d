/** Nothing irreversible on partial knowledge. Machines lose sight of each other by running in turns. */
import assert from "node:assert/strict";
import { cp, readFile } from "node:fs/promises";
import path from "node:path";
import { describe, test } from "node:test";
import { openWorld } from "../../support/world/index.ts";
import { repeats } from "../../support/forms.ts";
import { enter, newPage, submit } from "../../web/guests/actions.ts";
import { checkView } from "../../web/pictures.ts";
import { command, contestFolder, guestAt, newStorage, programOf, SOURCES, until, WAIT_MS } from "./machine.ts";
import { restoreFrom } from "./restoring.ts";
import { openWorldWithPages } from "../../web/rendering/browser.ts";

const SECRET = "evaluators: organizers\n";
const FINAL_TESTS = `${SECRET}feedback: samples\n`;
/** A takeover and a merge, or the minute before the final tests. */
const LONG_MS = 3 * WAIT_MS;
/** An outage counts from a machine's last heartbeat, and affects guests if that was before or just after the end. */
const WELL_PAST_END_MS = 12_000;

async function begin(world, settings) {
  const { directory } = world;
  const [laptop, spare, node] = ["laptop", "spare", "node"].map((name) => world.machine(name));
  const folder = await contestFolder(
    path.join(directory, "c"),
    "Final",
    `languages: [python3]\nlate_registration: true\n${settings}`,
  );
  const { address: guests } = newAddress();
  const { contest, invite } = await laptop.start(["sage", "--contest", folder, "--lead", "0", "--guests", guests]);
  await (await guestAt(`http://${guests}`, contest, newStorage())).register("Zoe", null);
  await laptop.open(contest);
  const read = async (machine, operation) => await machine.call(contest, operation);
  const waitFor = async (machine, operation, holds) =>
    await until(`${operation}: ${holds}`, async () => holds(await read(machine, operation)), LONG_MS);
  const order = async (machine, wish) => await machine.call(contest, "order", { wish });
  return {
    directory,
    contest,
    laptop,
    spare,
    node,
    read,
    waitFor,
    order,
    async addStandby() {
      const { address } = newAddress();
      const [standby] = await command(laptop, "standby", "invite");
      await spare.start(["join", standby.invite, "--name", "Spare", "--guests", address]);
      await waitFor(
        laptop,
        "standbys",
        ({ machines: [, other] }) => other?.state === "ready" && other.name === "Spare",
      );
      return address;
    },
    async joinAndSolve() {
      await node.start(["join", invite, "--name", "Ada"]);
      await until("it is sent", async () => await node.call(contest, "submit", programOf("AC")));
      await waitFor(node, "status", ({ status }) => status.judged === 1);
    },
    /** The announcement returns once this machine can log commands. */
    async end(machine) {
      await order(machine, { type: "notice", problem: null, text: "Time is up." });
      await machine.end(contest);
    },
    /** Otherwise a slow restart is lost time, for which the final tests wait ten minutes before they are even due. */
    async outliveEnd(machine) {
      await waitFor(machine, "life", ({ life }) => life.over && Date.now() > life.endsAt + WELL_PAST_END_MS);
    },
    solved: async (machine) => (await machine.call(contest, "board", { full: true })).board.rows[0]?.solved,
  };
}

let nextPort = 8080;

function newAddress() {
  const port = nextPort++;
  return { address: `127.0.0.1:${port}`, listen: ["--listen", `/ip4/127.0.0.1/tcp/${port}`] };
}

describe("partial knowledge", () => {
  test("page: the organizer starts waiting final tests, locks a standby out, rules on its commands and moves", async (t) => {
    const { world, browser } = await openWorldWithPages(t);
    const { laptop, spare, node, ...w } = await begin(world, FINAL_TESTS);
    await w.addStandby();
    await w.end(laptop);
    await w.outliveEnd(laptop);
    await laptop.kill();
    for (const text of ["Room 2 closes at six.", "Everyone has won."])
      await w.order(spare, { type: "notice", problem: null, text });
    await spare.kill();
    await laptop.start(["sage"]);

    const page = await newPage(browser);
    page.setDefaultTimeout(LONG_MS);
    const dialog = page.getByRole("dialog");
    const press = async (name, within = page) => await within.getByRole("button", { name, exact: true }).click();
    await page.goto(laptop.pageOf(w.contest));
    await page.getByRole("link", { name: "Dashboard" }).click();
    await page.getByText("The final tests are waiting").waitFor();
    await press("Start the final tests");
    await press("Start the final tests", dialog);
    await dialog.getByText(/“Spare” does not answer.*will end it early/).waitFor();
    await checkView(page, "guard-final-tests");
    await press("Continue anyway");
    await page.getByText("The final tests are waiting").waitFor({ state: "hidden" });

    await page.locator(".dashboard-more > summary").click();
    await page.getByRole("link", { name: "Recovery key" }).click();
    await press("Replace the recovery key");
    await press("Replace the recovery key", dialog);
    const key = await page.locator(".recovery-key").innerText();
    await checkView(page, "guard-new-key");
    await page.keyboard.press("Escape");
    await page.goBack();

    await spare.start(["sage"]);
    const held = (text) => page.locator(".open-items [data-kind]").filter({ hasText: text });
    await held("Everyone has won.").scrollIntoViewIfNeeded();
    await checkView(page, "guard-held");
    await press("Confirm", held("Room 2"));
    await press("Confirm", dialog);
    await held("Room 2").waitFor({ state: "detached" });
    await press("Discard", held("Everyone has won."));
    await press("Discard", dialog);
    await held("removed machine").waitFor({ state: "hidden" });
    const { notices } = await w.read(laptop, "clarifications");
    assert.deepEqual(
      notices.map(({ text }) => text),
      ["Time is up.", "Room 2 closes at six."],
    );
    await spare.kill();

    await page.goto((await node.start(["web", "--guests", newAddress().address], "page")).address);
    await page.getByText("Backup and recovery").click();
    await page.getByText("Recover a contest").click();
    await page.getByLabel("Recovery key").fill(key);
    await page.getByLabel("Address of a machine").fill((await w.read(laptop, "node")).addresses[0]);
    await press("Take over");
    await page.getByText("is still running").scrollIntoViewIfNeeded();
    await checkView(page, "guard-take-over");
    assert.equal((await w.read(laptop, "in-charge")).former, null);
    await press("Take over anyway");
    await w.waitFor(laptop, "in-charge", ({ former }) => former === "may-reclaim");
    await page.getByRole("link", { name: "Dashboard" }).waitFor();
  });

  test(
    "an unattended standby misses an extension: the contest runs on",
    repeats("test/sim/forks/guard.test.ts"),
    async (t) => {
      const { laptop, spare, ...w } = await begin(await openWorld(t), FINAL_TESTS);
      await w.addStandby();
      await w.end(laptop);
      await w.outliveEnd(spare);
      await spare.kill();
      await w.order(laptop, { type: "extend", byMs: 1_800_000 });
      await laptop.kill();
      await spare.start(["sage"]);
      await w.waitFor(spare, "doubts", ({ withholdsFinalTests }) => withholdsFinalTests);
      assert.match((await spare.ok("status")).stdout, /does not answer\n.*the final tests are waiting/s);
      await laptop.start(["sage"]);
      await w.waitFor(spare, "life", ({ life }) => !life.over);
    },
  );

  test(
    "a continued backup has met no node: it neither ends nor finalizes the contest",
    repeats("test/sim/forks/guard.test.ts"),
    async (t) => {
      const { laptop, spare, node, ...w } = await begin(await openWorld(t), FINAL_TESTS);
      const backup = path.join(w.directory, "backup");
      await w.end(laptop);
      await command(laptop, "backup", backup);
      await w.order(laptop, { type: "extend", byMs: 3_600_000 });
      await w.joinAndSolve();
      await laptop.kill();
      await restoreFrom(laptop, spare, backup, "--continue");
      const { address, listen } = newAddress();
      await spare.start(["sage", ...listen]);
      await w.waitFor(spare, "doubts", ({ withholdsFinalTests }) => withholdsFinalTests);
      await assert.rejects(command(spare, "decide", "--accept", "final-tests-due"), /took the contest over.*--force/);
      await assert.rejects(command(spare, "contest", "finalize"));
      await command(node, "peers", "--connect", address);
      await w.waitFor(spare, "doubts", ({ doubts }) => doubts.length === 0);
      assert.equal((await w.read(spare, "life")).life.over, false);
      await until("the solve counts", async () => await w.solved(spare));
    },
  );

  test("browsers only: the standby's room is unheard: finalizing names it, and a second one counts it", {
    skip: repeats("test/sim/forks/guard.test.ts", "test/src/host/review-actions.test.ts").skip,
  }, async (t) => {
    const { world, browser } = await openWorldWithPages(t);
    const { laptop, spare, ...w } = await begin(world, SECRET);
    const address = await w.addStandby();
    await w.order(laptop, { type: "freeze" });
    const page = await newPage(browser);
    page.setDefaultTimeout(LONG_MS);
    await page.goto(`http://${address}`);
    await enter(page, "Bea");
    await page.locator('.problem-list a[href*="/problems/"]').first().click();
    await laptop.kill();
    await submit(page, SOURCES.AC);
    await until("the standby has the solve", async () => await w.solved(spare), LONG_MS);
    await page.goto("about:blank");
    await spare.kill();

    await laptop.start(["sage"]);
    await w.end(laptop);
    await page.goto(laptop.pageOf(w.contest));
    await page.getByRole("link", { name: "Results", exact: true }).click();
    const dialog = page.getByRole("dialog");
    await page.getByRole("button", { name: "Finalize anyway" }).click();
    await dialog.getByText("“Spare” does not answer").waitFor();
    await page.keyboard.press("Escape");
    await page
      .getByRole("button", { name: /^Unfreeze/ })
      .last()
      .click();
    await dialog.getByRole("button", { name: /^Unfreeze/ }).click();
    await dialog.getByText("will see the hidden results").waitFor();
    await checkView(page, "unheard-standby");
    await dialog.getByRole("button", { name: "Continue anyway" }).click();
    await w.waitFor(laptop, "life", ({ life }) => life.frozenFrom === null);

    await assert.rejects(command(laptop, "contest", "finalize"), /"Spare" does not answer/);
    const { items } = await laptop.call(w.contest, "open-items", { joinsOutages: true });
    const leavesOpen = items.map(({ id }) => id);
    const { warning } = await laptop.call(w.contest, "order", { wish: { type: "finalize" }, leavesOpen });
    assert.match(warning, /"Spare" does not answer.*can finalize again/s);
    assert.equal((await w.read(laptop, "status")).status.secrecy.keys === "published", false);

    await spare.start(["sage"]);
    await w.waitFor(laptop, "results-review", ({ review }) => review.late.submissions.total === 1);
    await until("it is final again", async () => await command(laptop, "contest", "finalize"), LONG_MS);
    assert.equal(await w.solved(laptop), 1);
  });

  test(
    "a locked-out standby finalizes its copy: its commands are held, and only the new key recovers",
    repeats("test/sim/forks/removal.test.ts", "test/src/host/takeover/from-escrow.test.ts"),
    async (t) => {
      const { laptop, spare, node, ...w } = await begin(await openWorld(t), SECRET);
      await w.addStandby();
      const [{ key: old }] = await command(laptop, "recovery-key");
      await spare.kill();
      const [{ key, removed }] = await command(laptop, "recovery-key", "--replace");
      assert.deepEqual(removed, ["Spare"]);
      await w.order(laptop, { type: "notice", problem: null, text: "A laptop is missing." });
      await laptop.kill();
      await spare.start(["sage"]);
      await w.end(spare);
      await command(spare, "contest", "finalize", "--force", "--withhold-keys");

      await laptop.start(["sage"]);
      await w.waitFor(laptop, "open-items", ({ items }) => items.filter(({ kind }) => kind === "held").length === 3);
      await w.waitFor(spare, "life", ({ life }) => life.finalized === null && !life.over);
      assert.match((await spare.ok("status")).stdout, /in charge .* no longer this machine/);
      const [, announcement] = /^(\w+) +held\n.*notice Time is up/m.exec((await laptop.ok("decide")).stdout);
      await command(laptop, "decide", "--accept", announcement);
      await command(laptop, "decide", "--decline", "held");
      assert.partialDeepStrictEqual((await w.read(laptop, "life")).life, { notices: 2, over: false, finalized: null });

      const [, from] = /^address +(\S+)/m.exec((await laptop.ok("status", "--verbose")).stdout);
      await assert.rejects(command(node, "recover", old, "--from", from), { code: "DIKAST_RECOVERY_KEY" });
      assert.equal((await command(node, "recover", key, "--from", from, "--dry-run"))[0].isSageAlive, true);
      assert.equal(node.known(w.contest), undefined);
      await node.start(["recover", key, "--from", from, "--guests", "off"]);
      await w.waitFor(laptop, "in-charge", ({ former }) => former === "may-reclaim");
      await w.waitFor(node, "life", ({ life }) => life.mayOrder);
    },
  );

  test("two copies of a sage both say so; when both are lost, a survivor exports unofficial results", async (t) => {
    const { laptop, spare, node, ...w } = await begin(await openWorld(t), "");
    await w.order(laptop, { type: "freeze" });
    await w.joinAndSolve();
    const file = path.join(w.directory, "standings.json");
    const exporting = async () => await node.command(["export", "--unofficial", "--out", file]);
    assert.match((await exporting()).stderr, /only after the contest has ended/);
    await w.end(laptop);
    assert.match((await exporting()).stderr, /organizer's machine is online/);
    await laptop.kill("SIGTERM");
    await cp(laptop.root, spare.root, { recursive: true });
    await laptop.start(["sage"]);
    await spare.start(["sage", "--guests", "off", ...newAddress().listen]);
    for (const copy of [laptop, spare])
      await w.waitFor(copy, "connections", ({ network }) =>
        /another copy of this data directory/.test(network.trouble),
      );
    await Promise.all([laptop.kill(), spare.kill()]);
    await w.waitFor(node, "in-charge", ({ machines }) => !machines[0].connected);
    assert.equal(await w.solved(node), 0);
    assert.match((await exporting()).stderr, /these standings are unofficial/);
    assert.match(await readFile(file, "utf8"), /"num_solved": ?1/);
  });
});
