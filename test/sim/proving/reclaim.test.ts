/**
 * A sage transfers its only seat to a participant, which dies or is cut off. The sage reclaims the seat (protocol.md
 * §2).
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Notice, statusOf } from "../../../sessions/index.ts";
import { hashOf } from "../../../protocol/model/index.ts";
import { ContestWorld, idealKeys, plainScenario } from "../../../sim/index.ts";
import { oneSpeaker } from "../../../sim/checkers/one-speaker.ts";

const SAGE = 0;
const HOLDER = 1;
/** The node that registers only with the new holder. */
const SECRET = 7;
const LATE = 8;
const SECOND = 1_000_000;

class ReclaimScenario {
  readonly contest: ContestWorld;
  readonly told: { readonly node: number; readonly type: string }[] = [];
  readonly #checker: ReturnType<typeof oneSpeaker>;

  /** Everybody but the last two, whose registrations open the contest. */
  constructor(seed: number) {
    const scenario = plainScenario({ seed, participants: LATE, clusterSize: 3, councilSize: 3 });
    this.contest = new ContestWorld(scenario, idealKeys(seed));
    this.#checker = oneSpeaker({ contest: this.contest } as Parameters<typeof oneSpeaker>[0]);
    this.world.observers.push({
      noticed: (host, notice) => void this.told.push({ node: host.index, type: (notice as Notice).type }),
    });
    for (let node = SAGE; node < SECRET; node += 1) this.world.start(node);
    this.wait(2);
  }

  /** All nodes have now registered, and the contest opens automatically. */
  completes(): void {
    for (const node of [SECRET, LATE]) this.world.start(node);
  }

  cutOff(node: number): void {
    const { network, hosts } = this.world;
    network.cut({ side: Uint8Array.from(hosts, ({ index }) => (index === node ? 1 : 0)), oneWay: false });
  }

  heal(): void {
    this.world.network.healAll();
  }

  get world(): ContestWorld["world"] {
    return this.contest.world;
  }

  wait(seconds: number): void {
    for (let left = seconds; left > 0; left -= 1) {
      this.world.runUntil(this.world.now + SECOND);
      this.#checker.checkpoint?.();
    }
  }

  ask(node: number, body: { readonly type: string }, seconds = 2): string {
    let said = "no answer";
    this.world.command(node, body, (reply) => {
      const { type, code } = reply as { readonly type: string; readonly code?: string };
      said = code ?? type;
    });
    this.wait(seconds);
    return said;
  }

  handOver(): void {
    const to = this.world.hosts[HOLDER]?.id;
    assert.equal(this.ask(SAGE, { type: "transfer", to, addresses: [] } as never), "transferred");
    assert.deepEqual(this.holders(), [HOLDER]);
  }

  reclaim(seconds = 2): string {
    return this.ask(SAGE, { type: "reclaim", addresses: [] } as never, seconds);
  }

  order(node: number, type: "pause" | "resume"): string {
    const wish = type === "pause" ? { type, reason: "" } : { type };
    return this.ask(node, { type: "order", wish } as never, 3);
  }

  #states() {
    return this.world.hosts.flatMap((host) => {
      const state = host.status === "up" ? this.contest.stateOf(host) : undefined;
      return state === undefined ? [] : [state];
    });
  }

  /** Whom the nodes that are up take for the sage. */
  holders(): readonly (number | undefined)[] {
    return [...new Set(this.#states().flatMap(({ joining }) => joining.seats?.holders() ?? []))].map((id) =>
      this.contest.nodeOf.get(id),
    );
  }

  /** How many nodes have each member list. */
  rosters(): readonly number[] {
    const counts = new Map<string, number>();
    for (const { rosterCertificate: memberListCertificate } of this.#states()) {
      const hash = memberListCertificate === null ? "none" : hashOf(memberListCertificate.roster);
      counts.set(hash, (counts.get(hash) ?? 0) + 1);
    }
    return [...counts.values()];
  }

  heads(): number {
    return new Set(this.#states().map((state) => statusOf(state).head)).size;
  }

  heard(type: string): number {
    return this.told.filter((notice) => notice.type === type).length;
  }
}

describe("simulator: a sage reclaims its seat from a node that is gone", () => {
  for (const seed of [1, 2, 3])
    it(`the holder is down before the start (seed ${seed}): its registrations count, the contest starts, and it returns as a participant`, () => {
      const story = new ReclaimScenario(seed);
      story.handOver();
      // Registered by the heir alone.
      story.cutOff(SAGE);
      story.world.start(SECRET);
      story.wait(2);
      story.world.crash(HOLDER);
      story.heal();
      story.wait(2);
      assert.equal(story.ask(SAGE, { type: "open-contest", inMs: 1000 } as never), "no-authority");
      assert.equal(story.reclaim(), "transferred");
      story.world.start(LATE);
      story.wait(14);
      assert.deepEqual([story.holders(), story.rosters()], [[SAGE], [LATE]]);
      assert.equal(story.contest.stateOf(story.world.hosts[SAGE] as never)?.live?.roster.members.length, LATE);

      story.world.start(HOLDER);
      story.wait(15);
      assert.deepEqual([story.holders(), story.rosters(), story.heads()], [[SAGE], [LATE + 1], 1]);
      assert.deepEqual([story.order(HOLDER, "pause"), story.order(SAGE, "pause")], ["not-an-organizer", "ordered"]);
      assert.equal(story.ask(HOLDER, { type: "open-contest", inMs: 0 } as never), "no-authority");
    });

  it("the holder started the contest and crashed: after the reclaim the sage continues the same contest", () => {
    const story = new ReclaimScenario(4);
    story.handOver();
    story.world.crash(SAGE);
    story.completes();
    story.wait(3);
    assert.equal(story.rosters().length, 1);
    story.world.crash(HOLDER);
    story.world.start(SAGE);
    assert.equal(story.reclaim(), "transferred");
    story.wait(15);
    assert.deepEqual([story.holders(), story.rosters(), story.heads()], [[SAGE], [LATE], 1]);
    assert.equal(story.heard("roster-superseded"), 0);
    assert.deepEqual([story.order(SAGE, "pause"), story.order(SAGE, "resume")], ["ordered", "ordered"]);
  });

  it("the holder is partitioned during the contest: after the reclaim only the sage's commands count", () => {
    const story = new ReclaimScenario(5);
    story.completes();
    story.wait(12);
    story.handOver();
    assert.equal(story.order(HOLDER, "pause"), "ordered");
    story.cutOff(HOLDER);
    assert.equal(story.reclaim(), "transferred");
    assert.equal(story.order(SAGE, "resume"), "ordered");
    // It still believes that it is the sage. No other node hears it, and the command waits.
    const wish = { type: "notice", problem: null, text: "Go home." };
    assert.equal(story.ask(HOLDER, { type: "order", wish } as never), "sent");
    story.heal();
    story.wait(20);
    assert.deepEqual([story.holders(), story.rosters(), story.heads()], [[SAGE], [LATE + 1], 1]);
    for (const host of story.world.hosts) {
      const state = story.contest.stateOf(host);
      assert.equal(state?.live?.ledger.administration.seats.heldBy(story.world.hosts[HOLDER]?.id as never).length, 0);
    }
    assert.equal(story.heard("notice-posted"), 0);
  });

  it("a partitioned holder starts the contest alone: no other node accepts its member list", () => {
    const story = new ReclaimScenario(7);
    story.handOver();
    story.cutOff(HOLDER);
    assert.equal(story.reclaim(12), "transferred");
    assert.equal(story.ask(HOLDER, { type: "open-contest", inMs: 1000 } as never), "opening");
    assert.deepEqual(story.rosters(), [SECRET - 1, 1]);
    story.heal();
    story.wait(12);
    assert.deepEqual([story.holders(), story.rosters()], [[SAGE], [SECRET - 1, 1]]);
    story.completes();
    story.wait(12);
    assert.deepEqual(story.rosters(), [LATE, 1]);
    const superseded = story.told.filter(({ type }) => type === "roster-superseded");
    assert.deepEqual([...new Set(superseded.map(({ node }) => node))], [HOLDER]);
  });

  it("a partitioned holder that learns of the reclaim does not start the contest", () => {
    const story = new ReclaimScenario(6);
    story.handOver();
    story.cutOff(HOLDER);
    assert.equal(story.reclaim(), "transferred");
    story.heal();
    story.wait(12);
    assert.equal(story.ask(HOLDER, { type: "open-contest", inMs: 0 } as never), "no-authority");
    story.completes();
    story.wait(5);
    assert.deepEqual([story.holders(), story.rosters()], [[SAGE], [LATE + 1]]);
  });
});
