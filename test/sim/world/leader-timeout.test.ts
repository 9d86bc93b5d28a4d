/**
 * The leader timeout (protocol.md §4): a dead leader is detected quickly, and a briefly stalled one is never replaced.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { Notice } from "../../../sessions/index.ts";
import type { Host } from "../../../sim/world/host.ts";
import { ContestWorld, idealKeys, plainScenario, withShortCuts } from "../../../sim/index.ts";
import { UNLIMITED_LINE } from "../../../sessions/line.ts";

const SECOND = 1_000_000;

/** Ten nodes on a LAN, in one long session. */
class Led {
  readonly contest = new ContestWorld(
    plainScenario({ seed: 7, degree: 9, sessionMs: 3_600_000, durationMs: 3_600_000 }),
    idealKeys(7),
  );
  readonly world = this.contest.world;
  /** Central leaders in the order of their terms, by node. */
  readonly leaders: number[] = [];

  /** `slowness` is the factor on message latency until all nodes have joined. */
  constructor(slowness = 1) {
    this.world.observers.push({
      noticed: (host, given) => {
        if ((given as Notice).type === "leading") this.leaders.push(host.index);
      },
    });
    this.world.network.latencyFactor = slowness;
    this.contest.begin();
    this.world.runUntil(12 * SECOND);
    this.world.network.latencyFactor = 1;
    this.world.runUntil(20 * SECOND);
    assert.equal(this.leaders.length, 1);
  }

  get leader(): number {
    return this.leaders.at(-1) as number;
  }

  /** Milliseconds until another node leads. */
  replacedAfter(lose: (node: number) => void): number {
    const [count, from] = [this.leaders.length, this.world.now];
    lose(this.leader);
    assert.ok(this.world.runWhile(() => this.leaders.length === count, from + 5 * SECOND, 1000));
    return (this.world.now - from) / 1000;
  }
}

describe("simulator: detecting a failed leader", () => {
  it("its process ends: replaced within 150 ms; its machine falls silent: within 550 ms", () => {
    withShortCuts({}, () => {
      const led = new Led();
      const gone = led.replacedAfter((node) => led.world.crash(node));
      assert.ok(gone < 150, `${gone} ms`);
      led.world.runUntil(led.world.now + 10 * SECOND);
      const silent = led.replacedAfter((node) => led.world.pause(node));
      assert.ok(silent < 550, `${silent} ms`);
    });
  });

  it("its heartbeats stop while its bytes keep arriving: replaced later, but within a bound", () => {
    withShortCuts({}, () => {
      const led = new Led();
      const { world } = led;
      const line = { ...UNLIMITED_LINE, arriving: [world.hosts[led.leader].id] };
      const trickle = () => {
        for (const host of world.hosts)
          host.handle(() => ({ type: "line-measured", at: host.clock.read(world.now), line }));
        world.after(0.1 * SECOND, trickle);
      };
      trickle();
      const gone = led.replacedAfter((node) => world.pause(node));
      assert.ok(gone > 2500 && gone < 4000, `${gone} ms`);
    });
  });

  it("its process ends, and all nodes were busy when the contest began: replaced just as quickly", () => {
    withShortCuts({}, () => {
      const led = new Led(200);
      const gone = led.replacedAfter((node) => led.world.crash(node));
      assert.ok(gone < 150, `${gone} ms`);
    });
  });

  it("all its connections end, and are there again after a dial: it stays the leader", () => {
    withShortCuts({}, () => {
      const led = new Led();
      const { world, leader } = led;
      const peer = (world.hosts[leader] as Host).id;
      const others = world.hosts.filter(({ index }) => index !== leader);
      const tell = (type: "peer-connected" | "peer-disconnected"): void => {
        for (const host of others) host.handle(() => ({ type, at: host.clock.read(world.now), peer }));
      };
      for (let time = 0; time < 20; time += 1) {
        tell("peer-disconnected");
        world.runUntil(world.now + 0.03 * SECOND);
        tell("peer-connected");
        world.runUntil(world.now + 1.013 * SECOND);
      }
      assert.equal(led.leaders.length, 1);
    });
  });

  it("it gets no processor for 300 ms again and again: it stays the leader", () => {
    withShortCuts({}, () => {
      const led = new Led();
      const { world } = led;
      for (let time = 0; time < 20; time += 1) {
        world.pause(led.leader);
        world.runUntil(world.now + 0.3 * SECOND);
        world.resume(led.leader);
        // The next one begins just before a heartbeat.
        world.runUntil(world.now + 3.14 * SECOND);
      }
      assert.equal(led.leaders.length, 1);
    });
  });

  it("all processes stall for a second, as on one machine, and it comes back last: it stays the leader", () => {
    withShortCuts({}, () => {
      const led = new Led();
      const { world } = led;
      const others = world.hosts.map((host) => host.index).filter((node) => node !== led.leader);
      for (let time = 0; time < 10; time += 1) {
        for (const node of [...others, led.leader]) world.pause(node);
        world.runUntil(world.now + SECOND);
        for (const node of others) world.resume(node);
        world.runUntil(world.now + 0.03 * SECOND);
        world.resume(led.leader);
        world.runUntil(world.now + 3 * SECOND);
      }
      assert.equal(led.leaders.length, 1);
    });
  });
});
