import assert from "node:assert/strict";
import { test } from "node:test";
import { ownershipProblems } from "../../scripts/state-owners.ts";

const STATE = `
export interface Machine {
  /** @owner everyone */
  effects: Effect[];
  /** @owner log/ */
  live: Live | null;
}
export interface Live {
  /**
   * The highest term.
   * @owner election/promise.ts
   */
  promised: number;
  /** @owner log/ */
  readonly forks: Forks;
  /** @owner log/ */
  leading: Leading | null;
}
export interface Leading {
  /** @owner log/ */
  readonly queued: Set<Hash>;
}`;

function problemsOf(code, file = "sessions/guard/doubts.ts", state = STATE) {
  const texts = { "sessions/state.ts": state, "sessions/election/promise.ts": "", "sessions/log/forks.ts": "" };
  return ownershipProblems(new Map(Object.entries({ ...texts, [file]: code })));
}

const inFunction = (body, parameters = "m: Machine, live: Live") => `function f(${parameters}) {\n  ${body}\n}\n`;

for (const [field, code] of [
  ["Live.promised", inFunction("live.promised = 1;")],
  ["Live.promised", inFunction("m.live.promised += 1;")],
  ["Live.promised", inFunction("fresh.promised =\n    old.promised;")],
  ["Live.forks", inFunction("live.forks.seen[0] ??= 1;")],
  ["Live.forks", inFunction("m.live?.forks.reviewed.clear();")],
  ["Live.forks", inFunction("Object.assign(live.forks, {});")],
  ["Live.forks", inFunction("const { ledger, forks } = live;\n  forks.probe = null;")],
  ["Live.forks", inFunction("const own = live.forks;\n  own.seen.push(1);")],
  ["Live.forks", inFunction("const { seen } = live.forks;\n  seen.push(1);")],
  ["Live.forks", inFunction("seen.push(1);", "{ forks: { seen } }: Live")],
  ["Leading.queued", inFunction("live.leading?.queued.add(id);")],
  ["Machine.live", inFunction("m.live = null;")],
  ["Live.promised", inFunction("live.promised++;")],
  ["Live.promised", inFunction("--m.live.promised;")],
  ["Live.promised", inFunction("live.promised |= 1;")],
  ["Live.promised", inFunction("m.live!.promised = 1;")],
  ["Live.promised", inFunction("(m.live as Live).promised = 1;")],
  ["Live.promised", inFunction("Object.assign(live, { promised: 0 });")],
  ["Live.promised", inFunction("other.promised = 1;", "other: Live")],
  ["Live.forks", inFunction("delete live.forks.listWeight;")],
  ["Live.forks", inFunction("const { forks } = live;\n  delete forks.listWeight;")],
  ["Live.forks", inFunction("live.forks\n    .seen.push(1);")],
  ["Live.forks", inFunction("live.forks.fetches.get(peer)!.parts = [];")],
  ["Live.forks", inFunction("const fetch = live.forks.fetches.get(keyOf(peer));\n  fetch.parts = [];")],
  ["Live.forks", inFunction("for (const [peer, fetch] of live.forks.fetches) fetch.parts.pop();")],
  ["Live.forks", inFunction("for (const fetch of forks.fetches.values()) fetch.at = 0;", "{ forks }: Live")],
  ["Leading.queued", inFunction("live.leading!.queued.add(id);")],
]) {
  test(`state owners: ${JSON.stringify(code)}: a write to ${field} from elsewhere`, () => {
    const problems = problemsOf(code);
    assert.equal(problems.length, 1);
    assert.ok(problems[0].includes(`may change ${field};`), problems[0]);
  });
}

test("state owners: reads, comments, shared fields and the owner's own writes pass", () => {
  const reads = "if (live.promised === 1 || live.promised >= 2) m.effects.push(live.forks.seen.at(0));";
  assert.deepEqual(problemsOf(inFunction(`// live.promised = 1;\n  ${reads}`)), []);
  assert.deepEqual(problemsOf(inFunction("return live.promised <= 1 || live.promised !== 2;")), []);
  assert.deepEqual(problemsOf(inFunction("live.promised = 1;"), "sessions/election/promise.ts"), []);
  assert.deepEqual(problemsOf(inFunction("live.forks.probe = null;"), "sessions/log/review.ts"), []);
  assert.equal(problemsOf(inFunction("live.promised = 1;"), "sessions/election/central-voter.ts").length, 1);
});

test("state owners: a write after a chain over several lines: the problem names its line", () => {
  const [problem] = problemsOf(inFunction("live.forks.seen\n    .map(String)\n    .join();\n  live.promised++;"));
  assert.match(problem, /doubts\.ts:5:/);
});

test("state owners: a field needs an owner that exists", () => {
  const state = "export interface Live {\n  ended: boolean;\n  /** @owner gone/ */\n  dead: Set<NodeId>;\n}";
  assert.deepEqual(problemsOf("", undefined, state), [
    "Live.ended needs an @owner tag",
    "Live.dead: there is no sessions/gone/",
  ]);
});
