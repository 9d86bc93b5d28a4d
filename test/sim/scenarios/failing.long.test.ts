/**
 * The worlds that are known to fail, by the seed from which each was shrunk. A test here fails when its world no longer
 * does. If you have fixed it, move it to `fixes.ts`.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { elapsedMs } from "../../../protocol/contest/index.ts";
import { withShortCuts } from "../../../sim/crypto/short-cuts.ts";
import { runScenario } from "../../../sim/index.ts";
import { TOLERANCE_MS } from "../../../sim/results/promises.ts";
import { acceptanceOf } from "../../../protocol/ledger/claims.ts";
import { openClaims } from "../../../src/api/handlers/open-items/claims.ts";
import { serviceNode } from "../../support/service-node.ts";
import { variationsOf } from "./stored.ts";

const LATE = /counts only from/;
const EARLY = /counts from/;
const SWAPPED = /before the team's previous one/;

const FAILING = [
  [61900896, LATE, "a machine is locked out, the sages are cut off, and the leader clings to its office"],
  [93140180, LATE, "both sides of a split start the contest, and a machine is destroyed"],
  [93501929, LATE, "most members strike while the sage is cut off"],
  [93501926, SWAPPED, "a machine is locked out, the sages are cut off, and all machines crash"],
  [61900294, EARLY, "a council that shuns the sages backdates by just over five seconds"],
  [93601488, EARLY, "clocks jump while the network flaps"],
  [61901016, /counts only from 864/, "the laptop's clock jumps a day before the start, and only its standby is there"],
  [61901099, /no commands give/, "the organizer ends the contest by a clock that is 20 s behind, and the end moves"],
  [93502487, /no commands give/, "both sides of a split start the contest, and its end moves"],
  [71100013, /was in time, and does not/, "a Start is delayed into an unheard pause, so its window runs during that"],
  [71200250, /signs unfreeze without/, "a cut-off machine reclaims its seat, and another sage asks the former holder"],
  [93601454, /passed only the pretests/, "cheaters accept a program that cannot be judged, and the jury never rules"],
  [93601535, /has AC instead of/, "a disqualified cheater hides its source, and the organizer has not finalized"],
] as const;

function firstFailure(seed, expected) {
  for (const scenario of variationsOf(`seed-${seed}`)) {
    let contest;
    const spy = (context) => {
      ({ contest } = context);
      return { name: "spy", kinds: [], survivesForks: true };
    };
    const { failure } = runScenario(scenario, { spy });
    if (expected.test(failure?.what ?? "")) return { contest, what: failure.what };
  }
  return assert.fail(`this world no longer fails with ${expected}`);
}

/** No rule prevents these delays and swaps. The organizer's list has to offer them, and accepting has to undo them. */
function assertAcceptingRestores({ contest, what }) {
  const { world } = contest;
  const [, prefix] = /(\w+), which /.exec(what);
  const sage = world.hosts.find((host) => contest.stateOf(host)?.live?.ledger.administration.seats.isHolder(host.id));
  const { ledger } = contest.stateOf(sage).live;
  const { submitter, problem } = ledger.submissions.values().find(({ id }) => id.startsWith(prefix));
  const isOfCell = (each) => each.submitter === submitter && each.problem === problem;
  const claims = openClaims(serviceNode(), ledger).filter(({ submission }) => isOfCell(submission));
  assert.ok(claims.length > 0, "the organizer is offered the team's own time");

  world.observers.length = 0;
  withShortCuts({}, () => {
    for (const claim of claims) world.command(sage.index, { type: "order", wish: acceptanceOf(claim) }, () => {});
    world.runUntil(world.now + 10e6);
  });
  const { outcomes, timeline } = contest.stateOf(sage).live.ledger.facts.result;
  const cell = [...ledger.submissions.values()].filter(isOfCell).map(({ id }) => outcomes.get(id));
  const { fact, time } = cell.find((each) => each.fact.id.startsWith(prefix));
  const lostMs = elapsedMs(timeline, time.at) - Math.max(0, elapsedMs(timeline, fact.signedAt));
  assert.ok(lostMs <= TOLERANCE_MS, "on the contest's clock, it counts from when it was signed");
  const signed = cell.toSorted((a, b) => a.at - b.at).map((each) => each.fact.signedAt);
  assert.deepEqual(
    signed,
    signed.toSorted((a, b) => a - b),
    "the team's attempts are in order",
  );
}

for (const [seed, expected, situation] of FAILING) {
  test(`known failure: seed ${seed}: ${situation}`, () => {
    const failed = firstFailure(seed, expected);
    if (expected === LATE || expected === SWAPPED) assertAcceptingRestores(failed);
  });
}
