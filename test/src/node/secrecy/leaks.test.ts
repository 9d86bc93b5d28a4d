/** Runs a whole contest at each level, and searches every node for what it should not know. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { SubmissionView } from "../../../../sessions/index.ts";
import { PANEL } from "../../../../protocol/model/index.ts";
import { bundlesOfProblem } from "../../../../protocol/model/secrecy.ts";
import { sized } from "../../../support/forms.ts";
import { ANSWERS, RIGHT, startContest, WRONG } from "./contest.ts";
import { snoop } from "./snoop.ts";
import { openWorld } from "../../../support/world/index.ts";

const SOLVERS = ["p1", "p2", "p3"];
/** p5 is also the guest's host. */
const WATCHED = [...SOLVERS, "p4", "p5", "observer"];

const marked = (source: string, author: string, problem: string): string => `${source}# SOURCE-${author}-${problem}\n`;

// The level "all" shows that the search finds leaks. tools.long.test.ts searches a solver's machine.
for (const level of sized(["organizers", "all"], ["organizers", "solvers", "all"])) {
  test(`secrecy: evaluators: ${level}: what each machine can find out`, async (t) => {
    await openWorld(t);
    const contest = await startContest(t, `evaluators: ${level}\n`, 5);
    const { network, order, until, ledger, api } = contest;
    await network.startOther("observer", "observer");
    const guest = await contest.guestAt("p5");
    await contest.open();
    const judged = async (name: string, problem: string, source: string) =>
      await contest.judged(name, problem, marked(source, name, problem));
    const judgedAsGuest = async (problem: string, text: string): Promise<SubmissionView> => {
      const source = Buffer.from(marked(text, "guest", problem)).toString("base64");
      const program = { problem, language: "python3", filename: "main.py", source } as const;
      const { submission } = await guest.ask("submit", program, () => {});
      const view = async () => (await guest.ask("submission", { submission }, () => {})).submission;
      await until("the guest has its verdict and details", async () => (await view()).tests !== null);
      return await view();
    };

    for (const name of SOLVERS) assert.equal((await judged(name, "a", RIGHT)).verdict, "AC");
    let rejected = await judged("p4", "a", WRONG);
    if (level === "solvers") {
      await until("a panel judges", async () => {
        const session = network.node("p4").status().session;
        await until("the next session", () => network.node("p4").status().session !== session);
        rejected = await judged("p4", "a", WRONG);
        return ledger("p4").submissions.get(rejected.submission)?.verdict?.statement.cluster === PANEL;
      });
      assert.ok(rejected.voters.every((voter) => SOLVERS.some((name) => network.node(name).id === voter)));
    }
    assert.equal(rejected.verdict, "WA");
    const ofGuest = await judgedAsGuest("a", WRONG);
    const shownTests = level === "all" ? ["sample/1", "secret/1"] : ["sample/1"];
    assert.deepEqual([ofGuest.verdict, ofGuest.tests?.map(({ id }) => id)], ["WA", shownTests]);
    const { files } = await guest.ask("source", { submission: ofGuest.submission }, () => {});
    assert.equal(files[0]?.text, marked(WRONG, "guest", "a"));
    const own = await api("p4").ask("source", { submission: rejected.submission });
    assert.equal(own.files[0]?.text, marked(WRONG, "p4", "a"));
    if (level !== "all") {
      const run = { problem: "a", language: "python3", sources: [], input: null };
      await assert.rejects(
        guest.ask("try", run as never, () => {}),
        { code: "DIKAST_UNTRUSTED_HOST" },
      );
    }

    await order({ type: "freeze" });
    await until("the freeze is known", () => WATCHED.every((name) => network.node(name).status().frozen));
    const frozen = [await judged("p4", "b", RIGHT), await judgedAsGuest("b", RIGHT)];
    assert.deepEqual(
      frozen.map(({ verdict }) => verdict),
      ["AC", "AC"],
      "submitters see their own verdicts",
    );
    const total = ledger("p4").submissions.size;
    await until("all have every verdict", () => [...WATCHED, "sage"].every((name) => ledger(name).judged >= total));
    const solvedOn = async (name: string, full: boolean) =>
      (await api(name).ask("board", { full })).board?.rows.reduce((sum, row) => sum + row.solved, 0);
    assert.deepEqual([await solvedOn("sage", true), await solvedOn("p1", true)], [5, 3]);

    const found: Record<string, readonly string[]> = {};
    for (const name of WATCHED) {
      const { archived, state } = network.node(name);
      const sealed =
        state.manifest?.problems.flatMap((entry) => bundlesOfProblem({ ...entry, openBundle: null })) ?? [];
      for (const bundle of sealed)
        await until(`${name} has the bundles`, async () => await archived.files.isComplete(bundle));
      const { text, verdicts } = await snoop(network, contest.root, name, contest.received.get(name) ?? []);
      const sources = [...text.matchAll(/SOURCE-(\w+)-(\w)/g)].filter(([, author]) => author !== name);
      const verdictsRead = frozen.filter((each) => verdicts.has(each.submission) && each.submitter !== state.self);
      found[name] = [
        ...(["a", "b"] as const).filter((id) => text.includes(ANSWERS[id])).map((id) => `answer of ${id}`),
        ...new Set(sources.map(([, , problem]) => `source of ${problem}`).sort()),
        ...(verdictsRead.length > 0 ? ["frozen verdict"] : []),
      ];
    }
    if (level === "all") {
      for (const name of WATCHED)
        for (const leak of ["answer of a", "answer of b", "frozen verdict"])
          assert.ok(found[name]?.includes(leak), leak);
      assert.ok(found["p5"]?.includes("source of b"));
      return;
    }
    for (const name of WATCHED) {
      const isSolver: boolean = level === "solvers" && SOLVERS.includes(name);
      // A solver can open the sources that it was assigned.
      const leaks: string[] | undefined = found[name]?.filter((leak) => !(isSolver && leak === "source of a"));
      assert.deepEqual(leaks, isSolver ? ["answer of a"] : [], name);
    }

    // The organizer may finalize during the freeze. The keys then wait for its end.
    await contest.end();
    await until("no check is open", () => ledger("sage").disputes.open.size === 0);
    await order({ type: "finalize" });
    assert.equal(network.node("sage").status().secrecy?.keys, "secret");
    await order({ type: "unfreeze" });
    await until("the keys are published", () =>
      WATCHED.every((name) => network.node(name).status().secrecy?.keys === "published"),
    );
    assert.equal(await solvedOn("observer", false), 5);
    const { outcomes, log } = await contest.audit();
    assert.deepEqual(outcomes, Array<string>(total).fill("equal"));
    assert.equal(log.finalized?.board, log.boardHash);
    await network.stop("sage");
    assert.equal((await judged("p5", "b", RIGHT)).verdict, "AC", "upsolving needs no organizer");
  });
}
