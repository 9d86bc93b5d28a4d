/**
 * What the protocol does, step by step, in the files of `golden/`. After an intended change, run
 * `npm test -- transcripts --record`, and read the difference before you commit it.
 *
 * The order within a line matters: what follows a `store` waits until that is durable. Each test also asserts its
 * outcome, so that a broken run cannot be recorded.
 */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import { createPatch } from "diff";
import { begin } from "../sim/forks/script.ts";
import { transcribe } from "./support/transcript.ts";

const SMALL = {
  participants: 6,
  councilSize: 3,
  latency: { type: "constant", micros: 5000 },
  diskMicros: 0,
  reruns: "none",
};
const LINES_MAX = 60;

function assertGolden(name, title, lines) {
  assert.ok(lines.length <= LINES_MAX, `${lines.length} lines are too many to read; choose fewer topics`);
  const file = new URL(`golden/${name}.txt`, import.meta.url);
  const text = `# ${title}\n\n${lines.join("\n")}\n`;
  if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(file, text);
  const recorded = readFileSync(file, "utf8");
  const advice = "If you meant this change, run `npm test -- transcripts --record`.";
  assert.ok(text === recorded, `${advice}\n${createPatch(`golden/${name}.txt`, recorded, text)}`);
}

/** `play` begins at second 20, with the script and a team that does not lead. */
function transcript(name, title, { topics, ...scenario }, play) {
  test(`transcript: ${name}: ${title}`, () => {
    const s = begin({ ...SMALL, ...scenario });
    const lines = transcribe(s.world, topics.split(" "));
    const team = [...s.near, ...s.far].find((node) => node !== s.leader());
    play(s, team);
    assertGolden(name, title, lines);
  });
}

/** Submits, and waits a second for the verdict. */
function solve(s, team) {
  const id = s.submit(team);
  s.until(s.world.now / 1e6 + 1);
  assert.match(s.describe(id, team), /^AC at \d+ s$/);
  return id;
}

for (const [name, title, topics] of [
  ["registration", "The sage admits three nodes, and publishes the member list", "register welcome session/roster"],
  ["election", "A vote is stored before it is sent", "vote-request vote session/vote session/promise leading"],
]) {
  test(`transcript: ${name}: ${title}`, () => {
    let lines;
    const s = begin({ ...SMALL, participants: 3 }, ({ world }) => (lines = transcribe(world, topics.split(" "))));
    assert.deepEqual(
      [1, 2, 3].map((node) => s.state(node).live.leader.leader),
      Array(3).fill(s.id(s.leader())),
    );
    assertGolden(name, title, lines);
  });
}

transcript(
  "submission",
  "A submission stays in the outbox until it has a verdict",
  { topics: "submission session/outbox session/body" },
  solve,
);

transcript(
  "replication",
  "A block is stored before it is acknowledged",
  { topics: "append ack committed session/tail session/log" },
  (s) => {
    s.order({ type: "notice", problem: null, text: "Lunch is ready." });
  },
);

transcript(
  "judging",
  "Judges commit to their results before they reveal them",
  { topics: "assign ask evaluate commitment reveal-request results verdict detail" },
  solve,
);

transcript(
  "confirmation",
  "The sage runs a solution again",
  { topics: "evaluate confirmation", reruns: undefined },
  (s, team) => {
    solve(s, team);
    s.until(40);
    assert.ok(s.notices.some(({ type }) => type === "verdicts-confirmed"));
  },
);

transcript(
  "dead-letter",
  "A submission that no one can judge runs out of attempts",
  { topics: "assign abstention stalled" },
  (s, team) => {
    const id = s.submit(team, "JE");
    s.until(120);
    assert.ok(s.ledger().administration.deadLetters.has(id));
  },
);

transcript(
  "secret-tests",
  "Only the organizer's machine judges",
  { topics: "assign evaluate result verdict", evaluators: "organizers" },
  solve,
);

transcript(
  "leader-crash",
  "The members replace a leader that has crashed",
  { topics: "vote-request vote re-election leading" },
  (s) => {
    const former = s.leader();
    s.world.crash(former);
    s.until(30);
    assert.notEqual(s.leader(), former);
  },
);

transcript(
  "leader-cut-off",
  "A submission keeps its time although its leader is cut off",
  { topics: "submission attestation leading stood-down" },
  (s, team) => {
    s.cutUntil(35, [s.leader()]);
    const id = s.submit(team);
    s.until(40);
    assert.match(s.describe(id), /^AC at 2[012] s$/);
  },
);

transcript(
  "clean-stop",
  "A leader that is stopped signs off, and is replaced",
  { topics: "goodbye departure vote-request leading stood-down" },
  (s) => {
    const former = s.leader();
    s.world.command(former, { type: "hand-over" }, () => s.world.after(1, () => s.world.crash(former)));
    s.until(40);
    assert.notEqual(s.leader(), former);
  },
);

transcript(
  "new-session",
  "Each session has new leaders",
  { topics: "reveal session-started leading stood-down", sessionMs: 25_000 },
  (s) => {
    s.until(30);
    assert.equal(s.state().live.leader.session, 1);
  },
);

transcript(
  "catching-up",
  "A node fetches the blocks that it has missed",
  { topics: "log-request log-range caught-up" },
  (s, team) => {
    s.world.crash(team);
    const id = s.submit(s.leader());
    s.until(35);
    s.world.start(team);
    s.until(40);
    assert.equal(s.describe(id, team), "AC at 20 s");
  },
);

transcript(
  "outbox-restart",
  "A submission that was never sent survives a crash",
  { topics: "submission session/outbox" },
  (s, team) => {
    s.cutUntil(22, [team]);
    s.until(21);
    const id = s.submit(team);
    s.world.crash(team);
    s.until(23);
    s.world.start(team);
    s.until(28);
    assert.match(s.describe(id), /^AC at 2[345] s$/);
  },
);

transcript(
  "sage-outage",
  "The sage believes the council about its time away",
  { topics: "stamp caught-up" },
  (s, team) => {
    s.world.crash(0);
    s.until(25);
    const id = solve(s, team);
    s.until(40);
    s.world.start(0);
    s.until(46);
    assert.equal(s.describe(id), "AC at 25 s");
    assert.equal(s.ledger().facts.result.outcomes.get(id).time.source, "vouched");
  },
);

const QUICK_TAKEOVER = { heartbeatMs: 1000, suspectMs: 3000, deadMs: 6000, recoveryMs: 10_000 };

transcript(
  "takeover",
  "The sage replaces a council that is gone",
  { topics: "council-recovered leading", timing: QUICK_TAKEOVER },
  (s, team) => {
    for (const node of s.far) s.world.crash(node);
    const id = s.submit(team);
    s.until(60);
    assert.match(s.describe(id), /^AC at 2[012] s$/);
  },
);

transcript(
  "fork",
  "The log takes the work of a branch that has lost",
  { topics: "fork dropped-blocks log-replaced", timing: QUICK_TAKEOVER },
  (s, team) => {
    s.cutUntil(50);
    s.until(25);
    const ids = [s.submit(s.far[0]), s.submit(team)];
    s.until(75);
    s.assertRepaired();
    for (const id of ids) assert.match(s.describe(id), /^AC at 2[567] s$/);
  },
);

transcript(
  "late-joiner",
  "A node joins a running contest",
  { topics: "register admission registered caught-up", lateJoiners: { 6: 21_000 } },
  (s) => {
    s.until(25);
    solve(s, 6);
  },
);

transcript("pause", "A pause moves the end", { topics: "order contest-changed" }, (s) => {
  const end = s.end();
  s.order({ type: "pause", reason: "fire alarm" });
  s.until(30);
  s.order({ type: "resume" });
  assert.equal(s.end(), end + 10);
});

transcript(
  "finalizing",
  "The sage asks the others before it finalizes",
  { topics: "sync-request sync-report order", durationMs: 25_000, reruns: undefined },
  (s, team) => {
    solve(s, team);
    s.until(45);
    s.order({ type: "finalize" });
    assert.notEqual(s.ledger(team).administration.finalized, null);
  },
);
