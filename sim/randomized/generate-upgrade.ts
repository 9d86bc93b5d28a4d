/** Generates organized contests in which the machines are upgraded one after another, in any order. */
import { SEAT_STEPS } from "../contest/organizer.ts";
import { nodeCount, nodesFrom, type Scenario } from "../contest/scenario.ts";
import { Randomness } from "../engine/random.ts";
import { RELEASED_PROFILE } from "../faults/upgrade.ts";
import { drawContest, STARTED_MS } from "./generate-organized.ts";

export function drawUpgradeScenario(seed: number): Scenario {
  const random = new Randomness(seed).stream(-1, "upgrades");
  const contest = drawContest(seed, { isCalm: random.chance(0.5) });
  const share = random.pick([0.4, 1, 1]);
  const upgrades = nodesFrom(0, nodeCount(contest))
    .filter(() => random.chance(share))
    .map((node) => ({
      node,
      atMs: random.between(2 * STARTED_MS, contest.safetyMs - STARTED_MS),
      downMs: random.pick([200, 3000]),
    }));
  // A sage refuses a newcomer whose release it does not know.
  return { ...contest, judgeProfile: RELEASED_PROFILE, lateJoiners: {}, upgrades };
}

/**
 * A contest of protocol 4 is upgraded as upgrading.md says, with the organizer's machines last. Its results name no
 * sandbox, so a member with the old release would dispute an upgraded sage's verdicts, and that release cannot change.
 */
export function drawOlderUpgradeScenario(seed: number): Scenario {
  const contest = drawUpgradeScenario(seed);
  const { upgrades = [], agenda, sages } = contest;
  const members = upgrades.filter(({ node }) => node >= sages);
  const doneMs = Math.max(0, ...members.map(({ atMs }) => atMs));
  const areAllUpgraded = members.length === nodeCount(contest) - sages;
  const last = areAllUpgraded ? nodesFrom(0, sages).map((node) => ({ node, atMs: doneMs + 500, downMs: 200 })) : [];
  // These steps would make a member one of the organizer's machines.
  const steps = agenda?.steps.filter(({ type }) => type !== "judge" && !SEAT_STEPS.has(type)) ?? [];
  return { ...contest, upgrades: [...members, ...last], ...(agenda && { agenda: { ...agenda, steps } }) };
}
