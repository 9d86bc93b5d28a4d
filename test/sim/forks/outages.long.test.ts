/** No node lies. The sage is cut off with four contestants and takes over, while the other five keep working. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { boardOf } from "../../../protocol/contest/index.ts";
import { PROTOCOL, submissionIdOf } from "../../../protocol/model/index.ts";
import { hiddenFrom } from "../../../protocol/ledger/administration/orders.ts";
import { missedByRejudgings } from "../../../protocol/ledger/administration/rejudging.ts";
import { begin, type Script } from "./script.ts";

const findingsOf = (s: Script) => s.merges().flatMap(({ findings }) => findings.map(({ type }) => type));
const solvedBy = (s: Script, node: number) =>
  boardOf(s.ledger().standings, null).rows.find(({ team }) => team === s.id(node))?.solved;

for (const protocol of [3, 4, PROTOCOL]) {
  test(`forks: protocol ${protocol}: a pause on the losing side: the end stays, and both sides' solutions count`, () => {
    const s = begin({ protocol, durationMs: 400_000 });
    s.cutUntil(520);
    s.until(200);
    s.order({ type: "pause", reason: "network outage" });
    s.until(300);
    const unaware = s.submit(s.far[0]);
    s.until(400);
    s.order({ type: "resume" });
    s.until(500);
    const solution = s.submit(s.near[0]);
    assert.equal(s.end(), 602);
    s.until(580);
    s.assertRepaired();
    assert.equal(s.end(s.far[0]), 602);
    assert.deepEqual([s.describe(unaware), s.describe(solution)], ["AC at 300 s", "AC at 500 s"]);
    if (protocol === 4) assert.deepEqual(findingsOf(s), ["during-pause"]);
  });

  test(`forks: protocol ${protocol}: an override and an answer on the losing side: both stay`, () => {
    const s = begin({ protocol });
    s.cutUntil(260);
    s.until(200);
    const solution = s.submit(s.near[0], "WA", 3000);
    const question = s.command(s.near[0], { type: "ask", problem: null, text: "Is n at least 1?" });
    s.submit(s.far[0]);
    s.until(220);
    s.order({ type: "override", submission: solution, verdict: "AC", reason: "the answer file is wrong" });
    s.order({ type: "answer", question: question.at(-1).id, toAll: true, quote: true, text: "Yes." });
    s.until(340);
    s.assertRepaired();
    assert.equal(s.describe(solution, s.far[0]), "AC at 200 s");
    assert.equal(s.ledger().administration.questions.get(question.at(-1).id).answers.length, 1);
    assert.deepEqual(
      s.notices.filter(({ type }) => type === "order-void"),
      [],
    );
  });

  test(`forks: protocol ${protocol}: a login is reset after a solve on the losing side: the team keeps its solve`, () => {
    const s = begin({ protocol });
    const [team, login] = [500, 501];
    const entry = { id: s.contest.keys.signer(team).id, displayName: "Team 1", enrolled: true };
    s.order({ type: "teams", teams: [{ ...entry, revision: 1 }] });
    s.cutUntil(260);
    s.until(200);
    const source = new TextEncoder().encode("// AC 50 1");
    const program = { problem: "p0", language: "cpp", filename: "a.cpp", companions: [], source };
    const message = s.sign(team, "submission", { ...program, nonce: new Uint8Array(16), at: s.state().now });
    s.command(0, { type: "present", message });
    s.submit(s.far[0]);
    s.until(220);
    s.order({ type: "teams", teams: [{ ...entry, revision: 2, login: s.contest.keys.signer(login).id }] });
    s.until(340);
    s.assertRepaired();
    assert.equal(s.describe(submissionIdOf(message)), "AC at 200 s");
    assert.equal(s.ledger().administration.teams.get(entry.id).revision, 2);
  });
}

for (const protocol of [6, PROTOCOL])
  test(`forks: protocol ${protocol}: the contest is ended early and finalized: that branch wins, and the other side's work is kept`, () => {
    const s = begin({ protocol, evaluators: "organizers" });
    s.cutUntil(260);
    s.until(200);
    s.order({ type: "extend", byMs: -3_390_000 });
    const unaware = s.submit(s.far[0]);
    s.until(230);
    s.order({ type: "finalize", force: true });
    s.until(250);
    assert.equal(s.ledger(s.near[0]).secrecy.rootKeys.size, 1, "a contestant has the keys");
    const { finalized } = s.ledger().administration;
    s.until(320);
    const withKeys = s.submit(s.near[0]);
    s.until(350);
    s.assertRepaired();
    assert.deepEqual(s.ledger(s.far[0]).administration.finalized, finalized);
    assert.deepEqual([s.describe(unaware), s.describe(withKeys)], ["AC at 201 s, practice", "AC at 320 s, practice"]);
    if (protocol === 6) assert.deepEqual(findingsOf(s), ["after-finalization"]);
  });

for (const [type, isFrozen] of [
  ["freeze", false],
  ["unfreeze", true],
]) {
  test(`forks: protocol 6: ${type} from a sage that did not know of the finalization leaves the final results public`, () => {
    const s = begin({ protocol: 6, sages: 3, participants: 6 });
    if (isFrozen) s.order({ type: "freeze" });
    s.cutUntil(260, [0, 1]);
    s.until(30);
    s.command(0, { type: "order", wish: { type: "notice", problem: null, text: "The network is down." } });
    s.until(200);
    s.order({ type: "extend", byMs: -3_390_000 });
    s.until(230);
    s.order({ type: "finalize", force: true });
    s.order({ type, force: true }, 2);
    s.until(320);
    s.assertRepaired();
    assert.notEqual(s.ledger(3).administration.finalized, null);
    assert.equal(hiddenFrom(s.ledger(3), s.state(3).now), null);
    assert.equal(s.ledger(3).administration.merges[0].failed.length, isFrozen ? 0 : 1);
  });
}

for (const protocol of [6, PROTOCOL])
  test(`forks: protocol ${protocol}: the contest is ended early on the losing side: it stays over, and the other side's solution counts`, () => {
    const s = begin({ protocol });
    s.cutUntil(260);
    s.until(200);
    s.order({ type: "extend", byMs: -3_390_000 });
    s.until(230);
    const [unaware, aware] = [s.submit(s.far[0]), s.submit(s.near[0])];
    s.until(320);
    s.assertRepaired();
    assert.equal(s.end(s.far[0]), 212);
    assert.deepEqual([s.describe(unaware), s.describe(aware)], ["AC at 230 s", "AC at 230 s, practice"]);
    assert.deepEqual([solvedBy(s, s.far[0]), solvedBy(s, s.near[0])], [1, 0]);
    if (protocol === 6) assert.deepEqual(findingsOf(s), ["after-end"]);
  });

test("forks: a window opens on the losing side: it keeps its start", () => {
  const s = begin({ evaluators: "organizers", manifest: { windowMs: 60_000 } });
  const [team] = s.near;
  s.cutUntil(280);
  s.until(200);
  s.command(team, { type: "start" });
  s.command(s.far[0], { type: "start" });
  s.until(240);
  const inTime = s.submit(team);
  s.until(320);
  const late = s.submit(team, "WA");
  s.until(340);
  s.assertRepaired();
  assert.equal(s.seconds(s.ledger().administration.timeline.starts[s.id(team)]), 200);
  assert.deepEqual([s.describe(inTime), s.describe(late)], ["AC at 240 s", "WA at 320 s, practice"]);
});

test("forks: a freeze on the losing side: both sides' verdicts are encrypted until it ends", () => {
  const s = begin({ evaluators: "organizers" });
  s.cutUntil(260);
  s.until(200);
  s.order({ type: "freeze" });
  s.until(230);
  const solutions = [s.submit(s.near[0]), s.submit(s.far[0])];
  s.until(340);
  s.assertRepaired();
  const described = () => solutions.map((id) => s.describe(id, s.near[1]));
  assert.deepEqual(described(), ["encrypted at 230 s", "encrypted at 230 s"]);
  s.order({ type: "unfreeze" });
  s.until(360);
  assert.deepEqual(described(), ["AC at 230 s", "AC at 230 s"]);
});

test("forks: protocol 6: tests are replaced on the losing side: a verdict from the old tests changes only by the rejudging", () => {
  const s = begin({ protocol: 6 });
  s.cutUntil(260);
  s.until(200);
  const [rejudged, kept] = [s.submit(s.near[0]), s.submit(s.near[1])];
  s.submit(s.far[0]);
  s.until(210);
  const bundle = "a".repeat(64);
  s.order({ type: "replace", problem: "p0", sealedBundle: bundle, package: null, key: bundle, reason: "" });
  const selection = { submission: rejudged, problem: null, language: null, verdict: null };
  const rejudging = s.order({ type: "rejudge", selection, reason: "" });
  s.until(230);
  s.order({ type: "rejudge-apply", rejudging });
  const digests = () => [rejudged, kept].map((id) => s.ledger().submissions.get(id).verdict.statement.digest);
  const before = digests();
  s.until(340);
  s.assertRepaired();
  assert.deepEqual(digests(), before);
  assert.equal(s.ledger().administration.rejudgings.get(rejudging).status, "applied");
});

for (const protocol of [6, PROTOCOL])
  test(`forks: protocol ${protocol}: the losing branch needs several parts: every command arrives, in order`, () => {
    const s = begin({ protocol });
    s.cutUntil(300);
    s.until(200);
    s.submit(s.far[0]);
    const texts = Array.from({ length: 70 }, (_, index) => `${index} `.padEnd(4000, "x"));
    for (const text of texts) s.order({ type: "notice", problem: null, text });
    s.until(340);
    s.assertRepaired();
    if (protocol === 6)
      assert.equal(s.notices.filter(({ type, seenBy }) => type === "fork-merged" && seenBy === 0).length, 3);
    assert.deepEqual(
      s.ledger(s.far[0]).administration.notices.map(({ text }) => text),
      texts,
    );
  });

test("forks: protocol 6: the report counts a pause that both branches have", () => {
  const s = begin({ protocol: 6 });
  s.cutUntil(260);
  s.until(200);
  s.submit(s.near[0]);
  s.submit(s.far[0]);
  s.until(259);
  s.order({ type: "pause", reason: "" });
  s.until(340);
  assert.deepEqual(
    s.merges().map(({ commands, merged }) => [commands, merged[0]?.command]),
    [[1, "pause"]],
  );
});

test("forks: protocol 7: a rejudging on the losing side either holds, or is reported as missed", () => {
  const s = begin();
  s.cutUntil(260);
  s.until(200);
  const id = s.submit(s.near[0]);
  s.submit(s.far[0]);
  s.until(210);
  const bundle = "a".repeat(64);
  s.order({ type: "replace", problem: "p0", sealedBundle: bundle, package: null, key: bundle, reason: "" });
  const selection = { submission: id, problem: null, language: null, verdict: null };
  const rejudging = s.order({ type: "rejudge", selection, reason: "" });
  s.until(230);
  s.order({ type: "rejudge-apply", rejudging });
  s.until(340);
  const submission = s.ledger().submissions.get(id);
  const isOnOldTests = submission.assignments.at(-1).revision === 0;
  assert.deepEqual(missedByRejudgings(s.ledger()), isOnOldTests ? [submission] : []);
});
