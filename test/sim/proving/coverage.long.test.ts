/** A command or an entry that campaigns never reach is not tested by them, however many seeds pass. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { steadyScenario, runScenario } from "../../../sim/index.ts";
import { logEntry } from "../../../protocol/model/messages/log.ts";
import { action } from "../../../protocol/model/messages/orders.ts";

const SEEDS_MIN = 30;
/** The search stops as soon as everything was seen, so this is only reached when the test fails. */
const SEEDS_MAX = 400;
/** `upgrades.long.test.ts` has upgrades. No campaign moves the start, which `lobby.test.ts` does. */
const UNDRAWN = new Set(["switch-sandbox", "missing-sources", "schedule"]);
const WANTED = [
  ...action.types.filter((type) => !UNDRAWN.has(type)).map((type) => `command: ${type}`),
  ...logEntry.types.map((type) => `${type} committed`),
];
/** Only a wrong evaluator or a liar leads to these, so once nothing else is missing, other worlds are skipped. */
const NEEDS = {
  "trial committed": ({ evaluatorRoles, reruns }) =>
    reruns !== undefined && Object.values(evaluatorRoles).includes("reforming"),
  "evidence committed": ({ liars }) => Object.values(liars).some((role) => role === "forking" || role === "forging"),
};

describe("simulator: what a campaign reaches", () => {
  const missing = new Set(WANTED);
  const first = [];

  it("every admin command takes effect, and every type of entry is committed", () => {
    for (let [seed, runs] = [1, 0]; runs < SEEDS_MAX && (missing.size > 0 || seed <= SEEDS_MIN); seed += 1) {
      const scenario = steadyScenario(seed, "adverse");
      const mayHelp = [...missing].some((name) => NEEDS[name]?.(scenario) ?? scenario.agenda !== undefined);
      if (seed > SEEDS_MIN && !mayHelp) continue;
      const result = runScenario(scenario);
      runs += 1;
      if (seed <= SEEDS_MIN) first.push(result);
      for (const name of Object.keys(result.sometimes)) missing.delete(name);
    }
    assert.deepEqual([...missing], []);
  });

  it("at least a fifth of the seeds fork", () => {
    const forked = first.filter(({ forkedAt }) => forkedAt !== undefined).length;
    assert.ok(5 * forked >= SEEDS_MIN, `${forked} of ${SEEDS_MIN} seeds forked`);
  });

  it("each failure of one machine is drawn at every secrecy level and in every phase", () => {
    const drawn = new Set();
    for (let seed = 1; seed <= 2000; seed += 1) {
      const { mishap, evaluators, agenda } = steadyScenario(seed, "one-machine");
      const phase = mishap.atMs < 3000 ? "registration" : mishap.atMs < agenda.closesMs ? "contest" : "finalization";
      if (["all", "solvers", "organizers"].includes(evaluators)) drawn.add(`${mishap.type}/${evaluators}/${phase}`);
    }
    assert.equal(drawn.size, 7 * 3 * 3);
  });

  it("organized contests have every combination that the rules distinguish", () => {
    const all = Array.from({ length: 200 }, (_, seed) => steadyScenario(seed, "organized"));
    const features = {
      "several sages": ({ sages }) => sages > 1,
      "a team with several devices": ({ guests }) => guests.some(({ enrolled, devices }) => enrolled && devices > 1),
      "a guest without a login": ({ guests }) => guests.some(({ enrolled }) => !enrolled),
      "a lying leader": ({ lyingLeader }) => lyingLeader !== undefined,
      "a standby": ({ appointed }) => appointed !== undefined,
      "sages that need a majority": ({ manifest }) => manifest.sageMajority,
      "a scheduled freeze": ({ freezeMs }) => freezeMs !== undefined,
      windows: ({ manifest }) => manifest.windowMs !== undefined,
      "final tests": ({ finalTests }) => finalTests,
      "a late joiner": ({ lateJoiners }) => Object.keys(lateJoiners).length > 0,
      ...Object.fromEntries(
        ["all", "jurors", "jurors-first", "organizers", "solvers"].map((level) => [
          level,
          ({ evaluators }) => evaluators === level,
        ]),
      ),
    };
    const withOutage = all.filter(({ faults, timing }) => faults.some(({ forMs }) => forMs > 2 * timing.recoveryMs));
    assert.deepEqual(
      Object.keys(features).filter((name) => !withOutage.some(features[name])),
      [],
    );
  });
});
