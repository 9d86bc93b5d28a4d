/**
 * Simulated contests whose machines are upgraded from 0.11.0 one by one. The two versions cannot talk, so each runs in
 * a world of its own: a machine crashes in the release's world, and starts with the same disk in today's.
 */
import path from "node:path";
import { pathToFileURL } from "node:url";

export const UPGRADES = path.resolve(import.meta.dirname, "../fixtures/released/2379cfc.upgrades.json.br");

/** The time that installing takes. */
const DOWN_SECONDS = 2;
const TIMING = { heartbeatMs: 1000, suspectMs: 3000, deadMs: 7500, recoveryMs: 20_000 };
const NODES = [1, 2, 3, 4, 5];

const everyone = (from, verdict, more = {}) => NODES.map((node) => ({ at: from + node / 10, node, verdict, ...more }));
const announce = (at) => ({ at, node: 0, wish: { type: "notice", text: `Sent at ${at} s.`, problem: null } });

/** Runs that last beyond the first upgrade, and work on both sides while they are apart. */
const ROLLING = [
  ...everyone(10, "AC"),
  ...everyone(15, "WA", { problem: 1 }),
  ...everyone(28, "WA", { problem: 1, costMs: 5000 }),
  announce(40),
  ...everyone(45, "WA", { problem: 1 }),
  announce(70),
  ...everyone(75, "AC", { problem: 1 }),
  ...everyone(98, "WA"),
  ...everyone(130, "AC"),
];

/** Node 0 is the sage. `upgradedAt` has a second for each node, and a cut isolates `side` in the release's world. */
export const PLANS = ["all", "solvers"].flatMap((evaluators) =>
  [
    { name: "the organizer first", upgradedAt: [30, 100, 100, 100, 100, 100], steps: ROLLING },
    { name: "the contestants first", upgradedAt: [100, 30, 30, 30, 30, 30], steps: ROLLING },
    { name: "one by one", upgradedAt: [50, 30, 60, 80, 100, 110], steps: ROLLING },
    {
      name: "all at once, in the middle of a block",
      upgradedAt: Array(6).fill(28.5025),
      steps: [...ROLLING.filter(({ at }) => at < 50), ...everyone(27.9, "AC", { problem: 1, at: 28.5 })],
    },
    {
      name: "all at once, with a fork and full outboxes",
      upgradedAt: Array(6).fill(100),
      cuts: [
        { at: 29, side: [0] },
        { at: 40, side: [1] },
      ],
      steps: ROLLING,
    },
    {
      name: "before the start",
      upgradedAt: Array(6).fill(5),
      scenario: { lateJoiners: { 5: 6000 } },
      steps: [announce(3), ...everyone(20, "AC")],
    },
  ].map((plan) => ({ ...plan, name: `${plan.name} (evaluators: ${evaluators})`, evaluators })),
);

/** Schedules one version's part of the plan. Without `disks`, that is the release's part. */
export async function worldOf(checkout, { upgradedAt, steps, cuts = [], evaluators, scenario: more }, disks) {
  const load = async (file) => await import(pathToFileURL(path.resolve(checkout, file)).href);
  const { ContestWorld, idealKeys, plainScenario } = await load("sim/index.ts");
  const { FaultInjector } = await load("sim/faults/injector.ts");
  const scenario = plainScenario({
    participants: NODES.length,
    problems: 2,
    councilSize: 3,
    evaluators,
    disputers: "none",
    timing: TIMING,
    manifest: { protocol: 7 },
    ...more,
  });
  const contest = new ContestWorld(scenario, idealKeys(scenario.seed), true);
  const { world } = contest;
  const at = (second, run) => world.at(Math.round(second * 1e6), run);

  for (const host of world.hosts) {
    const stopsAt = upgradedAt[host.index];
    const joinsAt = (scenario.lateJoiners?.[host.index] ?? 0) / 1000;
    if (disks === undefined) {
      if (joinsAt < stopsAt) at(joinsAt, () => world.start(host.index));
      at(stopsAt, () => world.crash(host.index));
    } else {
      host.disk.write(disks[host.index].map(([key, value]) => ({ key, value })));
      host.disk.sync(1);
      at(stopsAt + DOWN_SECONDS, () => world.start(host.index));
    }
  }
  if (disks === undefined)
    new FaultInjector(world, () => undefined).schedule(
      cuts.map(({ at: second, side }) => ({ type: "partition", atMs: second * 1000, side, oneWay: false, forMs: 1e6 })),
    );

  /** What the machines have told their users is saved. */
  const saved = [];
  for (const [serial, step] of steps.entries()) {
    const { node, wish, verdict, costMs = 50, problem = 0 } = step;
    if (step.at < upgradedAt[node] !== (disks === undefined)) continue;
    const source = new TextEncoder().encode(`// ${verdict} ${costMs} ${serial}`);
    const submit = {
      type: "submit",
      problem: `p${problem}`,
      language: "cpp",
      filename: "a.cpp",
      companions: [],
      source,
    };
    at(step.at, () =>
      world.command(node, wish === undefined ? submit : { type: "order", wish }, (reply) => {
        if (reply.type === "submitted") saved.push({ ...step, id: reply.submission });
      }),
    );
  }
  /** The time at which each of those first counted on its own node. */
  const shown = {};
  world.observers.push({
    stepped(host) {
      for (const { id, submitter, at: countsAt } of contest.stateOf(host)?.live?.ledger.submissions.values() ?? [])
        if (submitter === host.id) shown[id] ??= countsAt;
    },
  });
  return { contest, world, saved, shown };
}
