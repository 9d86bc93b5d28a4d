/** What still holds in a world that is known to fail: its results are right, or the organizer can put them right. */
import assert from "node:assert/strict";
import { boardOf, elapsedMs } from "../../../protocol/contest/index.ts";
import { acceptanceOf, claimsIn } from "../../../protocol/ledger/claims.ts";
import { supposing } from "../../../protocol/ledger/supposing.ts";
import { logOf } from "../../../sessions/index.ts";
import { withShortCuts } from "../../../sim/crypto/short-cuts.ts";
import { EPOCH_MS } from "../../../sim/index.ts";
import { TOLERANCE_MS } from "../../../sim/results/promises.ts";
import { simulatedNode } from "../../support/simulated-node.ts";

const around = (run) => withShortCuts({}, run);

/** `truth` and `outcome` are those of the submission that the failure names. */
export function aftermathOf(t, { contest, history, what }) {
  const { world } = contest;
  const sage = world.hosts.find((host) => contest.stateOf(host)?.live?.ledger.administration.seats.isHolder(host.id));
  const state = () => contest.stateOf(sage);
  const result = () => state().live.ledger.facts.result;
  const [, prefix] = /(\w+), which /.exec(what) ?? [];
  const truth = history.submissions.values().find(({ id }) => id.startsWith(prefix));
  const wait = (seconds) => around(() => world.runUntil(world.now + seconds * 1e6));
  world.observers.length = 0;

  /** Gives this answer to every item of that kind in the organizer's list, and returns those items. */
  async function answerAll(kind, answer) {
    const { call } = await simulatedNode(t, contest, sage.index, around);
    const items = (await call("open-items")).items.filter((item) => item.kind === kind);
    if (items.length > 0) await call("answer-items", { ids: items.map(({ id }) => id), answer, force: true });
    wait(10);
    return items;
  }

  /** What the list has left out must change no score. */
  function orderUnlisted(wishes) {
    const before = scoreOf(state(), truth.team);
    for (const wish of wishes) around(() => world.command(sage.index, { type: "order", wish }, () => {}));
    wait(10);
    assert.deepEqual(scoreOf(state(), truth.team), before, "the list has every time that changes a result");
  }

  const outcome = () => result().outcomes.get(truth.id);
  return { contest, history, what, state, result, truth, outcome, wait, answerAll, orderUnlisted };
}

/** As the next finalization would have it. */
function scoreOf(state, team) {
  const { standings } = supposing(logOf(state).ledger, { actions: [], at: state.now });
  const { solved, penaltyMinutes, pointsMicros } = boardOf(standings, null).rows.find((row) => row.team === team) ?? {};
  return { solved, penaltyMinutes, pointsMicros };
}

export async function acceptingRestores({ state, result, truth, outcome, answerAll, orderUnlisted }) {
  const claims = () => claimsIn(state().live.ledger, { submitter: truth.team, problem: truth.problem });
  assert.ok(claims().length > 0, "the team's own time can be accepted");
  await answerAll("claimed-times", "accept");
  orderUnlisted(claims().map((claim) => acceptanceOf(claim)));

  const { outcomes, timeline } = result();
  const lostMs = elapsedMs(timeline, outcome().time.at) - Math.max(0, elapsedMs(timeline, outcome().fact.signedAt));
  assert.ok(lostMs <= TOLERANCE_MS, "on the contest's clock, it counts from when it was signed");
  const cell = [...outcomes.values()].filter(({ fact }) => fact.team === truth.team && fact.problem === truth.problem);
  const signed = cell.toSorted((a, b) => a.at - b.at).map(({ fact }) => fact.signedAt);
  assert.deepEqual(
    signed,
    signed.toSorted((a, b) => a - b),
    "the team's attempts are in order",
  );
}

/** To the signer, the machine that has reclaimed looks like one that was switched off after its hand-over. */
export function askedEveryKnownHolder({ contest, what }) {
  const [signer, reclaimer] = what.match(/(?<=node )\d+/g).map((index) => contest.world.hosts[index]);
  const { joining, guard } = contest.stateOf(signer);
  const others = joining.seats.holders().filter((id) => id !== signer.id);
  assert.ok(!others.includes(reclaimer.id));
  assert.deepEqual([...guard.reports.keys()], others);
}
