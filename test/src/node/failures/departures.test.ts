/** Members leave, join late and are banned, until only the sage is left to finish the contest. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { test } from "node:test";
import type { Status } from "../../../../sessions/index.ts";
import { ContestNetwork } from "../../../support/contest-network.ts";
import { run } from "../../../support/in-process.ts";
import { eventually } from "../../../support/eventually.ts";
import { openWorld } from "../../../support/world/index.ts";

test("a contest outlives all its contestants, and the organizer finalizes it alone", async (t) => {
  await openWorld(t);
  const network = await ContestNetwork.open(t, {
    participants: ["Ada", "Bob", "Cyd", "Dan"],
    timing: { recoveryMs: 20_000 },
  });
  const atSage = async (...args: string[]) => {
    const done = await run(...args, "--json", "--data-dir", network.at("sage"));
    assert.equal(done.code, 0, `${args.join(" ")}: ${done.stderr}${JSON.stringify(done.lines)}`);
    return done.lines.at(-1);
  };
  const status = async (): Promise<Status> => (await network.status("sage")) as unknown as Status;
  const lastVerdict = () => network.lines("sage").findLast(({ type }) => type === "verdict-settled");

  // Three of four machines are enough.
  await network.kill("Dan");
  await network.submit("Ada", "AC");
  await network.settled("sage", 1);

  // A late joiner sits on the council.
  network.start("Eve", "join", (await network.said("sage", "ready"))["invite"] as string, "--name", "Eve");
  await network.said("Eve", "roster");
  const eve = (await network.status("Eve"))?.node ?? "";
  await eventually("Eve is on the council", async () => (await status()).council.some((id) => id === eve), 60_000);

  // A ban takes her seat and her votes.
  await atSage("team", "ban", "Eve");
  await eventually("Eve is off the council", async () => (await status()).council.every((id) => id !== eve), 60_000);
  await network.submit("Bob", "WA");
  await network.settled("sage", 2);
  assert.doesNotMatch(JSON.stringify(lastVerdict()?.["voters"]), new RegExp(eve));

  // The sage cannot confirm a verdict whose source is only on machines that have crashed.
  await eventually("the sage has collected both sources", async () => {
    const { missing } = await atSage("export", "--archive", network.at("early.dikast"));
    return missing.length === 0;
  });

  // Everybody leaves, Ada right after her last submission. It counts at the time when the sage attested it.
  await Promise.all(["Bob", "Cyd", "Eve"].map((name) => network.kill(name)));
  // Her first submission was attested too if its receipt took over a second.
  const attestations = () => network.lines("Ada").filter(({ type }) => type === "submission-attested");
  const earlier = attestations().length;
  await network.submit("Ada", "WA");
  await eventually("the sage has attested it", () => attestations().length > earlier, 60_000);
  const attested = attestations()[earlier];
  await network.kill("Ada");
  await eventually("the sage has judged it", async () => (await status()).judged === 3, 200_000);
  assert.deepEqual(lastVerdict()?.["voters"], [(await status()).node]);
  const receipt = network
    .lines("sage")
    .findLast(({ type }) => type === "submission-accepted" || type === "submission-retimed");
  assert.equal(receipt?.["at"], attested["at"]);

  await atSage("contest", "end");
  await eventually("the contest is over", async () => (await status()).phase === "ended", 60_000);
  const finalized = await run("contest", "finalize", "--force", "--data-dir", network.at("sage"));
  assert.equal(finalized.code, 0, finalized.stderr);
  assert.match(finalized.stderr, /not heard since before the end: .*Ada/);
  await atSage("export", "--archive", network.at("contest.dikast"));
  assert.ok((await status()).final && existsSync(network.at("contest.dikast")));
  assert.equal((await run("audit", network.at("contest.dikast"))).code, 0);
});
