/** The result depends on the set of facts, and on nothing else. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { addFact, changeDepartures, copyOfResult, resultOf } from "../../../protocol/result/result.ts";
import { RandomStream } from "../../../sim/engine/random.ts";
import { basisWith, councilStamp, decision, endsAt, MINUTE, minute, stamp, start, submission } from "./facts.ts";

const SEEDS = 200;
const TEAMS = ["ann", "bo"];
const MACHINES = ["laptop", "standby"];

/** Few distinct times make ties likely, and the small steps straddle the council's five seconds. */
const anyTime = (random) => 5 * random.between(1, 14) + random.pick([0, 0, 0.05, 0.1]);

function anyAction(random, ids) {
  const node = random.pick(TEAMS);
  const machine = random.pick(MACHINES);
  const login = random.pick(["old", "new"]);
  return random.pick([
    endsAt(anyTime(random)),
    { type: "pause", reason: "" },
    { type: "resume", from: minute(anyTime(random)) },
    { type: "freeze" },
    { type: "unfreeze" },
    { type: "extra-time", node, extraMs: random.integer(20) * MINUTE },
    { type: "restart-window", node },
    { type: "teams", teams: [{ id: node, revision: random.integer(3), displayName: node, login }] },
    { type: "dismiss", submission: random.pick(ids) },
    { type: "accept-time", submission: random.pick(ids), at: minute(anyTime(random)) },
    { type: "reject-outage", machine, from: minute(20), out: random.chance(0.7) },
    { type: "correct-clock", machine, from: minute(10), until: minute(40), byMs: random.between(-9, 9) * MINUTE },
  ]);
}

function anyContest(random) {
  const basis = basisWith({
    submissionsMax: random.pick([null, 2]),
    intervalMs: random.pick([0, 3 * MINUTE]),
    ...(random.chance(0.5) && { windowMs: 20 * MINUTE }),
  });
  const signed = Array.from({ length: 12 }, (_, index) => {
    const team = random.pick(TEAMS);
    if (index < 4 && basis.manifest.windowMs !== undefined) return start(`start${index}`, anyTime(random), team);
    return submission(`s${index}`, anyTime(random) / 2, { team, login: random.pick([undefined, "old", "new"]) });
  });
  const ids = signed.map(({ id }) => id);
  const councilStamps = ids.map(() => councilStamp(random.pick(ids), anyTime(random), random.chance(0.5)));
  const links = [];
  for (let index = 0; index < 30; index += 1) {
    const by = random.pick(MACHINES);
    const type = index % 3 === 0 ? "decision" : "stamp";
    const previous = links.findLast((link) => link.by === by && link.type === type)?.id ?? null;
    const outage = random.chance(0.4) ? [20, 50] : undefined;
    const said = {
      by,
      previous,
      outage,
      councilAt: random.pick([undefined, anyTime(random)]),
      open: random.chance(0.3),
    };
    links.push(
      type === "decision"
        ? decision(`d${index}`, anyTime(random), anyAction(random, ids), { by, previous })
        : { ...stamp(random.pick(ids), anyTime(random), said), id: `stamp${index}` },
    );
  }
  const accepts = random.pick([undefined, [random.pick(links).id, random.pick(links).id]]);
  const departures = new Map(random.chance(0.6) ? [["standby", { at: minute(anyTime(random)), accepts }]] : []);
  return { basis, departures, facts: [...signed, ...councilStamps, ...links] };
}

/** Maps and sets are compared whatever their order. */
function essenceOf({ decided, timeline, windows, outcomes, byTeam, unstamped }) {
  return { decided, timeline, windows, outcomes, byTeam, unstamped };
}

function forEachContest(check) {
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const random = new RandomStream(seed, 93);
    const { basis, facts, departures } = anyContest(random);
    const expected = resultOf(basis, facts);
    // This works everything out again from the stored facts.
    changeDepartures(expected, departures);
    assert.deepEqual(essenceOf(check({ random, basis, facts, departures })), essenceOf(expected), `seed ${seed}`);
  }
}

test("result: the facts are shuffled and repeated: it stays the same", () => {
  forEachContest(({ random, basis, facts, departures }) =>
    resultOf(basis, random.shuffle([...facts, ...facts.filter(() => random.chance(0.3))]), departures),
  );
});

test("result: two sides exchange their facts, and hear of a removal at any moment: they agree", () => {
  forEachContest(({ random, basis, facts, departures }) => {
    const sides = Map.groupBy(random.shuffle(facts), () => random.pick(["common", "hall", "lab"]));
    const common = resultOf(basis, sides.get("common"));
    const [hall, lab] = [common, copyOfResult(common)];
    for (const fact of sides.get("hall")) addFact(hall, fact);
    changeDepartures(hall, departures);
    for (const fact of sides.get("lab")) addFact(hall, fact);
    for (const fact of [...sides.get("lab"), ...sides.get("hall")]) addFact(lab, fact);
    changeDepartures(lab, departures);
    assert.deepEqual(essenceOf(hall), essenceOf(lab));
    return hall;
  });
});

test("result: one more fact names every submission whose time or status it changes", () => {
  const statuses = new Set();
  forEachContest(({ random, basis, facts, departures }) => {
    const result = resultOf(basis, [], departures);
    for (const fact of random.shuffle(facts)) {
      const before = new Map(result.outcomes);
      const changed = addFact(result, fact);
      for (const [id, { at, status }] of result.outcomes) {
        statuses.add(status);
        assert.ok(changed.has(id) || (before.get(id)?.at === at && before.get(id).status === status));
      }
    }
    return result;
  });
  assert.equal(statuses.size, 6, "the contests reach every status");
});

test("result: submissions name each other at random, and their stamps arrive in any order: it stays the same", () => {
  let overtaken = 0;
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const random = new RandomStream(seed, 94);
    const ids = Array.from({ length: 6 }, (_, index) => `s${index}`);
    const soon = () => 10 + random.integer(50) / 60;
    const facts = ids.flatMap((id, index) => [
      submission(id, 9 + index / 100, { previous: random.pick([ids[index - 1], ids[index - 1], random.pick(ids)]) }),
      councilStamp(id, soon()),
      stamp(id, soon()),
      stamp(id, soon(), { by: "standby" }),
    ]);
    const expected = resultOf(basisWith(), facts);
    changeDepartures(expected, new Map());
    assert.deepEqual(essenceOf(resultOf(basisWith(), random.shuffle(facts))), essenceOf(expected), `seed ${seed}`);
    overtaken += [...expected.outcomes.values()].filter(({ ownTime }) => ownTime !== undefined).length;
  }
  assert.ok(overtaken > SEEDS / 2);
});
