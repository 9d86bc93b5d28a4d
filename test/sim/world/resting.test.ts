/**
 * In a contest of many clusters most are idle. They send heartbeats less often, without losing or delaying anything
 * (protocol.md §8).
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Notice } from "../../../sessions/index.ts";
import { ContestWorld, idealKeys, plainScenario, withShortCuts } from "../../../sim/index.ts";

const SECOND = 1_000_000;
const PARTICIPANTS = 24;

/** Eight clusters, of which one stands first; a task each ten seconds. */
class Large {
  readonly contest: ContestWorld;
  readonly notices: { readonly host: number; readonly notice: Notice }[] = [];
  heartbeats = 0;

  constructor(submissions: number) {
    const scenario = plainScenario({
      seed: 11,
      participants: PARTICIPANTS,
      clusterSize: 3,
      sessionMs: 3_600_000,
      durationMs: 3_600_000,
      timing: { standingClusters: 1 },
      workload: Array.from({ length: submissions }, (_, index) => ({
        atMs: 20_000 + index * 10_000,
        node: 1 + (index % PARTICIPANTS),
        problem: 0,
        verdict: "AC" as const,
        costMs: 2000,
      })),
    });
    this.contest = new ContestWorld(scenario, idealKeys(11));
    this.contest.world.observers.push({
      noticed: (host, notice) => void this.notices.push({ host: host.index, notice: notice as Notice }),
      stepped: (_host, event) => {
        if (event.type === "message-received" && event.message.kind === "heartbeat") this.heartbeats += 1;
      },
    });
    this.contest.begin();
    this.contest.world.runUntil(15 * SECOND);
    this.notices.length = 0;
  }

  told<Type extends Notice["type"]>(type: Type): readonly Extract<Notice, { readonly type: Type }>[] {
    return this.notices
      .map(({ notice }) => notice)
      .filter((notice): notice is Extract<Notice, { readonly type: Type }> => notice.type === type);
  }
}

describe("simulator: clusters without work", () => {
  it("send fewer heartbeats, and suspect no leader when a task arrives", () => {
    withShortCuts({}, () => {
      const large = new Large(12);
      const { world } = large.contest;
      const before = large.heartbeats;
      world.runUntil(20 * SECOND);
      const perSecond = (large.heartbeats - before) / 5;
      // At the normal rate, two members of each cluster would receive seven heartbeats a second.
      assert.ok(perSecond <= (PARTICIPANTS / 3) * 2 * 4, `${perSecond} heartbeats a second`);
      world.runUntil(150 * SECOND);
      assert.equal(new Set(large.told("verdict-settled").map(({ submission }) => submission)).size, 12);
      const doubts = [...large.told("suspected"), ...large.told("died"), ...large.told("re-election")];
      assert.deepEqual(doubts, []);
    });
  });

  it("suspect a leader as soon as a busy cluster would, when it falls silent with its first task", () => {
    withShortCuts({}, () => {
      const large = new Large(1);
      const { world } = large.contest;
      assert.ok(world.runWhile(() => large.told("assigned").length === 0, 30 * SECOND, 1000));
      const [{ cluster } = { cluster: -1 }] = large.told("assigned");
      const leader = world.hosts.find((host) => {
        const role = large.contest.stateOf(host)?.live?.clusterElection?.role;
        return role?.type === "settled" && role.certificate.leader === host.id && role.certificate.cluster === cluster;
      });
      assert.ok(leader !== undefined);
      world.runUntil(world.now + 0.1 * SECOND);
      world.pause(leader.index);
      const from = world.now;
      assert.ok(world.runWhile(() => large.told("leader-elected").length === 0, from + 10 * SECOND, 1000));
      assert.ok(world.now - from < 2.5 * SECOND, `${(world.now - from) / SECOND} s`);
    });
  });

  it("elect another leader when theirs crashes while idle, and judge what it was given", () => {
    withShortCuts({}, () => {
      const large = new Large(12);
      const { world, taken } = large.contest;
      const leaders = world.hosts.filter((host) => {
        const live = large.contest.stateOf(host)?.live;
        const role = live?.clusterElection?.role;
        return role?.type === "settled" && role.certificate.leader === host.id && live?.leading === null;
      });
      assert.ok(leaders.length >= 6);
      for (const { index } of leaders.slice(0, 3)) world.crash(index);
      world.runUntil(170 * SECOND);
      const settled = new Set(large.told("verdict-settled").map(({ submission }) => submission));
      assert.ok(taken.length >= 9);
      assert.equal(taken.filter(({ submission }) => !settled.has(submission)).length, 0);
    });
  });
});
