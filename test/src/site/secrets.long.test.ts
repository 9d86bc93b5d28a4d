/** A static website shows no more than the organizer has released, in a world. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { checkSignatures, statementOf } from "../../../src/archive/rerun/index.ts";
import { publishArchive } from "../../../src/site/index.ts";
import { ANSWERS, RIGHT, startContest, WRONG } from "../node/secrecy/contest.ts";
import { written } from "./published.ts";
import { openWorld } from "../../support/world/index.ts";

for (const level of ["all", "organizers"])
  test(`site: evaluators: ${level}: a freeze hides results and sources until it is lifted`, async (t) => {
    await openWorld(t);
    const contest = await startContest(t, `evaluators: ${level}\n`, 3);
    const { network, order, until, judged, ledger } = contest;
    let count = 0;
    const folder = () => path.join(contest.root, `site-${(count += 1)}`);
    const publish = async (choices = {}) => {
      const all = { isAnonymous: false, sources: "all", now: Date.now(), ...choices };
      return await written(await publishArchive((await contest.audit()).file, folder(), all), folder());
    };
    await contest.open();
    await judged("p1", "a", WRONG);
    await order({ type: "freeze" });
    await until("the freeze is known", () => network.names.every((name) => network.node(name).status().frozen));
    await judged("p1", "a", `${RIGHT}# during the freeze\n`);
    await until(
      "the sage has all",
      () => ledger("sage").judged === 2 && network.node("sage").state.live.uncollected.size === 0,
    );
    await assert.rejects(publish(), { code: "DIKAST_SITE_RUNNING" });
    await contest.end();

    const frozen = await publish();
    assert.deepEqual(
      frozen.site.record.submissions.map(({ verdict }) => verdict),
      ["WA", undefined],
    );
    assert.ok(!frozen.text.includes("during the freeze"));
    assert.equal(frozen.text.includes(ANSWERS.a), level === "all");
    assert.equal(frozen.evidence.length, level === "all" ? 1 : 0);
    assert.match(frozen.text, /Add/);

    const keys = network.node("sage").archived.rootKeys();
    const practice = await publish({ isProblemsOnly: true, keys });
    assert.ok(practice.text.includes(ANSWERS.a) && !practice.text.includes("during the freeze"));
    assert.ok(!practice.text.includes(network.node("p1").id));
    assert.deepEqual([practice.site.record.teams, practice.site.record.submissions, practice.evidence], [[], [], []]);
    assert.equal(practice.site.language, "python3");
    if (level !== "all") await assert.rejects(publish({ isProblemsOnly: true }), /--keys FILE/);

    await order({ type: "finalize", withholdKeys: false });
    await order({ type: "unfreeze" });
    await until(
      "the keys are published",
      () => (network.node("sage").status().secrecy?.keys ?? "published") === "published",
    );
    const open = await publish();
    assert.ok(open.text.includes(ANSWERS.a) && open.text.includes("during the freeze"));
    assert.deepEqual(
      open.evidence.map((each) => statementOf(each)?.verdict),
      ["WA", "AC"],
    );
    assert.partialDeepStrictEqual(
      open.evidence.map(checkSignatures),
      Array.from({ length: 2 }, () => ({ source: "valid", result: "valid" })),
    );
    if (level === "all") return;
    const anonymous = await publish({ isAnonymous: true });
    assert.deepEqual(
      anonymous.evidence.map(checkSignatures),
      Array.from({ length: 2 }, () => ({ source: "absent", result: "valid", judges: 1 })),
    );
  });
