/** What an organizer does in a contest with secrets, in a world. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { fromHex } from "../../../../protocol/model/index.ts";
import { parseInvite } from "../../../../src/node/config/index.ts";
import { run } from "../../../support/in-process.ts";
import { sized } from "../../../support/forms.ts";
import { ANSWERS, problemFiles, RIGHT, startContest, WRONG } from "./contest.ts";
import { snoop } from "./snoop.ts";
import { openWorld } from "../../../support/world/index.ts";

test("secrecy: judges come and go, tests are replaced, and the keys are withheld", async (t) => {
  await openWorld(t);
  const fixed = {
    "fixed/contest.yaml": "problems: [a]\n",
    ...problemFiles("a", "fixed"),
    "fixed/a/data/secret/1.in": "2 1\n",
    "fixed/a/data/secret/1.ans": "3\n",
  };
  const contest = await startContest(t, "evaluators: organizers\n", 3, fixed);
  const { network, order, until, ledger, api, judged } = contest;
  const idOf = (name: string) => network.node(name).id;
  const states = async () => (await api("sage").ask("judges", {})).judges.map(({ name, state }) => `${name} ${state}`);

  const invite = parseInvite((await api("sage").ask("judges", {})).invite ?? "");
  await network.startOther("invited", "observer", typeof invite === "string" ? assert.fail(invite) : invite.token);
  await network.startOther("stranger", "observer", "judge-00000000000000000000000000000000");
  await network.startOther("spare", "juror");
  await until("the sage lists both", async () => (await states()).length === 3);
  assert.deepEqual(await states(), ["sage sage", "invited planned", "spare candidate"]);
  await contest.open();
  await until("the invited judge has the keys", () => network.node("invited").state.secrets.keys.size === 4);
  assert.equal(network.node("stranger").state.secrets.keys.size + network.node("spare").state.secrets.keys.size, 0);
  await assert.rejects(order({ type: "judge", node: idOf("p1"), trusted: true, name: "p1" }), /contestant/);
  await assert.rejects(api("sage").ask("hand-over", { to: idOf("p1") }), /competes/);

  await contest.fetched("invited");
  await network.stop("sage");
  const wrong = await judged("p1", "a", WRONG);
  assert.deepEqual([wrong.verdict, wrong.voters], ["WA", [idOf("invited")]]);
  await network.restartSage();
  await until("the sage has caught up", () => network.node("sage").status().judged === 1);
  await order({ type: "judge", node: idOf("invited"), trusted: false, name: "invited" });

  await network.stop("sage");
  const waiting = await network.submit("p2", "a", "python3", RIGHT);
  await until("the submitter is told why it waits", () =>
    /no trusted judge/.test(network.node("p2").status().waits ?? ""),
  );
  assert.equal(ledger("p2").submissions.get(waiting)?.assignments.length, 1, "waiting costs no attempt");
  await network.restartSage();
  const right = await network.verdict("p2", waiting);
  assert.deepEqual([right.verdict, right.voters], ["AC", [idOf("sage")]]);

  await api("p1").ask("dispute", { submission: wrong.submission, reason: "it is right" });
  await until("the dispute is heard", () => ledger("p1").disputes.heard[0]?.outcome === "upheld");

  await api("sage").ask("hand-over", { to: idOf("spare") });
  await until("the log has the hand-over", () => network.node("spare").organizing.isOrganizer);
  await api("spare").ask("exchange-tests", { problem: "a", folder: path.join(contest.root, "fixed") });
  await network.stop("sage");
  const selection = { submission: null, problem: "a", language: null, verdict: null };
  const { id: rejudging } = await order({ type: "rejudge", selection, reason: "" }, "spare");
  await until("both are rejudged", () => ledger("spare").administration.rejudgings.get(rejudging)?.status === "judged");
  await order({ type: "rejudge-apply", rejudging }, "spare");
  assert.equal(ledger("spare").submissions.get(wrong.submission)?.verdict?.statement.verdict, "AC");
  assert.equal(network.node("invited").state.secrets.keys.size, 4, "a removed judge gets no new keys");

  await contest.end("spare");
  await order({ type: "finalize", withholdKeys: true }, "spare");
  const open = await contest.audit("spare");
  assert.deepEqual(open.outcomes, []);
  assert.match(open.remarks.join(), /keys of A, B are not published/);
  assert.equal(network.node("spare").status().secrecy?.keys, "withheld");
  const keys = new Map(network.node("spare").organized?.problemKeys.map(({ problem, key }) => [problem, key]));
  assert.deepEqual((await contest.audit("spare", keys)).outcomes, ["equal", "equal"]);
  await assert.rejects(contest.audit("spare", new Map([["a", fromHex("01".repeat(32))]])), /another contest/);
  assert.match((await run("similar", open.file)).stderr, /encrypted/);
  await order({ type: "publish-keys" }, "spare");
  const similar = await run("similar", (await contest.audit("spare")).file);
  assert.deepEqual([similar.code, /2 solutions/.test(similar.stdout)], [0, true], similar.stdout + similar.stderr);
});

for (const level of sized(["all"], ["all", "solvers"])) {
  test(`secrecy: evaluators: ${level}: final tests stay encrypted until the end, and then decide`, async (t) => {
    await openWorld(t);
    const final = {
      "contest/a/data/secret/final/1.in": `${Number(ANSWERS.final) - 7} 7\n`,
      "contest/a/data/secret/final/1.ans": `${ANSWERS.final}\n`,
    };
    const contest = await startContest(t, `evaluators: ${level}\nfinal_tests: final\n`, 3, final);
    const { network, order, until, ledger, judged } = contest;
    await contest.open();
    const table = `# @FAKE@ when 1 2: print 3\n# @FAKE@ when ${Number(ANSWERS.a) - 1}: print ${ANSWERS.a}\n`;
    const before = [await judged("p1", "a", RIGHT), await judged("p2", "a", table)];
    assert.deepEqual(
      before.map(({ verdict }) => verdict),
      ["AC", "AC"],
    );
    assert.deepEqual(network.node("p3").status().secrecy?.pretests, ["a"]);
    await contest.fetched("p1");
    const { text } = await snoop(network, contest.root, "p1", contest.received.get("p1") ?? []);
    assert.deepEqual([text.includes(ANSWERS.a), text.includes(ANSWERS.final)], [level === "all", false]);

    await contest.end();
    for (const name of ["sage", "p3"])
      await until("the final tests have run", () => network.node(name).status().secrecy?.pretests.length === 0);
    const after = before.map(({ submission }) => ledger("p3").submissions.get(submission)?.verdict?.statement.verdict);
    assert.deepEqual(after, ["AC", "WA"]);
    await assert.rejects(order({ type: "extend", byMs: 3_600_000 }), /final tests have begun/);
    await order({ type: "finalize" });
    if (level !== "all") await until("the keys are published", () => ledger("sage").secrecy.rootKeys.size > 0);
    assert.deepEqual((await contest.audit()).outcomes, ["equal", "equal"]);
  });
}
