/** Excluded nodes judge again only as far as three machines need them (protocol.md §3). */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { submissionOf } from "../../../sessions/index.ts";
import { ContestWorld, idealKeys, plainScenario } from "../../../sim/index.ts";

const SECOND = 1_000_000;
const COLLUDERS = [1, 2, 3];
const STAYING = 4;
const LEAVING = [6, 7, 8, 9, 10, 11, 12];
const LATE = 12;

const work = (atMs: number, node: number) => ({ atMs, node, problem: 0, verdict: "WA" as const, costMs: 50 });

describe("simulator: excluded nodes that stand in", () => {
  for (const seed of [1, 2, 3]) {
    it(`seed ${seed}: three colluders are excluded, all but two others go home: one stands in, and is outvoted`, () => {
      const scenario = plainScenario({
        seed,
        participants: 12,
        clusterSize: 3,
        councilSize: 3,
        sessionMs: 20_000,
        disputers: "wronged",
        evaluatorRoles: Object.fromEntries(COLLUDERS.map((node) => [node, "colluding" as const])),
        workload: [
          ...Array.from({ length: 40 }, (_, index) => work(5000 + index * 2000, STAYING + (index % 9))),
          ...Array.from({ length: LATE }, (_, index) => work(520_000 + index * 7000, 1 + (index % 3))),
        ],
      });
      const contest = new ContestWorld(scenario, idealKeys(seed));
      const { world } = contest;
      contest.begin();
      for (const [index, node] of LEAVING.entries()) {
        world.runUntil((190 + index * 40) * SECOND);
        world.crash(node);
      }
      world.runUntil(630 * SECOND);

      const host = world.hosts[STAYING];
      const state = host && contest.stateOf(host);
      assert.ok(state?.live);
      const { ledger, sessions } = state.live;
      assert.deepEqual(new Set([...ledger.excluded].map((id) => contest.nodeOf.get(id))), new Set(COLLUDERS));
      assert.deepEqual(
        contest.taken.slice(40).map(({ submission }) => submissionOf(state, submission)?.verdict),
        Array.from({ length: LATE }, () => "WA"),
      );
      const drawn = sessions[0]?.drawn.map.clusters.flat() ?? [];
      assert.deepEqual([drawn.length, drawn.filter((id) => ledger.excluded.has(id)).length], [3, 1]);
    });
  }
});
