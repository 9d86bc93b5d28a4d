/** How long an irreversible step waits for the organizer's other machine, and what happens then. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { reasonOf } from "../../protocol/model/doubts.ts";
import { departuresOf } from "../../protocol/ledger/facts/decisions.ts";
import { AUTHORITY_KIND, encodeBody, hashOfText, signMessage } from "../../protocol/model/index.ts";
import { addLink } from "../../protocol/result/authority.ts";
import { changeDepartures } from "../../protocol/result/result.ts";
import { doubtsAbout, standingDoubts } from "../../sessions/guard/doubts.ts";
import { onSyncReport, onSyncRequest } from "../../sessions/guard/reports.ts";
import { holdForReports, mayPublishKeys, mayStartFinalTests, releaseCommands } from "../../sessions/guard/waiting.ts";
import { loneNode, MEMBERS, SAGES } from "./support/lone-node.ts";

const [LAPTOP, OTHER] = SAGES;
const TICK_MS = 50;

function organizer(signer = LAPTOP) {
  const node = loneNode(signer, { sages: [LAPTOP, OTHER].map(({ id }) => ({ id, addresses: [] })) });
  const { m, live, take } = node;
  const hearReport = (askedAt = m.now, from = OTHER) =>
    onSyncReport(m, live, { askedAt, head: live.chain.committed.head, unlogged: "nothing" }, from.id).code;
  const hold = (step, despite) => holdForReports(m, live, "request", { step, command: { type: step }, despite });
  /** Returns what becomes of the waiting command, and after how long. */
  function outcome() {
    for (let ms = TICK_MS; ms <= 10_000; ms += TICK_MS) {
      m.now += TICK_MS;
      const released = releaseCommands(m, live).get("request");
      if (released !== undefined) return [released.hasDoubts ? "signed with doubts" : "signed", ms];
      const [reply] = take("reply");
      if (reply !== undefined) return [`refused: ${reply.body.details.doubts.map(({ type }) => type).join()}`, ms];
    }
    return ["forgotten"];
  }
  return { ...node, hearReport, hold, outcome };
}

test("guard: the other machine is silent: it is asked every second, and after 5 s only finalizing goes ahead", () => {
  for (const step of ["final-tests", "unfreeze", "publish-keys", "finalize"]) {
    const { m, hold, outcome, sent } = organizer();
    assert.equal(hold(step), true);
    assert.deepEqual(outcome(), [step === "finalize" ? "signed with doubts" : "refused: silent", 5000], step);
    assert.deepEqual([sent().filter(({ kind }) => kind === "sync-request").length, m.guard.waiting.size], [5, 0]);
  }
});

test("guard: only the other machine's answer to this request lets the step through", () => {
  for (const [afterMs, from, expected] of [
    [0, OTHER, ["signed", TICK_MS]],
    [-1, OTHER, ["refused: silent", 5000]],
    [60_000, OTHER, ["refused: silent", 5000]],
    [0, MEMBERS[0], ["refused: silent", 5000]],
  ]) {
    const { m, hold, hearReport, outcome } = organizer();
    hold("unfreeze");
    hearReport(m.now + afterMs, from);
    assert.deepEqual(outcome(), expected);
  }
});

test("guard: a person has accepted the silence: the machine still gets a second, and other doubts are not covered", () => {
  for (const [copiedAt, expected] of [
    [null, ["signed", 1000]],
    [1, ["refused: silent,copied", 5000]],
  ]) {
    const { m, live, hold, outcome } = organizer();
    hold("unfreeze", doubtsAbout(m, live, "unfreeze", m.now).map(reasonOf));
    m.guard.copiedAt = copiedAt;
    assert.deepEqual(outcome(), expected);
  }
});

test("guard: the final tests need a fresh answer, and the organizer is told once that they have waited for 5 s", () => {
  const { m, live, hearReport, notices } = organizer();
  const dueSince = m.now;
  function after(ms) {
    m.now += ms;
    return [mayStartFinalTests(m, live, dueSince), ...notices().map(({ type }) => type)];
  }
  assert.deepEqual([4999, 1, 1].map(after), [[false], [false, "final-tests-withheld"], [false]]);
  hearReport();
  assert.deepEqual([m.timing.deadMs, 1].map(after), [[true], [false]]);
  live.ledger.secrecy.finalRuns.add("run");
  assert.deepEqual(after(0), [true], "the other problems only complete the step");
});

test("guard: the keys are published without asking again only after a finalization that the guard has cleared", () => {
  const { m, live, hearReport } = organizer();
  const mayPublishAfter = (finalized) => {
    live.ledger.administration.finalized = finalized;
    return mayPublishKeys(m, live, m.now);
  };
  assert.deepEqual([{ cleared: true }, {}].map(mayPublishAfter), [true, false]);
  hearReport();
  assert.equal(mayPublishAfter({}), true);
});

test("guard: a report goes only to a sage, and says if its machine is merging or runs from a copy", () => {
  const { m, live, sent } = organizer(OTHER);
  const reportTo = ({ id }) => {
    onSyncRequest(m, live, { at: 7 }, id);
    return sent().map(({ askedAt, unlogged, followsSince, copiedAt }) => [askedAt, unlogged, followsSince, copiedAt]);
  };
  assert.deepEqual([reportTo(MEMBERS[0]), reportTo(LAPTOP)], [[], [[7, "nothing", 0, undefined]]]);
  m.guard.copiedAt = 3;
  live.forks.review = {};
  assert.deepEqual(reportTo(LAPTOP), [[7, "commands", null, 3]]);
});

test("guard: a predecessor has named its last decision: the step waits until the log has the whole chain", () => {
  const { m, live } = loneNode(LAPTOP, { sages: [LAPTOP, OTHER].map(({ id }) => ({ id, addresses: [] })) });
  const [extension, notice] = ["extension", "notice"].map((name) => hashOfText(name));
  const transfer = {
    seat: OTHER.id,
    serial: 1,
    to: LAPTOP.id,
    addresses: [],
    at: m.now,
    roster: null,
    accepts: [notice],
  };
  const message = signMessage(OTHER, m.contest, AUTHORITY_KIND, encodeBody(AUTHORITY_KIND, transfer));
  const { result } = live.ledger.facts;
  const doubts = () => doubtsAbout(m, live, "final-tests", m.now).map(({ type }) => type);
  const log = (id, previous) => addLink(result.authority, { type: "decision", id, by: OTHER.id, at: m.now, previous });

  assert.ok(m.joining.seats.apply(message, m.config.verifier, m.contest));
  assert.deepEqual(doubts(), ["ahead"], "the hand-over is not logged yet");
  changeDepartures(result, departuresOf(m.joining.seats));
  log(notice, extension);
  assert.deepEqual(doubts(), ["ahead"], "the extension is missing");
  log(extension, null);
  assert.deepEqual(doubts(), []);
});

test("guard: a step waits while this machine merges a branch, although the other machine has answered", () => {
  const { live, hold, hearReport, outcome } = organizer();
  live.forks.review = {};
  hold("final-tests");
  hearReport();
  assert.deepEqual(outcome(), ["refused: merging", 5000]);
});

test("guard: the warning about a silent machine does not come in the contest's first 20 s", () => {
  const { m, live } = organizer();
  const warningsAfter = (ms) => {
    m.now = live.basis.startsAt + ms;
    return standingDoubts(m, live).map(({ type, node }) => [type, node]);
  };
  assert.deepEqual([0, 20_000, 600_000].map(warningsAfter), [[], [], [["silent", OTHER.id]]]);
});
