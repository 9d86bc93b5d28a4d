/** In a rush, judges leave out the padding of guests' test results for the sage (load.md, "Batches"). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBody, fromHex } from "../../../protocol/model/index.ts";
import { openDetail } from "../../../protocol/model/secrecy.ts";
import { seenBy } from "../../../sessions/guests/view.ts";
import { submissionOf } from "../../../sessions/index.ts";
import { GUEST_KEYS_FROM } from "../../../sim/contest/scenario.ts";
import { channelIn } from "../../../sim/contest/secrets.ts";
import { signProgram } from "../../../sim/contest/signed-submission.ts";
import { begin } from "../forks/script.ts";
import { wait } from "./liars.ts";

const [SAGE, CONTESTANT, JUDGE] = [0, 1, 4];
const VERDICTS = ["AC", "WA", "CE"];
/** Every node counts as busy, so a few submissions make a rush. */
const TIMING = { heartbeatMs: 1000, suspectMs: 3000, deadMs: 7500, busyLoad: 0 };

/** The sage and a contestant serve guests, and one trusted judge does all the judging. */
function rush() {
  const guests = VERDICTS.map(() => ({ comesMs: 1e9, submissions: [] }));
  const members = { joining: "given", attended: "sages", participants: 3, jurors: 1, councilSize: 3, guests };
  const s = begin({ ...members, evaluators: "organizers", timing: TIMING });
  s.order({ type: "judge", node: s.id(JUDGE), trusted: true, name: "Judge" });
  for (const host of [SAGE, CONTESTANT]) s.command(host, { type: "serve-guests", pages: ["http://192.0.2.1"] });
  wait(s, 5);

  let reports = [];
  const watch = (host) => {
    const receive = s.world.hosts[host].receive.bind(s.world.hosts[host]);
    s.world.hosts[host].receive = (from, via, message, ...rest) => {
      const parts = message.kind === "batch" ? decodeBody("batch", message.body).parts : [message];
      for (const { kind, body } of parts) if (kind === "detail") reports.push({ host, bytes: body.length });
      return receive(from, via, message, ...rest);
    };
  };
  [SAGE, CONTESTANT].forEach(watch);

  let serial = 0;
  /** Each guest submits at the sage, and must be able to read her report there. Returns the lengths that travelled. */
  function submitAll() {
    reports = [];
    const submissions = VERDICTS.map((verdict, index) => {
      const signer = s.contest.keys.signer(GUEST_KEYS_FROM + index);
      const program = { signer, at: s.state().now, serial: (serial += 1), verdict, costMs: 10 ** index };
      const replies = s.command(SAGE, { type: "present", message: signProgram(s.contest, s.ledger(), program) });
      return { guest: signer.id, replies };
    });
    wait(s, 5);

    for (const { guest, replies } of submissions) {
      const [{ submission }] = replies;
      const sealed = fromHex(submissionOf(seenBy(s.state(), guest), submission).sealedDetail);
      const channel = channelIn(s.contest.scenario, s.contest.contest, "p0", guest);
      assert.equal(openDetail(channel, submission, sealed)?.submission, submission);
    }
    const lengthsAt = (node) => [...new Set(reports.filter(({ host }) => host === node).map(({ bytes }) => bytes))];
    return { sage: lengthsAt(SAGE), contestant: lengthsAt(CONTESTANT) };
  }
  return { ...s, submitAll };
}

test("trimmed reports: the sage gets short ones of one length, also after the judge restarts and forgets its request", () => {
  const s = rush();
  const [padded] = s.submitAll().sage;
  assert.ok(padded > 20_000);
  assert.deepEqual(s.submitAll(), { sage: [2560], contestant: [padded] });

  s.world.crash(JUDGE);
  s.world.start(JUDGE);
  wait(s, 20);
  assert.deepEqual(s.submitAll().sage, [padded]);
  assert.deepEqual(s.submitAll(), { sage: [2560], contestant: [padded] });
});

test("trimmed reports: a contestant who serves guests asks for them too, and still gets the padding", () => {
  const s = rush();
  const [padded] = s.submitAll().contestant;
  s.world.hosts[JUDGE].receive(s.id(CONTESTANT), "direct", s.sign(CONTESTANT, "trim-request", {}));
  wait(s, 1);
  assert.deepEqual(s.submitAll(), { sage: [2560], contestant: [padded] });
});

test("trimmed reports: a judge ignores the request, as 0.10.0 does: the guests still read their results", () => {
  const s = rush();
  const judge = s.world.hosts[JUDGE];
  const receive = judge.receive.bind(judge);
  judge.receive = (from, via, message, ...rest) =>
    receive(from, via, message.kind === "trim-request" ? { ...message, kind: "unheard-of" } : message, ...rest);
  const first = s.submitAll();
  assert.deepEqual(s.submitAll(), first);
});
