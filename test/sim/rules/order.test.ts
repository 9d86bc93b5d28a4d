/** A device's submissions for one problem count in the order in which they were made. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { begin } from "../forks/script.ts";
import { decodeBody, submissionIdOf, TRUSTED } from "../../../protocol/model/index.ts";
import { signSubmission } from "../../../protocol/model/submission-header.ts";
import { EPOCH_MS } from "../../../sim/index.ts";

function inScoringOrder(s) {
  return [...s.ledger().submissions.values()].sort((a, b) => a.at - b.at || a.index - b.index).map(({ id }) => id);
}

for (const restarts of [false, true]) {
  test(`order: a team is offline${restarts ? " and restarts" : ""}: its submissions keep their order`, () => {
    const s = begin({ participants: 4, councilSize: 3 });
    const [team] = s.near;
    s.cutUntil(45, [team]);
    const made = [22, 25, 29, 34, 34, 34].map((second) => (s.until(second), s.submit(team)));
    s.until(36);
    if (restarts) {
      s.world.crash(team);
      s.world.start(team);
    }
    s.until(70);
    assert.deepEqual(inScoringOrder(s), made);
  });
}

test("order: the log stalls: submissions are attested one after the other, and keep their times", () => {
  const s = begin({ participants: 4, councilSize: 3 });
  s.cutUntil(45);
  s.until(25);
  const made = Array.from({ length: 6 }, () => s.submit(s.near[0]));
  s.until(80);
  assert.deepEqual(inScoringOrder(s), made);
  assert.deepEqual(new Set(made.map((id) => s.describe(id))), new Set(["AC at 26 s"]));
});

test("order: a node names its last submission for the same problem, also after its verdict and a restart", () => {
  const s = begin({ participants: 4, councilSize: 3, problems: 2 });
  const [team] = s.near;
  const made = [s.submit(team, "WA"), s.submit(team, "WA"), s.submit(team, "WA", 50, "p1")];
  s.until(30);
  s.world.crash(team);
  s.world.start(team);
  s.until(35);
  made.push(s.submit(team));
  s.until(45);
  const named = made.map((id) => s.ledger().facts.result.teamFacts.get(id).previous);
  assert.deepEqual(named, [undefined, made[0], undefined, made[1]]);
});

/** A team that signs its programs by hand, and shows each to the leader when it likes. */
function cheater() {
  const s = begin({ participants: 5, councilSize: 3 });
  const team = s.near.find((node) => node !== s.leader());
  const author = { signer: s.contest.keys.signer(team), contest: s.contest.contest, manifest: s.state().manifest };
  const sign = (verdict, atMs, previous) => {
    const source = new TextEncoder().encode(`// ${verdict} 50 ${atMs}`);
    const program = { problem: "p0", language: "cpp", filename: "a.cpp", companions: [], nonce: new Uint8Array(16) };
    const { message } = signSubmission(author, { ...program, source, at: EPOCH_MS + atMs }, previous?.id);
    const send = (what = message, to = s.leader()) => s.world.hosts[to].receive(s.id(team), "direct", what);
    return { id: submissionIdOf(message), header: decodeBody("submission", message.body).header, send };
  };
  return { s, sign };
}

test("order: a predecessor is overtaken: it counts first, and both are judged as soon as it has come", () => {
  const { s, sign } = cheater();
  const first = sign("WA", 19_000);
  const second = sign("AC", 19_500, first);
  second.send();
  s.until(30);
  first.send();
  s.until(33);
  assert.deepEqual([s.describe(first.id), s.describe(second.id)], ["WA at 20 s", "AC at 20 s"]);
  assert.deepEqual(inScoringOrder(s), [first.id, second.id]);
});

test("order: a team holds a predecessor back to try other programs: it sees no verdict until that is too late", () => {
  const { s, sign } = cheater();
  const hidden = sign("AC", 19_000);
  const tries = [sign("WA", 19_500, hidden), sign("WA", 19_600)];
  const shown = () => tries.map(({ id }) => s.describe(id));
  for (const each of tries) each.send();
  s.until(25);
  // A leader that is the team's friend cannot help.
  const { ledger, leading } = s.state(s.leader()).live;
  const task = { submission: tries[1].id, attempt: 1, session: ledger.scheduler.session, cluster: TRUSTED };
  leading.queue.push({ type: "entry", entry: { type: "assignment", ...task } });
  s.order({ type: "notice", problem: null, text: "This makes the leader write a block." });
  s.until(49);
  assert.deepEqual(shown(), ["pending at 20 s", "pending at 20 s"]);
  s.until(54);
  assert.deepEqual(shown(), ["WA at 20 s", "WA at 20 s"]);
  hidden.send();
  s.until(60);
  assert.equal(s.describe(hidden.id), "AC at 54 s");
});

test("order: a team announces its solution, and sees another program fail before it sends the source: that counts", () => {
  const { s, sign } = cheater();
  const [solution, other] = [sign("AC", 19_900), sign("WA", 19_000)];
  for (const node of new Set([0, s.leader()])) solution.send(solution.header, node);
  s.until(21);
  other.send();
  s.until(24);
  // The sage then dates it twice: as it attests it, and as it stamps the receipt.
  for (const node of new Set([0, s.leader()])) solution.send(undefined, node);
  s.until(30);
  assert.deepEqual(inScoringOrder(s), [other.id, solution.id]);
});
