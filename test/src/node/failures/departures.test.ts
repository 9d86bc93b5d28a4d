/** Members leave, join late and are banned, until only the sage is left to finish the contest. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { test } from "node:test";
import { run } from "../../../support/in-process.ts";
import { eventually } from "../../../support/eventually.ts";
import { openWorld } from "../../../support/world/index.ts";
import { ask, hasVerdicts, openPeers, statusOf, submit } from "./peers.ts";

test("a contest outlives all its contestants, and the organizer finalizes it alone", async (t) => {
  const world = await openWorld(t);
  const timing = { recoveryMs: 20_000 };
  const { sage, nodes, invite, machine } = await openPeers(t, ["Ada", "Bob", "Cyd", "Dan"], { timing });
  const [ada, bob, cyd, dan, eve] = [...nodes, machine("Eve")];
  const atSage = async (...args) => await ask(sage, ...args);
  const status = async () => await statusOf(sage);
  const lastVerdict = () => sage.lines("verdict-settled").at(-1);

  // Three of four machines are enough.
  await dan.kill();
  await submit(ada, "AC");
  await hasVerdicts(sage, 1);

  // A late joiner sits on the council.
  await eve.start(["join", invite, "--name", "Eve"]);
  await eve.said("roster");
  const { node: eveId } = await statusOf(eve);
  await eventually("Eve is on the council", async () => (await status()).council.some((id) => id === eveId), 60_000);

  // A ban takes her seat and her votes.
  await atSage("team", "ban", "Eve");
  await eventually("Eve is off the council", async () => (await status()).council.every((id) => id !== eveId), 60_000);
  await submit(bob, "WA");
  await hasVerdicts(sage, 2);
  assert.doesNotMatch(JSON.stringify(lastVerdict()?.["voters"]), new RegExp(eveId));

  // The sage cannot confirm a verdict whose source is only on machines that have crashed.
  await eventually("the sage has collected both sources", async () => {
    const { missing } = await atSage("export", "--archive", world.at("early.dikast"));
    return missing.length === 0;
  });

  // Everybody leaves, Ada right after her last submission. It counts at the time when the sage attested it.
  await Promise.all([bob, cyd, eve].map((node) => node.kill()));
  // Her first submission was attested too if its receipt took over a second.
  const attestations = () => ada.lines("submission-attested");
  const earlier = attestations().length;
  await submit(ada, "WA");
  await eventually("the sage has attested it", () => attestations().length > earlier, 60_000);
  const attested = attestations()[earlier];
  await ada.kill();
  await eventually("the sage has judged it", async () => (await status()).judged === 3, 200_000);
  assert.deepEqual(lastVerdict()?.["voters"], [(await status()).node]);
  const receipt = sage.lines("submission-accepted", "submission-retimed").at(-1);
  assert.equal(receipt?.["at"], attested["at"]);

  await atSage("contest", "end");
  await eventually("the contest is over", async () => (await status()).phase === "ended", 60_000);
  const finalized = await run("contest", "finalize", "--force", "--data-dir", sage.root);
  assert.equal(finalized.code, 0, finalized.stderr);
  assert.match(finalized.stderr, /not heard since before the end: .*Ada/);
  await atSage("export", "--archive", world.at("contest.dikast"));
  assert.ok((await status()).final && existsSync(world.at("contest.dikast")));
  assert.equal((await run("audit", world.at("contest.dikast"))).code, 0);
});
