/** Neither an outage across the end of the contest nor slow machines cost a submission anything. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { RECEIPT_AGE_MAX_MS } from "../../../../protocol/ledger/receipts.ts";
import { run } from "../../../support/in-process.ts";
import { ContestNetwork } from "../../../support/contest-network.ts";
import { eventually } from "../../../support/eventually.ts";
import { repeats } from "../../../support/forms.ts";
import { openWorld } from "../../../support/world/index.ts";

async function at(network, name, ...args) {
  const done = await run(...args, "--json", "--data-dir", network.at(name));
  assert.equal(done.code, 0, `${args.join(" ")}: ${done.stderr}${JSON.stringify(done.lines)}`);
  return done.lines.at(-1);
}

async function onlySubmissionOf(network, name) {
  return (await at(network, name, "submissions")).submission;
}

describe("delays", () => {
  it("an outage across the end: an attested submission counts, and the organizer accepts another", async (t) => {
    await openWorld(t);
    const network = await ContestNetwork.open(t, { participants: ["Ada", "Bob", "Cyd", "Dan"] });
    const endsAt = async () => (await at(network, "sage", "status")).status.endsAt;
    const cutSeconds = Math.floor(((await endsAt()) - Date.now()) / 1000) - 45;
    await at(network, "sage", "contest", "extend", `-${cutSeconds}s`);
    const end = await endsAt();

    // The council has no majority, but the sage attests Ada's submission. No one is there to attest Bob's.
    for (const name of ["Cyd", "Dan"]) network.signal(name, "SIGSTOP");
    const sentAt = Date.now();
    await network.submit("Ada", "AC");
    const attested = await network.said("Ada", "submission-attested");
    network.signal("sage", "SIGSTOP");
    // A claim is listed only if it changes a result, so this program has to be right.
    await network.submit("Bob", "AC", "// @FAKE@ print hello\n");
    assert.ok(Date.now() < end, "both have submitted in time");
    const isWarned = async () => /counts only if an organizer accepts it/.test((await network.status("Bob")).waits);
    await eventually("Bob is warned", isWarned, 30_000);
    // A leader that is still running has queued Bob's submission, and may date the receipt back by this much.
    await eventually("the contest is over", () => Date.now() > end + RECEIPT_AGE_MAX_MS + 1000, 90_000);
    for (const name of ["sage", "Cyd", "Dan"]) network.signal(name, "SIGCONT");
    await network.settled("Ada", 2);
    await network.settled("Bob", 2);

    await eventually("Ada's counts", async () => !(await onlySubmissionOf(network, "Ada")).practice, 60_000);
    // If Ada or Bob leads, the receipt was proposed before the attestation and commits after the outage.
    const { receivedAt } = await onlySubmissionOf(network, "Ada");
    assert.ok(sentAt <= receivedAt && receivedAt <= attested.at, [sentAt, receivedAt, attested.at].join(" <= "));
    assert.equal((await onlySubmissionOf(network, "Bob")).practice, true);
    const { submission, claimedAt } = await network.said("Bob", "submission-delayed");
    const warnings = () => network.lines("sage").filter(({ type }) => type === "submission-delayed");
    await eventually("the organizer is warned", () => warnings().length > 0, 60_000);
    assert.deepEqual(
      warnings().map((warning) => warning.submission),
      [submission],
    );
    assert.match(
      (await run("decide", "--data-dir", network.at("sage"))).stdout,
      /1 submission of Bob .* missed the end/,
    );
    await at(network, "sage", "decide", "--accept", "claimed-times");
    await eventually("Bob's counts", async () => !(await onlySubmissionOf(network, "Bob")).practice, 60_000);
    assert.equal((await onlySubmissionOf(network, "Bob")).receivedAt, claimedAt);
  });

  it(
    "judging takes longer than three timeouts: the verdict is late, and is not a judge error",
    repeats("test/sim/proving/outages.test.ts"),
    async (t) => {
      await openWorld(t);
      const timing = { assignmentMs: 12_000, evaluationSilentMs: 3000 };
      const network = await ContestNetwork.open(t, { participants: ["Ada", "Bob", "Cyd"], timing });
      await network.submit("Ada", "WA", `// @FAKE@ delay ${3 * timing.assignmentMs + 6000}\n`);
      const verdicts = () => network.lines("Ada").filter(({ type }) => /^(verdict-settled|dead-letter)$/.test(type));
      await eventually("there is a verdict", () => verdicts().length > 0, 300_000);
      assert.deepEqual(
        verdicts().map(({ type, verdict, attempt }) => [type, verdict, attempt]),
        [["verdict-settled", "WA", 1]],
      );
      assert.ok((await onlySubmissionOf(network, "Ada")).attempt > 1, "the first attempt had timed out");
    },
  );
});
