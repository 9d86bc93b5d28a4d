/** A finalization names what it may lack, and another one can follow it. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { describe, test } from "node:test";
import { run } from "../../support/command.ts";
import { repeats } from "../../support/forms.ts";
import { newPage } from "../../web/guests/actions.ts";
import { checkView } from "../../web/pictures.ts";
import { command, contestFolder, programOf, until, WAIT_MS } from "./machine.ts";
import { restoreFrom } from "./restoring.ts";
import { publicYaml } from "../../support/public-settings.ts";
import { openWorldWithPages } from "../../web/rendering/browser.ts";

/** A takeover takes two minutes. */
const LONG_MS = 4 * WAIT_MS;

async function begin(t, names, duration) {
  const { world, browser } = await openWorldWithPages(t);
  const { directory } = world;
  const machines = ["laptop", ...names].map((name) => world.machine(name));
  const yaml = `name: Final\nproblems: [sum]\nduration: ${duration}\nlanguages: [python3]\nlate_registration: true\n`;
  const folder = await contestFolder(path.join(directory, "c"), "Final", "", { "contest.yaml": publicYaml(yaml) });
  const { contest, invite } = await machines[0].start(["sage", "--contest", folder, "--lead", "0"]);
  const status = async (machine) => (await machine.call(contest, "status")).status;
  const archive = path.join(directory, "final.dikast-archive");
  return {
    browser,
    machines,
    directory,
    contest,
    archive,
    status,
    join: async (machine) => {
      await machine.start(["join", invite, "--name", path.basename(machine.root)]);
      await until("it is registered", async () => (await status(machine)).phase !== "joining");
    },
    async solve(machine, verdicts) {
      await until("it is sent", async () => await machine.call(contest, "submit", programOf("AC")));
      await until("it is judged", async () => (await status(machine)).judged === verdicts);
    },
    async solvers(machine) {
      const { board } = await machine.call(contest, "board", { full: true });
      return board.rows.flatMap(({ solved, displayName }) => (solved > 0 ? [displayName] : []));
    },
    /** The log may still be on its way to this machine. */
    finalize: async (machine, ...flags) =>
      await until("it is final", async () => await machine.ok("contest", "finalize", ...flags), LONG_MS),
    async audit(machine) {
      await machine.ok("export", "--archive", archive);
      const { code, stdout, stderr } = await run("audit", archive);
      assert.equal(code, 0, stdout + stderr);
      return stdout;
    },
  };
}

async function resultsPage(browser, machine, contest) {
  const page = await newPage(browser);
  page.setDefaultTimeout(LONG_MS);
  await page.goto(machine.pageOf(contest));
  await page.getByRole("link", { name: "Results", exact: true }).click();
  return page;
}

describe("revised results", () => {
  test(
    "a restored backup is finalized, a contestant returns, and the second finalization has the solve",
    repeats("test/src/host/review-actions.test.ts", "test/sim/rules/review.test.ts"),
    async (t) => {
      const { machines, contest, ...w } = await begin(t, ["spare", "Ada", "Late"], "5h");
      const [laptop, spare, ada, late] = machines;
      await w.join(ada);
      await laptop.open(contest);
      await w.solve(ada, 1);
      const backup = path.join(w.directory, "backup");
      await command(laptop, "backup", backup);
      await ada.kill();
      await w.join(late);
      await w.solve(late, 2);
      await Promise.all([late.kill(), laptop.kill()]);

      await restoreFrom(laptop, spare, backup, "--continue");
      const port = 4001;
      const { running } = await spare.start(["sage", "--listen", `/ip4/127.0.0.1/tcp/${port}`]);
      await spare.call(contest, "order", { wish: { type: "notice", problem: null, text: "Time is up." } });
      await spare.end(contest);
      const { stderr } = await w.finalize(spare, "--force");
      assert.match(stderr, /not heard since before the end: Ada\n.*can finalize again/s);
      assert.deepEqual(await w.solvers(spare), ["Ada"]);

      await late.start(["join"]);
      await command(late, "peers", "--connect", `127.0.0.1:${port}`);
      await until(
        "the organizer is told",
        async () => /"review-needed","reason":"late"/.test(running.stdout()),
        LONG_MS,
      );
      assert.match((await spare.ok("decide")).stdout, /do not include: 1 submission of Late/);
      assert.deepEqual(await w.solvers(spare), ["Ada"]);

      const page = await resultsPage(w.browser, spare, contest);
      await page.getByText("Late: points 0 → 1").waitFor();
      await checkView(page, "review-late");
      for (const name of ["Keep these times", "Include it"]) {
        await page.getByRole("button", { name }).click();
        await page.getByRole("dialog").getByRole("button", { name }).click();
      }
      for (const machine of [spare, late])
        await until("the solve counts", async () => (await w.solvers(machine)).length === 2, LONG_MS);
      assert.match((await late.ok("board")).stdout, /revised .*: 1 submission added\n[^]*these results are final/);
      assert.match(
        await w.audit(spare),
        /finalization 1 .*\nfinalization 2 .*1 submission added\n +added: \w+ Late \(problem A\)/,
      );
    },
  );

  test("the organizer is offline from the start until after the end: the results say whose times they have", async (t) => {
    const { machines, contest, ...w } = await begin(t, ["Ada", "Bob", "Cyd"], "45s");
    const [laptop, ...nodes] = machines;
    const [ada] = nodes;
    await Promise.all(nodes.map(w.join));
    await laptop.open(contest);
    for (const node of nodes)
      await until("the problem is open", async () => (await node.call(contest, "node")).problemsOpen === 1);
    await laptop.kill();
    await w.solve(ada, 1);
    assert.match((await laptop.ok("export")).stderr, /these results are not final/);
    await until("the contest is over", async () => (await w.status(ada)).phase === "ended");
    // A rejected outage's submissions count five seconds before they were found, which must be after the end here.
    const { endsAt } = await w.status(ada);
    await until("five more seconds have passed", async () => Date.now() > endsAt + 5000);

    await laptop.start(["sage"]);
    const outages = async () => (await laptop.call(contest, "time-records")).records.outages;
    const [{ machine, from }] = await until(
      "the outage is logged",
      async () => (await outages()).length > 0 && (await outages()),
    );
    const named = /machine was asleep or off for a while, so the other machines timed 1 submission/;
    assert.match((await laptop.ok("decide")).stdout, /vouched-times[^]*Reject these times\n +Ada: points 1 → 0/);
    const { stderr } = await w.finalize(laptop, "--force");
    assert.doesNotMatch(stderr, /not heard/);
    assert.deepEqual(await w.solvers(laptop), ["Ada"]);
    assert.match((await ada.ok("board")).stdout, named);
    assert.match(await w.audit(laptop), named);
    const html = path.join(w.directory, "standings.html");
    await laptop.ok("export", "--out", html);
    assert.match(await readFile(html, "utf8"), /These results are final.*other machines timed 1 submission/s);

    const page = await resultsPage(w.browser, laptop, contest);
    await page.getByText("Recorded times").click();
    await page.getByRole("button", { name: "Reject these times" }).waitFor();
    await checkView(page, "review-outage");
    await page.getByRole("link", { name: "Scoreboard" }).first().click();
    await page.getByText("so the other machines kept the time").waitFor();
    await checkView(page, "board-notes");

    await laptop.call(contest, "order", { wish: { type: "reject-outage", machine, from, out: true, reason: "" } });
    const late = /work has arrived that the final results do not include/;
    const mayChange = page.getByText("The final results may change");
    await mayChange.waitFor();
    const exported = await laptop.ok("export", "--out", html);
    for (const text of [exported.stderr, await readFile(html, "utf8")])
      for (const expected of [late, named]) assert.match(text, expected);
    assert.match((await laptop.ok("export", "--archive", w.archive)).stderr, late);
    assert.match((await run("site", w.archive, "--out", path.join(w.directory, "site"), "--dry-run")).stdout, late);
    assert.deepEqual(await w.solvers(laptop), ["Ada"]);
    await w.finalize(laptop);
    assert.deepEqual(await w.solvers(laptop), []);
    await page.getByText("The organizers have revised the final results").waitFor();
    await mayChange.waitFor({ state: "detached" });
    assert.match(await w.audit(laptop), /decided: Ada.*does not count.*1 submission removed, 1 decision added/s);
  });
});
