/** What a teacher does to a running contest, in a world: corrections, comments and failed tests. */
import assert from "node:assert/strict";
import path from "node:path";
import { after, before, describe, test } from "node:test";
import { FakeSandbox } from "../../../sandbox/index.ts";
import { NodeService } from "../../../src/api/service/index.ts";
import { HostedContest } from "../../../src/setup/index.ts";
import { eventually } from "../../support/eventually.ts";
import { writeFolder } from "../../support/folders.ts";
import { LiveNetwork } from "../../support/live-network.ts";
import { openWorld } from "../../support/world/index.ts";

describe("a running contest", () => {
  let folder, network, sage, hosted, submission, hold;
  const sandbox = new FakeSandbox();
  const judge = sandbox.judge.bind(sandbox);
  // Stands for slow judges. The jury's own runs are trials.
  sandbox.judge = async (task, options) => {
    if (options?.isTestRun !== true) await hold;
    return await judge(task, options);
  };
  const serviceOf = (name: string) =>
    new NodeService({ node: network.node(name), dataDirectory: path.join(folder.directory, name), version: "1" });
  const openKinds = async () =>
    (await sage.ask("open-items", {})).items.map(({ kind }) => kind).filter((kind) => kind !== "running");
  const verdict = async () => (await sage.ask("jury-submission", { submission })).submission.verdict;
  const orders = async (type: string) => (await sage.ask("orders", {})).orders.filter(({ order }) => order === type);
  let world;

  before(async () => {
    world = await openWorld();
    folder = await writeFolder({
      "contest/mean/problem.yaml": "name: Mean\nintended: [tolerance-missing]\nlimits:\n  time_limit: 1\n",
      "contest/mean/problem_statement/problem.en.tex": "\\problemname{Mean}\nPrint the mean.\n",
      "contest/mean/data/sample/1.in": "4 4\n",
      "contest/mean/data/sample/1.ans": "4\n",
      "contest/mean/data/secret/1.in": "3 5\n",
      "contest/mean/data/secret/1.ans": "4.0\n",
    });
    const [directory, contest] = [folder.directory, path.join(folder.directory, "contest")];
    network = await LiveNetwork.start({
      directory,
      contest,
      participants: 3,
      clusterSize: 3,
      sandbox,
    });
    sage = serviceOf("sage");
    hosted = new HostedContest({
      home: directory,
      directory,
      source: () => contest,
      roster: async () => undefined,
      replacePackage: async (problem, from, reason) =>
        void (await sage.ask("exchange-tests", { problem, folder: from, reason })),
    });
    const source = btoa("# @FAKE@ print 4\n");
    ({ submission } = await serviceOf("p1").ask("submit", {
      problem: "A",
      language: "python3",
      filename: "a.py",
      source,
    }));
    await eventually("it has a verdict", async () => (await verdict().catch(() => null)) === "WA");
  });

  after(async () => {
    await network?.stopAll();
    await folder?.[Symbol.asyncDispose]();
    await world?.close();
  });

  test("a comment reaches the submitter and no other contestant, and cannot be made public", async () => {
    const comment = { type: "answer", question: submission, quote: false, text: "Look at the decimals." };
    await assert.rejects(sage.ask("order", { wish: { ...comment, toAll: true } }), { code: "DIKAST_UNKNOWN_QUESTION" });
    await sage.ask("order", { wish: { ...comment, toAll: false } });
    for (const name of ["p1", "p2"])
      await eventually("it is logged", () => network.node(name).state.live.ledger.administration.questions.size === 1);
    const [own] = (await serviceOf("p1").ask("clarifications", {})).questions;
    assert.deepEqual([own.id, own.isComment, own.answers[0].text], [submission, true, comment.text]);
    assert.deepEqual((await serviceOf("p2").ask("clarifications", {})).questions, []);
    assert.equal((await sage.ask("life", {})).life.unfinished.unanswered, 0);
  });

  test("a failed test is refused to others, and to the submitter unless the teacher allows it", async () => {
    await assert.rejects(serviceOf("p1").ask("failed-test", { submission }), { code: "DIKAST_TESTS_HIDDEN" });
    await assert.rejects(serviceOf("p2").ask("failed-test", { submission }), { code: "DIKAST_NOT_YOURS" });
    await assert.rejects(serviceOf("p1").ask("show-failed-tests", { when: "at-once" }), {
      code: "DIKAST_NOT_AN_ORGANIZER",
    });
  });

  test("a new statement outdates no verdict; a new tolerance does, until the rejudging is applied", async () => {
    const basics = { ...(await hosted.call("problem-basics", { problem: "mean" })), problem: "mean" };
    const statements = [{ ...basics.statements[0], text: "\\problemname{Mean}\nPrint their mean.\n" }];
    assert.equal((await hosted.call("save-basics", { ...basics, statements })).changesVerdicts, false);
    await eventually("it is replaced", async () => (await orders("replace")).length === 1);
    assert.deepEqual(await openKinds(), []);

    assert.equal((await hosted.call("save-basics", { ...basics, statements, tolerance: 1e-6 })).changesVerdicts, true);
    await eventually("it is replaced again", async () => (await orders("replace")).length === 2);
    const [{ id }] = (await sage.ask("rejudgings", {})).rejudgings;
    await eventually("it is rejudged", async () => (await openKinds()).includes("new-verdicts"));
    assert.match((await sage.ask("grades", {})).warnings.join(), /a rejudging of 1 submission has not been applied/);
    await sage.ask("order", { wish: { type: "rejudge-cancel", rejudging: id } });
    assert.deepEqual(await openKinds(), []);

    await sage.ask("rejudge-and-apply", { problem: "A" });
    await eventually("the new verdict counts", async () => (await verdict()) === "AC");
    assert.deepEqual(await openKinds(), []);
  });

  test("the grades can include a submission that no judge has finished", async () => {
    const source = btoa("# @FAKE@ print 4\n");
    const held = Promise.withResolvers();
    hold = held.promise;
    await serviceOf("p2").ask("submit", { problem: "A", language: "python3", filename: "a.py", source });
    await eventually("it waits", async () => (await openKinds()).includes("unjudged"));
    const waiting = await sage.ask("grades", {});
    let judged;
    await eventually(
      "its source is here",
      async () => (judged = await sage.ask("grades", { judgeHere: true })).csv !== waiting.csv,
    );
    assert.match(waiting.csv, /p2,,,,1,"Pending: A; 1 not judged yet"/);
    assert.match(judged.csv, /p2,1,1,100,1,\r/);
    assert.equal(judged.warnings.length, waiting.warnings.length - 1);
    held.resolve();
    await eventually("the judges finish", async () => (await openKinds()).length === 0);
    assert.equal((await sage.ask("grades", {})).csv, judged.csv);
  });
});
