/** Individual windows and overrides in a world. Everything that a node stored or received is searched for leaks. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { openSealed } from "../../../../src/node/packing/index.ts";
import { serveApi } from "../../../../src/servers/socket/index.ts";
import { run } from "../../../support/in-process.ts";
import { problemFiles, RIGHT, startContest, WRONG } from "./contest.ts";
import { snoop } from "./snoop.ts";
import { openWorld } from "../../../support/world/index.ts";

const statement = (text: string) => `\\problemname{Sum}\n${text}\n`;
const ignore = () => {};
const program = (text: string) => ({
  problem: "a",
  language: "python3",
  filename: "a.py",
  source: Buffer.from(text).toString("base64"),
});

test("homework: nothing opens a statement before the own start, not even replaced tests", async (t) => {
  await openWorld(t);
  const files = {
    "contest/a/problem_statement/problem.en.tex": statement("Count the marmots."),
    "contest/a/attachments/hint.txt": "a hint\n",
    "fixed/contest.yaml": "problems: [a]\n",
    ...problemFiles("a", "fixed"),
    "fixed/a/problem_statement/problem.en.tex": statement("Count the wombats."),
  };
  const contest = await startContest(t, "duration: 7d\nindividual_window: 1h\n", 3, files);
  const { network, until, api, ledger, root } = contest;
  const [early, idle] = [await contest.guestAt("sage"), await contest.guestAt("p2")];
  await contest.open();
  const dikast = async (name: string, ...args: readonly string[]) => {
    const dataDirectory = path.join(root, name);
    const socket = await serveApi({ node: network.node(name), dataDirectory, version: "1", onStop: ignore });
    try {
      return await run(...args, "--data-dir", dataDirectory);
    } finally {
      await socket.close();
    }
  };
  const reads = async (name: string, word: string) =>
    JSON.stringify((await api(name).ask("problem-page", { problem: "a" }).catch(ignore)) ?? "").includes(word);
  await until("the sage has the statement", async () => await reads("sage", "marmots"));

  assert.match((await dikast("p1", "begin")).stdout, /your time has started, and ends at/);
  await until("p1 has the statement", async () => await reads("p1", "marmots"));
  assert.equal((await contest.judged("p1", "a", RIGHT)).verdict, "AC");
  await api("sage").ask("order", { wish: { type: "notice", problem: "a", text: "They hibernate." } });

  const events = [];
  t.after(early.listen((event) => events.push(event), ignore));
  await until("the guest listens", () => events.length > 0);
  await contest.judged("p1", "b", WRONG);
  await assert.rejects(early.ask("problem-page", { problem: "a" }, ignore), { code: "DIKAST_NOT_STARTED" });
  await assert.rejects(early.ask("log", { from: 0 }, ignore), { code: "DIKAST_NOT_STARTED" });
  await assert.rejects(early.ask("submit", program(RIGHT), ignore), { code: "DIKAST_NOT_STARTED" });
  const told = await Promise.all(["standings", "board", "clarifications"].map((name) => early.ask(name, {}, ignore)));
  assert.doesNotMatch(JSON.stringify([told, events]), /"AC"|"WA"|hibernate/);
  await assert.rejects(idle.ask("start-window", {}, ignore), /start at the organizer's address/);

  await early.ask("start-window", {}, ignore);
  const { page } = await early.ask("problem-page", { problem: "a" }, ignore);
  assert.match(JSON.stringify([page, await early.ask("standings", {}, ignore)]), /marmots.*"AC"/);
  const statusOf = async (folder: string) =>
    await early.files.read(`/files/${folder}/attachments/hint.txt`).then(
      () => "sent",
      ({ code }) => code,
    );
  assert.deepEqual(
    [await statusOf("a"), await statusOf("a~0"), await statusOf(page.folder)],
    ["DIKAST_NOT_FOUND", "DIKAST_NOT_FOUND", "sent"],
  );

  await api("sage").ask("exchange-tests", { problem: "a", folder: path.join(root, "fixed") });
  await until("p1 has the new statement", async () => await reads("p1", "wombats"));
  const [{ sealedBundle, key }] = ledger("p1").administration.revisions.get("a");
  // A modified node can fetch any bundle.
  void network.node("p2").library.keep([sealedBundle], 0);
  await contest.fetched("p2");
  await until("p2 has the new bundle", async () => await network.node("p2").archived.files.isComplete(sealedBundle));
  const chunks = network.node("p2").archived.files.chunks(sealedBundle);
  await assert.rejects(openSealed(chunks, key, path.join(root, "opened")), "the logged key alone opens nothing");
  const loot = async (name: string) => (await snoop(network, root, name, contest.received.get(name))).text;
  assert.doesNotMatch(await loot("p2"), /marmots|wombats/);
  assert.match(await loot("p1"), /marmots/, "the search finds what a node can read");

  await network.stop("p1");
  await network.startParticipant("p1");
  await until("p1 has the new statement after a restart", async () => await reads("p1", "wombats"));
  await api("p2").ask("start-window", {});
  await until("p2 has the new statement", async () => await reads("p2", "wombats"));

  assert.match((await dikast("sage", "team", "extra-time", "p1", "30m")).stdout, /p1 has .*30.* of extra time/);
  assert.match((await dikast("sage", "team", "extra-time")).stdout, /p3 +not started/);
  await until("p1 has its extra time", () => network.node("p1").status().durationMs === 90 * 60_000);
  const keys = new Map(network.node("sage").organized.problemKeys.map((each) => [each.problem, each.key]));
  assert.deepEqual((await contest.audit("sage", keys)).outcomes, ["equal", "equal"]);
});

test("override: during a secret freeze only the team can read it, and afterwards it counts", async (t) => {
  await openWorld(t);
  const contest = await startContest(t, "evaluators: organizers\nduration: 1h\nscoreboard_freeze_duration: 1h\n", 2);
  const { network, order, until, ledger, root } = contest;
  const guest = await contest.guestAt("p2");
  await contest.open();
  const own = (await contest.judged("p1", "a", WRONG)).submission;
  const guests = (await guest.ask("submit", program(WRONG), ignore)).submission;
  await until("both are judged", () => ledger("sage").judged === 2);
  for (const submission of [own, guests])
    await order({ type: "override", submission, verdict: "AC", reason: "an ambiguous statement" });
  await until("the others have the log", () =>
    ["p1", "p2"].every((name) => ledger(name).submissions.get(guests).sealedOverride),
  );

  const expected = { verdict: "AC", override: { reason: "an ambiguous statement", judged: { verdict: "WA" } } };
  assert.partialDeepStrictEqual((await contest.api("p1").ask("submission", { submission: own })).submission, expected);
  assert.partialDeepStrictEqual((await guest.ask("submission", { submission: guests }, ignore)).submission, expected);
  assert.equal((await contest.api("sage").ask("orders", {})).orders[0].text, "an ambiguous statement");
  await contest.fetched("p2");
  assert.doesNotMatch((await snoop(network, root, "p2", contest.received.get("p2"))).text, /ambiguous/);

  await contest.end();
  await order({ type: "finalize", withholdKeys: false });
  await order({ type: "unfreeze" });
  const solved = async () => (await network.board("p2")).rows.filter((row) => row.solved === 1).length;
  await until("the rival sees both overrides", async () => (await solved()) === 2);
  await until("the keys are published", () => ledger("sage").secrecy.rootKeys.size > 0);
  const audited = await contest.audit();
  assert.deepEqual([audited.outcomes, audited.log.boardHash], [["equal", "equal"], audited.log.finalized.board]);
});
