/** The default campaign catches the mutants in `campaign-seeds.ts`, with worlds that the unchanged protocol passes. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import path from "node:path";
import { test } from "node:test";
import { campaignScenario, runScenario } from "../../../sim/index.ts";
import { CAMPAIGN_SEEDS, campaignSeed } from "./campaign-seeds.ts";

const HUNT = path.join(import.meta.dirname, "hunt.ts");
const WORLDS_MAX = 40;

for (const [mutant, [, , checker]] of Object.entries(CAMPAIGN_SEEDS))
  test(`simulator: the default campaign catches ${mutant}`, (t) => {
    const args = [HUNT, "--campaign", mutant, `${WORLDS_MAX}`, "1", ...(checker === undefined ? [] : [checker])];
    const found = execFileSync(process.execPath, args, { encoding: "utf8" });
    assert.notEqual(found, "", `none of ${WORLDS_MAX} likely seeds catches it`);
    const { world, what } = JSON.parse(found);
    const seed = campaignSeed(mutant, world);
    t.diagnostic(`seed ${seed}: ${what}`);
    assert.equal(runScenario(campaignScenario(seed, "mixed")).failure, undefined, "it fails without the mutant too");
  });
