/** The laptop is off for two minutes. Two guests solve the problem first, and a node a minute later. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { boardOf, differenceText } from "../../../../protocol/contest/index.ts";
import { compareResults } from "../../../../protocol/ledger/comparison/compare.ts";
import { recoveryKeyOf } from "../../../../sim/contest/standbys.ts";
import { signRemoval } from "../../../../sim/faults/removal.ts";
import { previewLines } from "../../../../src/api/views/index.ts";
import { openExam, PUBLIC_ROUND } from "./exam.ts";

async function afterOutage(t) {
  const exam = await openExam(t, { ...PUBLIC_ROUND, pupils: 3, participants: 3, durationMs: 400_000 });
  const [ann, ben, cyd] = exam.pupils;
  exam.s.world.crash(0);
  exam.wait(10);
  for (const guest of [ann, ben, cyd]) guest.sign();
  exam.wait(60);
  exam.s.submit(1);
  exam.wait(50);
  await exam.restart();
  exam.wait(5);
  for (const guest of [ann, ben]) guest.deliver();
  exam.wait(20);
  const decisions = async () =>
    (await exam.call("open-items", { previews: true, joinsOutages: true })).items.filter(
      ({ isWaiting, kind }) => !isWaiting && kind !== "running",
    );
  const rankOf = ({ id }) => boardOf(exam.s.ledger().standings, null).rows.find(({ team }) => team === id).rank;
  return { exam, ann, cyd, decisions, rankOf, end: exam.s.end() };
}

test("outage: nodes and guests are affected: one decision shows the ranks, and counts everyone's work from its sending", async (t) => {
  const { exam, ann, decisions, rankOf, end } = await afterOutage(t);
  const items = await decisions();
  const kindsForScripts = (await exam.call("open-items", {})).items.map(({ kind }) => kind);
  assert.ok(kindsForScripts.includes("claimed-times") && !kindsForScripts.includes("outage"), kindsForScripts.join());
  assert.deepEqual(
    items.map(({ kind, parts }) => [kind, parts?.map((part) => part.kind)]),
    [["outage", ["lost-time", "vouched-times", "claimed-times", "claimed-times"]]],
  );
  assert.ok(previewLines(items[0].accept.preview).includes("guest 0: penalty 2 → 0, rank 2 → 1"));
  await exam.answer(items, "accept");
  assert.deepEqual([rankOf(ann), rankOf({ id: exam.s.id(1) }), await decisions()], [1, 3, []]);
  assert.ok(exam.s.end() > end + 100);
});

test("outage: it is declined: nothing stays open, and the results say that the delay cost a rank", async (t) => {
  const { exam, ann, decisions, rankOf, end } = await afterOutage(t);
  await exam.answer(await decisions(), "decline");
  assert.deepEqual([rankOf(ann), exam.s.end(), await decisions()], [2, end, []]);
  const delay = compareResults(exam.s.ledger()).differences.find(({ team }) => team === ann.id);
  assert.match(differenceText(delay), /rank 2, but 1 by the teams' own times$/);
});

test("outage: it is accepted after the end: the contest stays over, and a claim that came much later is separate", async (t) => {
  const { exam, ann, cyd, decisions, rankOf, end } = await afterOutage(t);
  exam.wait(150);
  cyd.deliver();
  exam.wait(100);
  await exam.answer(
    (await decisions()).filter(({ kind }) => kind === "outage"),
    "accept",
  );
  assert.deepEqual([rankOf(ann), exam.s.end()], [1, end]);
  assert.deepEqual(
    (await decisions()).map(({ teams }) => teams),
    [[cyd.id]],
  );
});

test("outage: a script answers its parts by their kinds: each does what it did alone", async (t) => {
  const { exam, ann, decisions, rankOf, end } = await afterOutage(t);
  await exam.answer("lost-time", "decline");
  assert.ok((await exam.kinds()).includes("vouched-times"));
  await exam.answer("claimed-times", "accept");
  assert.deepEqual([rankOf(ann), exam.s.end()], [1, end]);
  assert.deepEqual(await decisions(), [], "the node is third now, whichever time counts");
});

test("outage: a time that only the council has seen changes a rank: finalizing waits until it is rejected", async (t) => {
  const exam = await openExam(t, { ...PUBLIC_ROUND, pupils: 0, participants: 3, durationMs: 200_000 });
  exam.s.world.crash(0);
  exam.wait(20);
  const id = exam.s.submit(1);
  exam.wait(100);
  await exam.restart();
  exam.wait(10);
  exam.s.submit(2);
  exam.wait(110);
  const sentAt = exam.s.ledger().submissions.get(id).at;
  assert.deepEqual(await exam.kinds(), ["vouched-times"]);
  await assert.rejects(exam.finalize(), /contestants' machines timed 1 submission/);
  await exam.answer("vouched-times", "decline");
  assert.ok(exam.s.ledger().submissions.get(id).at > sentAt + 90_000);
  const [claim] = await exam.list();
  assert.deepEqual([claim.kind, claim.suggested], ["claimed-times", "decline"], "the team can still be believed alone");
  await exam.answer([claim], "decline");
  await exam.finalize();
  assert.notEqual(exam.s.ledger().administration.finalized, null);
});

test("outage: the laptop loses its network, and stamps a guest's work meanwhile: no one is asked about its clock", async (t) => {
  const exam = await openExam(t, { ...PUBLIC_ROUND, pupils: 1, participants: 5, durationMs: 400_000 });
  const [ann] = exam.pupils;
  exam.s.cutUntil(100, [0]);
  exam.wait(5);
  const [sentAt, id] = [exam.now(), ann.sign()];
  ann.deliver();
  exam.wait(110);
  assert.ok(exam.s.ledger().submissions.get(id).at - sentAt < 5000);
  assert.equal((await exam.call("time-records", {})).records.disagreements.length, 1);
  assert.ok(!(await exam.kinds()).includes("clocks"));
});

test("lock-out: a team has only that machine's attestation: it counts and is listed, until one answer rejects it", async (t) => {
  const standby = { sages: 2, appointed: { 1: "standby" } };
  const exam = await openExam(t, { ...PUBLIC_ROUND, ...standby, pupils: 0, participants: 5, durationMs: 400_000 });
  const { s } = exam;
  const team = [2, 3, 4, 5, 6].find((node) => node !== s.leader());
  const [sentAt, backAt] = [exam.now(), s.world.now / 1e6 + 90];
  s.cutUntil(backAt, [1, team]);
  const id = s.submit(team);
  s.submit(s.leader());
  exam.wait(8);
  s.world.crash(1);
  const key = recoveryKeyOf(s.contest.scenario, s.contest.keys.signer);
  assert.ok(signRemoval({ type: "replace-key", removed: 1 }, s.world.hosts[0], s.state(), s.contest.keys, key));
  exam.wait(120);
  const delayMs = () => s.ledger().submissions.get(id).at - sentAt;
  assert.ok(delayMs() < 5000, `${delayMs()} ms`);
  const item = (await exam.list()).find(({ kind }) => kind === "vouched-times");
  assert.match(item.text, /is locked out, and no other machine confirms the time of 1 submission/);
  assert.deepEqual([item.blocksFinalizing, item.suggested], [true, "decline"]);

  await exam.answer([item], "decline");
  assert.ok(delayMs() > 80_000, `${delayMs()} ms`);
  const [{ machine, from, isRejected }] = (await exam.call("time-records", {})).records.outages;
  assert.equal(isRejected, true);
  s.order({ type: "reject-outage", machine, from, out: false, reason: "" });
  assert.ok(delayMs() < 5000, "it can be undone");
});

test("outage: it costs a guest no penalty minute: giving the time back still counts her work from its sending", async (t) => {
  const exam = await openExam(t, { ...PUBLIC_ROUND, pupils: 1, participants: 3, durationMs: 400_000 });
  const [ann] = exam.pupils;
  exam.wait(45);
  exam.s.world.crash(0);
  exam.wait(2);
  const [sentAt, id] = [exam.now(), ann.sign()];
  exam.wait(40);
  await exam.restart();
  exam.wait(3);
  ann.deliver();
  exam.wait(20);
  assert.ok(!(await exam.kinds()).includes("claimed-times"));
  await exam.answer("lost-time", "accept");
  assert.equal(exam.s.ledger().submissions.get(id).at, sentAt);
});

test("outage: a page that polls is sent only the first team of each item", async (t) => {
  const { exam } = await afterOutage(t);
  const outageFor = async (isPolled) =>
    (await exam.call("open-items", { joinsOutages: true, isPolled })).items.find(({ kind }) => kind === "outage");
  const [whole, polled] = [await outageFor(false), await outageFor(true)];
  assert.ok(whole.teams.length > 1);
  assert.deepEqual([polled.id, polled.text, polled.teams], [whole.id, whole.text, whole.teams.slice(0, 1)]);
  assert.ok(polled.parts.every(({ teams }) => teams.length <= 1));
});
