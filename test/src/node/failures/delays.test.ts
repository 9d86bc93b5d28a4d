/** Neither an outage across the end of the contest nor slow machines cost a submission anything. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { RECEIPT_AGE_MAX_MS } from "../../../../protocol/ledger/receipts.ts";
import { run } from "../../../support/in-process.ts";
import { eventually } from "../../../support/eventually.ts";
import { repeats } from "../../../support/forms.ts";
import { openWorld } from "../../../support/world/index.ts";
import { ask, hasVerdicts, openPeers, statusOf, submit } from "./peers.ts";

const onlySubmissionOf = async (machine) => (await ask(machine, "submissions")).submission;

describe("delays", () => {
  it("an outage across the end: an attested submission counts, and the organizer accepts another", async (t) => {
    await openWorld(t);
    const { sage, nodes } = await openPeers(t, ["Ada", "Bob", "Cyd", "Dan"]);
    const [ada, bob, cyd, dan] = nodes;
    const endsAt = async () => (await ask(sage, "status")).status.endsAt;
    const cutSeconds = Math.floor(((await endsAt()) - Date.now()) / 1000) - 45;
    await ask(sage, "contest", "extend", `-${cutSeconds}s`);
    const end = await endsAt();

    // The council has no majority, but the sage attests Ada's submission. No one is there to attest Bob's.
    for (const node of [cyd, dan]) node.signal("SIGSTOP");
    const sentAt = Date.now();
    await submit(ada, "AC");
    const attested = await ada.said("submission-attested");
    sage.signal("SIGSTOP");
    // A claim is listed only if it changes a result, so this program has to be right.
    await submit(bob, "AC");
    assert.ok(Date.now() < end, "both have submitted in time");
    const isWarned = async () => /counts only if an organizer accepts it/.test((await statusOf(bob)).waits);
    await eventually("Bob is warned", isWarned, 30_000);
    // A leader that is still running has queued Bob's submission, and may date the receipt back by this much.
    await eventually("the contest is over", () => Date.now() > end + RECEIPT_AGE_MAX_MS + 1000, 90_000);
    for (const machine of [sage, cyd, dan]) machine.signal("SIGCONT");
    await hasVerdicts(ada, 2);
    await hasVerdicts(bob, 2);

    await eventually("Ada's counts", async () => !(await onlySubmissionOf(ada)).practice, 60_000);
    // If Ada or Bob leads, the receipt was proposed before the attestation and commits after the outage.
    const { receivedAt } = await onlySubmissionOf(ada);
    assert.ok(sentAt <= receivedAt && receivedAt <= attested.at, [sentAt, receivedAt, attested.at].join(" <= "));
    assert.equal((await onlySubmissionOf(bob)).practice, true);
    const { submission, claimedAt } = await bob.said("submission-delayed");
    const warnings = () => sage.lines("submission-delayed");
    await eventually("the organizer is warned", () => warnings().length > 0, 60_000);
    assert.deepEqual(
      warnings().map((warning) => warning.submission),
      [submission],
    );
    assert.match((await run("decide", "--data-dir", sage.root)).stdout, /1 submission of Bob .* missed the end/);
    await ask(sage, "decide", "--accept", "claimed-times");
    await eventually("Bob's counts", async () => !(await onlySubmissionOf(bob)).practice, 60_000);
    assert.equal((await onlySubmissionOf(bob)).receivedAt, claimedAt);
  });

  it(
    "judging takes longer than three timeouts: the verdict is late, and is not a judge error",
    repeats("test/sim/proving/outages.test.ts"),
    async (t) => {
      await openWorld(t);
      const timing = { assignmentMs: 12_000, evaluationSilentMs: 3000 };
      const [ada] = (await openPeers(t, ["Ada", "Bob", "Cyd"], { timing })).nodes;
      await submit(ada, "WA", `# @FAKE@ delay ${3 * timing.assignmentMs + 6000}\n`);
      const verdicts = () => ada.lines("verdict-settled", "dead-letter");
      await eventually("there is a verdict", () => verdicts().length > 0, 300_000);
      assert.deepEqual(
        verdicts().map(({ type, verdict, attempt }) => [type, verdict, attempt]),
        [["verdict-settled", "WA", 1]],
      );
      assert.ok((await onlySubmissionOf(ada)).attempt > 1, "the first attempt had timed out");
    },
  );
});
