/** What still holds in a world that is known to fail: its results are right, or the organizer can put them right. */
import assert from "node:assert/strict";
import { boardOf, elapsedMs, isOverFor } from "../../../protocol/contest/index.ts";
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

/** The end lies before the command that set it, but what was sent before that command counts. */
export async function earlierWorkCounts({ history, result, answerAll }) {
  await answerAll("claimed-times", "accept");
  const [{ givenMs }] = history.signed("extend");
  const sent = [...history.submissions.values()].filter(({ madeMs }) => madeMs < givenMs);
  assert.deepEqual(new Set(sent.map(({ id }) => result().outcomes.get(id)?.status)), new Set(["counts"]));
}

export function wasSentAfterEnd({ result, truth }) {
  assert.ok(isOverFor(result().timeline, truth.team, EPOCH_MS + truth.madeMs));
}

/**
 * The judge of results takes the window to run from the press of Start, and so to be stopped by the pause. It
 * opened later, and ran for its full length in a room that was never paused.
 */
export function hadWholeWindow({ history, result, truth }) {
  const { starts, windowMs } = result().timeline;
  const openedMs = starts[truth.team] - EPOCH_MS;
  const toldMs = history.starts.find(({ team }) => team === truth.team).doneMs;
  assert.ok(toldMs - openedMs <= TOLERANCE_MS, "the team was told when its window opened");
  assert.ok(truth.madeMs > openedMs + windowMs, "it submitted after the end that it was shown");
}

/** To the signer, the machine that has reclaimed looks like one that was switched off after its hand-over. */
export function askedEveryKnownHolder({ contest, what }) {
  const [signer, reclaimer] = what.match(/(?<=node )\d+/g).map((index) => contest.world.hosts[index]);
  const { joining, guard } = contest.stateOf(signer);
  const others = joining.seats.holders().filter((id) => id !== signer.id);
  assert.ok(!others.includes(reclaimer.id));
  assert.deepEqual([...guard.reports.keys()], others);
}

export async function rulingFinalizes({ state, wait, answerAll }) {
  assert.notDeepEqual(await answerAll("final-test-errors", "decline"), []);
  wait(60);
  assert.notEqual(state().live.ledger.administration.finalized, null);
}

/** Only a cheater's own submission is missing, and the decision on it is still in force. */
export function rulingIsKept({ contest, what, state, result }) {
  const [, prefix] = /ruling on (\w+)/.exec(what);
  const [id, { node }] = [...contest.plannedOf].find(([each]) => each.startsWith(prefix));
  assert.ok(contest.scenario.cartel.members.includes(node));
  assert.equal(state().live.ledger.submissions.has(id), false);
  assert.equal(result().decided.inForce.get(`override/${id}`)?.action.type, "override");
}

export function isOffScoreboard({ state, truth }) {
  const { standings, administration } = state().live.ledger;
  assert.deepEqual([standings.teams.has(truth.team), administration.finalized], [false, null]);
}
