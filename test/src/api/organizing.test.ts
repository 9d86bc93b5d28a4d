/** What the organizer's page does, in a world: nothing of it at a contestant's node. */
import assert from "node:assert/strict";
import path from "node:path";
import { after, before, describe, test } from "node:test";
import { FakeSandbox } from "../../../sandbox/index.ts";
import { NodeService } from "../../../src/api/service/index.ts";
import type { PageEvent } from "../../../src/api/operations/index.ts";
import { eventually } from "../../support/eventually.ts";
import { type TemporaryFolder, writeFolder } from "../../support/folders.ts";
import { LiveNetwork } from "../../support/live-network.ts";
import { publicYaml } from "../../support/public-settings.ts";
import { openWorld } from "../../support/world/index.ts";

const RIGHT = "# @FAKE@ sum\n";

const FILES: Readonly<Record<string, string>> = {
  "contest/contest.yaml": publicYaml('problems: [{ id: sum, rgb: "#00ff00" }]\n'),
  "contest/sum/problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
  "contest/sum/problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd $a$ and $b$.\n",
  "contest/sum/data/secret/1.in": "20 22\n",
  "contest/sum/data/secret/1.ans": "42\n",
};

describe("organizing", () => {
  let network: LiveNetwork;
  let folder: TemporaryFolder;
  let sage: NodeService;
  let ann: NodeService;
  const events: PageEvent[] = [];
  let leave: () => void;
  let world;

  before(async () => {
    world = await openWorld();
    folder = await writeFolder(FILES);
    const { directory } = folder;
    const contest = path.join(directory, "contest");
    const options = { directory, contest, participants: 3, clusterSize: 3, sandbox: new FakeSandbox() };
    network = await LiveNetwork.start(options);
    const service = (name: string): NodeService =>
      new NodeService({ node: network.node(name), dataDirectory: path.join(directory, name), version: "1" });
    [sage, ann] = [service("sage"), service("p1")];
    leave = sage.listen((event) => events.push(event));
  });

  after(async () => {
    leave?.();
    await network?.stopAll();
    await folder?.[Symbol.asyncDispose]();
    await world?.close();
  });

  test("hello says who organizes, and other nodes refuse every organizer operation", async () => {
    assert.ok(events[0]?.type === "hello" && events[0].organizes === true);
    const heard: PageEvent[] = [];
    ann.listen((event) => heard.push(event))();
    assert.ok(heard[0]?.type === "hello" && heard[0].organizes === undefined);
    const refused = { code: "DIKAST_NOT_AN_ORGANIZER" };
    for (const operation of ["machines", "orders", "balloons", "prints", "contest-folder"])
      await assert.rejects(ann.call(operation, {}), refused, operation);
    const team = network.node("p1").id;
    await assert.rejects(ann.call("tick-balloon", { team, problem: "A", isBrought: true }), refused);
    await assert.rejects(ann.call("ban", { node: team, reason: "" }), refused);
    await assert.rejects(ann.ask("hand-over", { to: team }), refused);
    await assert.rejects(ann.ask("take-back", { isForced: true }), { code: "DIKAST_NO_AUTHORITY" });
    await assert.rejects(ann.ask("order", { wish: { type: "pause", reason: "" } }), {
      code: "DIKAST_NOT_AN_ORGANIZER",
    });
  });

  test("machines: who takes part, whose clock is right, who has the problems", async () => {
    const machines = async () => (await sage.ask("machines", {})).machines;
    await eventually("everybody has answered", async () =>
      (await machines()).every(({ clockOffMs, problems }) => clockOffMs !== null && problems === 1),
    );
    const all = await machines();
    assert.deepEqual(all.map(({ displayName }) => displayName).toSorted(), ["p1", "p2", "p3"]);
    for (const { connected, judges, registeredAt, disqualified, cluster, disk } of all)
      assert.deepEqual(
        [connected, judges, registeredAt !== null, disqualified, cluster, disk !== null],
        [true, true, true, null, 0, true],
      );
    const { organizers } = await sage.ask("machines", {});
    assert.deepEqual(
      organizers.map(({ name, isSelf }) => [name, isSelf]),
      [["sage", true]],
    );
  });

  test("balloons: the first one is marked; ticks and colours stay", async () => {
    for (const name of ["p2", "p1"]) await network.verdict(name, await network.submit(name, "sum", "python3", RIGHT));
    const balloons = async () => (await sage.ask("balloons", {})).balloons;
    await eventually("both are told", async () => (await balloons()).length === 2);
    assert.deepEqual(
      (await balloons()).map(({ displayName, isFirst, brought }) => [displayName, isFirst, brought]),
      [
        ["p2", true, null],
        ["p1", false, null],
      ],
    );
    const team = network.node("p2").id;
    assert.equal((await balloons())[0]?.colour, "#00ff00", "as contest.yaml has it");
    await sage.ask("tick-balloon", { team, problem: "sum", isBrought: true, by: "Ivo" });
    await sage.ask("colour-balloon", { problem: "A", colour: "#ff0000" });
    await sage.ask("place-team", { team, place: "Table 4" });
    await assert.rejects(sage.ask("colour-balloon", { problem: "A", colour: "red;x" }), {
      code: "DIKAST_API_MALFORMED",
    });
    const [first, second] = await balloons();
    assert.deepEqual(
      [first?.brought?.by, first?.colour, first?.place, second?.brought, second?.place],
      ["Ivo", "#ff0000", "Table 4", null, ""],
    );
    await sage.ask("tick-balloon", { team, problem: "A", isBrought: false });
    assert.equal((await balloons())[0]?.brought, null);
  });

  test("printing: a text and the team's own submission reach the organizers, and the team learns when they are ready", async () => {
    const submission = await network.submit("p1", "sum", "python3", RIGHT);
    await network.verdict("p1", submission);
    await ann.ask("print", { title: "notes.txt", text: "two\nlines\n" });
    const { id } = await ann.ask("print", { title: "a.py", submission });
    const prints = async () => (await sage.ask("prints", {})).prints;
    await eventually("both came", async () => (await prints()).length === 2);
    const pages = async (title: string) => {
      const found = (await prints()).find((each) => each.title === title);
      assert.ok(found !== undefined);
      return (await sage.ask("print-pages", { id: found.id })).files;
    };
    assert.deepEqual(await pages("notes.txt"), [{ filename: "notes.txt", text: "two\nlines\n" }]);
    await eventually(
      "the sage has the source",
      async () =>
        await pages("a.py").then(
          () => true,
          () => false,
        ),
    );
    assert.deepEqual(await pages("a.py"), [{ filename: "solution.py", text: RIGHT }]);
    await sage.ask("print-done", { id, by: "Ivo" });
    await eventually("its answer is here", async () => {
      const { questions } = await ann.ask("clarifications", {});
      return questions.find((each) => each.id === id)?.answers[0]?.text === "Printed (Ivo).";
    });
    assert.deepEqual((await prints()).map(({ title, isPrinted }) => `${title} ${isPrinted}`).toSorted(), [
      "a.py true",
      "notes.txt false",
    ]);
  });

  test("printing: a team cannot print another team's source", async () => {
    const submission = await network.submit("p2", "sum", "python3", RIGHT);
    await network.verdict("p2", submission);
    await assert.rejects(ann.ask("print", { title: "x", submission }), { code: "DIKAST_NOT_YOURS" });
    // As a changed node would send it.
    const { id } = await ann.ask("ask", { problem: null, text: `[print] x\nsubmission ${submission}` });
    await eventually("it came", async () => (await sage.ask("prints", {})).prints.some((each) => each.id === id));
    await assert.rejects(sage.ask("print-pages", { id }), { code: "DIKAST_NOT_YOURS" });
  });

  test("orders: each names who gave it", async () => {
    await sage.ask("order", { wish: { type: "pause", reason: "fire alarm" } });
    await sage.ask("order", { wish: { type: "resume" } });
    const { orders } = await sage.ask("orders", {});
    assert.deepEqual(
      orders.slice(0, 2).map(({ order, by, text }) => [order, by, text]),
      [
        ["resume", network.node("sage").id, ""],
        ["pause", network.node("sage").id, "fire alarm"],
      ],
    );
  });
});
