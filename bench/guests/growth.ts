/**
 * A scoreboard update and a guest's reload at 100,000 submissions against 10,000.
 *
 *     node bench/guests/growth.ts [TEAMS]
 *
 * The reload is the guests' client against real nodes over HTTP, without a browser. One submission is
 * judged, and the others are copies that are written into the ledgers.
 */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { boardOf, newStandings, record, type ScoringRules } from "../../protocol/contest/index.ts";
import { HostConnection } from "../../src/guest-client/host.ts";
import { openGuest } from "../../src/guest-client/index.ts";
import { knownKey } from "../../src/guest-client/key.ts";
import { checkProof } from "../../src/guest-client/proof-checker.ts";
import type { Hash, Instant, NodeId } from "../../protocol/model/index.ts";
import { eventually } from "../../test/support/eventually.ts";
import { crowdOf, fill } from "../../test/web/guests/crowd.ts";
import { RIGHT, Room } from "../../test/web/guests/room.ts";
import { median } from "../support/statistics.ts";
import { askMachine } from "../../src/api/handlers/machine.ts";

const SIZES = [10_000, 100_000];
const teams = crowdOf(Number(process.argv[2] ?? 2_000));

function report(name: string, unit: string, [small = 0, large = 0]: readonly number[]): void {
  console.log(
    `| ${name} | ${small.toFixed(2)} ${unit} | ${large.toFixed(2)} ${unit} | ${(large / small).toFixed(2)}× |`,
  );
}

/** The sizes take turns, so that a slow moment of the machine affects both. */
async function mediansOf(runs: readonly (() => unknown)[], rounds: number): Promise<readonly number[]> {
  const times = runs.map((): number[] => []);
  for (let round = 0; round < rounds; round += 1)
    for (const [index, run] of runs.entries()) {
      const before = performance.now();
      await run();
      times[index]?.push(performance.now() - before);
    }
  return times.map(median);
}

type Kind = "ICPC" | "optimization" | "optimization, a new best value";

function updateAt(size: number, kind: Kind): () => unknown {
  const scale = kind === "ICPC" ? {} : { optimization: "max" as const };
  const problems = ["A", "B", "C", "D", "E"].map((id) => ({
    id,
    label: id,
    name: id,
    pointsMicros: 1e8,
    fullScoreMicros: null,
    ...scale,
  }));
  const rules: ScoringRules = {
    type: kind === "ICPC" ? "icpc" : "ioi",
    penaltyMinutes: 20,
    freezeMs: null,
    compileErrorPenalty: false,
    scoreMode: "max",
    startsAt: 0 as Instant,
    durationMs: 18e6,
    problems,
  };
  const standings = newStandings(rules, teams);
  let index = 0;
  const add = (): void => {
    index += 1;
    const value = kind === "optimization" ? (index * 7_919) % 10_007 : index;
    record(standings, {
      id: `${index}` as Hash,
      submitter: teams[index % teams.length]?.id as NodeId,
      problem: problems[Math.floor(index / teams.length) % problems.length]?.id ?? "",
      at: (index * 100) as Instant,
      index,
      verdict: kind === "ICPC" && index % 3 > 0 ? "WA" : "AC",
      ...(kind !== "ICPC" && { testValues: Array<number>(50).fill(1e6 + value) }),
    });
  };
  for (let count = 0; count < size; count += 1) add();
  return () => {
    add();
    return boardOf(standings, null);
  };
}

/** The returned function does what a page does when it loads, and returns the kilobytes of the replies. */
async function reloadAt(room: Room, size: number): Promise<() => Promise<number>> {
  const address = `http://127.0.0.1:${new URL(await room.serveGuests("p1")).port}`;
  const kept = new Map<string, string>();
  const storage = {
    getItem: (name: string) => kept.get(name) ?? null,
    setItem: kept.set.bind(kept),
    removeItem: kept.delete.bind(kept),
  };
  const guest = await openGuest({ address, storage, checks: false });
  await guest.register("Ada", null);
  await room.service("sage").ask("open-contest", { inMs: 0 });
  await room.network.elected();
  const program = { problem: "sum", language: "python3", filename: "a.py", source: btoa(RIGHT) } as const;
  const { submission } = await guest.ask("submit", program, () => {});
  const ledgers = ["sage", "p1"].map((name) => room.network.node(name).state.live?.ledger ?? assert.fail());
  await eventually("the verdict", () => ledgers.every(({ judged }) => judged === 1));
  for (const ledger of ledgers) fill(ledger, teams, size);
  const { state } = room.network.node("p1");
  while (![...(state.guests.checkpoints?.signed.values() ?? [])].some((each) => each.size === size)) {
    await askMachine({ node: room.network.node("p1") }, { type: "request-checkpoint" });
    await sleep(50);
  }
  const key = knownKey(guest.exportKey());
  return async () => {
    const host = await HostConnection.enter(address, () => key, null);
    const proven = await host.ask("verdict-proof", { submission });
    assert.ok(checkProof(host.contest, guest.id, submission, proven.proof ?? ""));
    const replies = await Promise.all([
      ...["status", "life", "problems", "clarifications", "node", "rules", "board-filters"].map(
        async (name) => await host.read(name, {}),
      ),
      host.read("submissions", { of: guest.id, countMax: 200 }),
      host.read("standings", { packed: true, of: guest.id }),
      host.read("board-part", { from: 0, count: 40 }),
    ]);
    return JSON.stringify([host.invitation, proven, replies]).length / 1_000;
  };
}

console.log(`| ${teams.length} teams | 10,000 submissions | 100,000 | ratio |\n|---|---|---|---|`);
for (const kind of ["ICPC", "optimization", "optimization, a new best value"] as const) {
  const updates = SIZES.map((size) => updateAt(size, kind));
  report(`scoreboard update: ${kind}`, "ms", await mediansOf(updates, 41));
}
const rooms: Room[] = [];
try {
  const reloads = [];
  for (const size of SIZES) {
    const room = await Room.open();
    rooms.push(room);
    reloads.push(await reloadAt(room, size));
  }
  report("a guest's reload", "ms", await mediansOf(reloads, 21));
  report("its replies", "kB", await Promise.all(reloads.map(async (reload) => await reload())));
} finally {
  for (const room of rooms) await room.close();
}
