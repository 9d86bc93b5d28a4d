import assert from "node:assert/strict";
import { test } from "node:test";
import type { Notice } from "../../../sessions/index.ts";
import { FaultInjector } from "../../../sim/faults/injector.ts";
import { ContestWorld, drawScenario, idealKeys, type Scenario, withShortCuts } from "../../../sim/index.ts";

interface Told {
  readonly trace: string;
  readonly verdicts: { sages: number; submitters: number; others: number };
}

function play(scenario: Scenario): Told {
  return withShortCuts({}, () => {
    const contest = new ContestWorld(scenario, idealKeys(scenario.seed));
    const verdicts = { sages: 0, submitters: 0, others: 0 };
    contest.world.observers.push({
      noticed(host, given) {
        const notice = given as Notice;
        if (notice.type !== "verdict-settled") return;
        if (host.index < scenario.sages) verdicts.sages += 1;
        else verdicts[notice.submitter === host.id ? "submitters" : "others"] += 1;
      },
    });
    contest.begin();
    new FaultInjector(contest.world, () => undefined).schedule(scenario.faults);
    contest.world.runUntil(scenario.safetyMs * 1000);
    return { trace: contest.world.trace.digest, verdicts };
  });
}

for (const seed of [1, 2, 51_626]) {
  test(`simulator: seed ${seed} with only sages attended: the same run, and participants report only their own verdicts`, () => {
    const scenario = drawScenario(seed);
    const { trace, verdicts } = play(scenario);
    assert.ok(verdicts.submitters > 0 && verdicts.others > 0, JSON.stringify(verdicts));
    assert.deepEqual(play({ ...scenario, attended: "sages" }), { trace, verdicts: { ...verdicts, others: 0 } });
  });
}
