/** Replacing a package while nodes run the contest. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { FakeSandbox } from "../../../sandbox/index.ts";
import { sendToLog } from "../../../src/api/handlers/machine.ts";
import { BundleFiles } from "../../../src/node/bundles/index.ts";
import { replacementOf } from "../../../src/node/organizer/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";
import { LiveNetwork } from "../../support/live-network.ts";
import { writeTree } from "../../support/trees.ts";
import { openWorld } from "../../support/world/index.ts";

const STATEMENT = "problem_statement/problem.en.md";

test("replacement: contestants read the new statement, and a package without a time limit keeps the contest's", async (t) => {
  await openWorld(t);
  const directory = await temporaryDirectory(t);
  const contest = await writeTree(path.join(directory, "contest"), {
    "contest.yaml": "duration: 1h\nlanguages: [python3, javascript]\n",
    "sum/problem.yaml": "name: Sum\nlimits: { time_limit: 3 }\n",
    [`sum/${STATEMENT}`]: "Old",
    "sum/data/secret/1.in": "1\n",
    "sum/data/secret/1.ans": "1\n",
  });
  const network = await LiveNetwork.start({
    directory,
    contest,
    participants: 3,
    clusterSize: 3,
    sandbox: new FakeSandbox(),
  });
  try {
    const read = async () => {
      const text = await network
        .node("p1")
        .statement("A")
        .catch(() => undefined);
      const bytes = text?.files.find((file) => file.path === STATEMENT)?.bytes;
      return `${text?.id} ${new TextDecoder().decode(bytes)} ${text?.limits.timeMs} ×${text?.timeFactors?.javascript}`;
    };
    await eventually("the problem is open", async () => (await read()) === "sum Old 3000 ×3");
    await writeTree(contest, { "sum/problem.yaml": "name: Sum\n", [`sum/${STATEMENT}`]: "New" });
    const sage = path.join(directory, "sage");
    const { wish } = await replacementOf(contest, "A", "", new BundleFiles(path.join(sage, "bundles")), sage);
    await sendToLog(network.node("sage"), { type: "order", wish });
    await eventually("the statement is replaced", async () => (await read()).includes("New"));
    assert.equal(await read(), "sum New 3000 ×3");
  } finally {
    await network.stopAll();
  }
});
