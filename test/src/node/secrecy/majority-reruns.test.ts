/** After finalizing, the contestants' machines rerun what the organizer's machine has judged alone. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { printOverview } from "../../../../bin/support/status-text.ts";
import { FakeSandbox } from "../../../../sandbox/index.ts";
import { collectOverview } from "../../../../src/api/client/overview.ts";
import { run } from "../../../support/in-process.ts";
import { openWorld } from "../../../support/world/index.ts";
import { RIGHT, startContest, WRONG } from "./contest.ts";

/** All machines share it, but only the sage judges while it lies. */
class LyingSandbox extends FakeSandbox {
  lies = false;
  async judge(task, options) {
    const sources = this.lies ? [{ name: "a.py", bytes: Buffer.from(RIGHT) }] : task.sources;
    return await super.judge({ ...task, sources }, options);
  }
}

test("reruns: a default round of six with a planted verdict: every node, the open items and the audit name it", async (t) => {
  const world = await openWorld(t);
  const sandbox = new LyingSandbox();
  const contest = await startContest(t, "evaluators: solvers\n", 6, {}, sandbox);
  await contest.open();
  const nodes = contest.network.names.filter((name) => name !== "sage");
  sandbox.lies = true;
  const { submission, verdict } = await contest.judged(nodes[0], "b", WRONG);
  sandbox.lies = false;
  assert.equal(verdict, "AC");
  for (const name of nodes) await contest.judged(name, "a", RIGHT);
  await contest.end();
  await contest.order({ type: "finalize" });

  const countsAt = async (name) => (await contest.api(name).ask("result-notes", {})).majority;
  for (const name of contest.network.names) {
    await world.until("a majority has run every verdict", async () => (await countsAt(name)).rest === undefined);
    const { verdicts, confirmed, differences } = await countsAt(name);
    const named = differences.map((each) => [each.submission, each.judged.verdict, each.found.verdict]);
    assert.deepEqual([verdicts, confirmed, named], [7, 6, [[submission, "AC", "WA"]]]);
  }

  const said = new RegExp(
    `6 of 7 verdicts confirmed by a majority of contestants; 1 differs\\n +${submission.slice(0, 8)} .*judged AC, but the majority found WA`,
  );
  const overview = await collectOverview(async (name) => await contest.api(nodes[1]).ask(name, {}), false);
  let printed = "";
  const write = t.mock.method(process.stdout, "write", (text) => Boolean((printed += text)));
  printOverview(overview, false);
  write.mock.restore();
  assert.match(printed, said);

  const { items } = await contest.api("sage").ask("open-items", {});
  assert.deepEqual(
    items.map((item) => [item.kind, item.submission, item.blocksFinalizing]),
    [["reruns", submission, undefined]],
  );
  const { code, stdout } = await run("audit", (await contest.audit()).file);
  assert.match(stdout, said);
  assert.deepEqual([code, contest.ledger("sage").excluded.size], [0, 0]);
});
