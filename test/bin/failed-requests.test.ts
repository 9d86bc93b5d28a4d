/** Fails each request of each command that reads or exports. A failure must never look like "nothing there". */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ApiError } from "../../src/api/client/index.ts";
import { serveApi } from "../../src/servers/socket/index.ts";
import { openExam } from "../src/api/open-items/exam.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { dikast } from "../support/in-process.ts";
import { memoryNode } from "../support/memory-node.ts";

const REASON = "a planted failure";

// biome-ignore format: several commands to a line
const AT_ANY_TIME = [
  "status", "decide", "contest state", "peers", "problems", "clarify list", "team list", "registration list",
  "standby list", "judges list", "limit", "invite", "contest clock", "team devices",
];
// biome-ignore format: several commands to a line
const AFTER_THE_END = [
  "board", "board --full", "board --differences", "export", "export --full", "export --full --format html",
  "grades", "jury", "trace ID", "submissions", "dispute", "rejudge list",
  "dead-letters list", "contest held", "contest times", "contest outage", "contest settle", "contest accept-time",
  "team extra-time", "team show NAME",
];

async function failEachRequest(t, { node, settle }, commands, words = {}) {
  const dataDirectory = await temporaryDirectory(t);
  const server = await serveApi({ node, dataDirectory, version: "1", onStop() {} });
  t.after(async () => await server.close());
  const answer = server.service.call.bind(server.service);
  async function run(args, failing) {
    const requests = [];
    server.service.call = async (name, ...rest) => {
      if (requests.push(name) - 1 === failing) throw new ApiError("DIKAST_FAILURE", REASON);
      return await settle(answer(name, ...rest));
    };
    const { stdout, stderr, exitCode } = await dikast([...args, "--data-dir", dataDirectory], { cwd: dataDirectory });
    return { requests, exitCode, text: stdout + stderr };
  }
  const faults = [];
  for (const command of commands.flatMap((each) => (each.includes("--format") ? [each] : [each, `${each} --json`]))) {
    const args = command.split(" ").map((word) => words[word] ?? word);
    const { requests, exitCode, text } = await run(args);
    if (exitCode !== 0 || requests.length === 0 || text.includes("could not find out"))
      faults.push(`${command} does not work without failures: ${text}`);
    for (const [index, name] of requests.entries()) {
      const failed = await run(args, index);
      if (failed.text !== text && !failed.text.includes(REASON)) faults.push(`${command} hides the failure of ${name}`);
    }
  }
  assert.deepEqual(faults, []);
}

test("a failed request: before the start: each command gives the same answer, or names the failure", async (t) => {
  const laptop = await memoryNode(t, "name: Quiz\nproblems: [sum]\nevaluators: organizers\n");
  await failEachRequest(t, laptop, AT_ANY_TIME);
});

test("a failed request: with open items: each command gives the same answer, or names the failure", async (t) => {
  const exam = await openExam(t);
  const [ada] = exam.pupils;
  const ID = ada.sign();
  ada.deliver();
  exam.wait(70);
  assert.deepEqual(await exam.kinds(), ["unheard"]);
  await failEachRequest(t, exam, [...AT_ANY_TIME.slice(0, 6), ...AFTER_THE_END], { ID, NAME: ada.name });
});
