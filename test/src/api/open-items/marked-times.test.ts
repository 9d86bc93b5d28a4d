/** A council answers the laptop's polls without saying what it has, and dates a friend's solution back. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { PROTOCOL, submissionIdOf } from "../../../../protocol/model/index.ts";
import { signSubmission } from "../../../../protocol/model/submission-header.ts";
import { readingBatches } from "../../../../sim/contest/batches.ts";
import { EPOCH_MS } from "../../../../sim/index.ts";
import { openExam, PUBLIC_ROUND } from "./exam.ts";

const withoutReports = (event) => (event.message?.kind === "sightings" ? undefined : event);

async function withSilentCouncil(t) {
  const options = { pupils: 0, participants: 6, councilSize: 3, evaluators: "all", durationMs: 100_000 };
  const exam = await openExam(t, { ...PUBLIC_ROUND, ...options });
  const { s } = exam;
  const [team] = s.far;
  s.world.hosts[0].interceptors = [readingBatches({ name: "silence", inbound: withoutReports })];
  const send = (message) => s.world.hosts[s.leader()].receive(message.signer, "direct", message);
  const sign = (verdict, second, previous) => {
    const author = {
      signer: s.contest.keys.signer(team),
      contest: s.contest.contest,
      manifest: { protocol: PROTOCOL },
    };
    const source = new TextEncoder().encode(`// ${verdict} 50 ${second}`);
    const program = { problem: "p0", language: "cpp", filename: "a.cpp", companions: [], source };
    return signSubmission(author, { ...program, nonce: new Uint8Array(16), at: EPOCH_MS + second * 1000 }, previous)
      .message;
  };
  const attest = (message, second) => {
    const body = { submission: submissionIdOf(message), at: EPOCH_MS + second * 1000 };
    for (const member of s.far) send(s.sign(member, "attestation", body));
  };
  return { exam, s, send, sign, attest };
}

async function assertAskedAndRejected(exam, solution) {
  const describe = () => exam.s.describe(submissionIdOf(solution));
  assert.doesNotMatch(describe(), /practice/);
  await assert.rejects(exam.finalize(), /contestants' machines timed/);
  const preview = await exam.answer("vouched-times", "decline");
  assert.match(describe(), /practice/);
  assert.match(JSON.stringify(preview), /"before":\{"points":1.*"after":\{"points":0/);
}

for (const seconds of [[40], [41, 40]])
  test(`marked times: a late solution is attested for ${seconds.join(" s and ")} s: one answer rejects it`, async (t) => {
    const { exam, s, send, sign, attest } = await withSilentCouncil(t);
    s.until(108);
    const solution = sign("AC", 40);
    for (const second of seconds) {
      attest(solution, second);
      send(solution);
      exam.wait(5);
    }
    exam.wait(20);
    await assertAskedAndRejected(exam, solution);
  });

test("marked times: a late solution takes the time of a backdated program that names it: the organizer is asked", async (t) => {
  const { exam, s, send, sign, attest } = await withSilentCouncil(t);
  s.until(109);
  const solution = sign("AC", 97);
  const decoy = sign("CE", 98, submissionIdOf(solution));
  attest(decoy, 98);
  send(decoy);
  exam.wait(2);
  send(solution);
  exam.wait(25);
  await assertAskedAndRejected(exam, solution);
});

test("marked times: a late solution is backdated after finalizing: the organizer is asked before it is included", async (t) => {
  const { exam, s, send, sign, attest } = await withSilentCouncil(t);
  s.until(108);
  await exam.finalize();
  const solution = sign("AC", 40);
  attest(solution, 40);
  send(solution);
  exam.wait(25);
  assert.deepEqual(await exam.kinds(), ["vouched-times", "late-facts"]);
  await assert.rejects(exam.finalize(), /contestants' machines timed/);
  await exam.answer("vouched-times", "decline");
  assert.equal(s.ledger().facts.late.size, 0);
});
