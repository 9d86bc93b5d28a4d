/** The Network page's overview, in a world. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { networkOverview } from "../../../src/api/handlers/network.ts";
import { RIGHT, startContest, WRONG } from "../node/secrecy/contest.ts";
import { openWorld } from "../../support/world/index.ts";

for (const level of ["all", "organizers"])
  test(`network overview: evaluators: ${level}: it hides frozen results, and survives a restart`, async (t) => {
    await openWorld(t);
    const contest = await startContest(t, `evaluators: ${level}\n`, 3);
    const { network, order, until, judged, ledger } = contest;
    const overview = async (name) => await networkOverview(network.node(name), network.node(name).stateNow());
    const verdicts = async (name) => (await overview(name)).events.flatMap(({ verdict }) => verdict ?? []).join();
    await contest.open();
    await judged("p1", "a", WRONG);
    await order({ type: "freeze" });
    await until("the freeze is known", () => network.names.every((name) => network.node(name).status().frozen));
    await judged("p1", "a", RIGHT);
    await until("all have both verdicts", () => network.names.every((name) => ledger(name).judged === 2));
    await network.stop("p2");
    await network.startParticipant("p2");
    for (const name of ["p2", "sage"]) {
      const receipts = async () => (await overview(name))?.events.filter(({ type }) => type === "received").length;
      await until("both receipts are listed", async () => (await receipts()) === 2);
      assert.equal(await verdicts(name), "WA", name);
      const { clusters, board } = await overview(name);
      assert.ok(clusters.every(({ loadMs }) => loadMs === null) && board.rows.every(({ solved }) => solved === 0));
    }
    await contest.end();
    await order({ type: "unfreeze" });
    await until("the result is shown", async () => (await verdicts("p2")) === "WA,AC");
  });
