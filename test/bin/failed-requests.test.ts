/** Fails each request of each command that reads or exports. A failure must never look like "nothing there". */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ApiError, errorBody, receiveLines } from "../../src/api/client/index.ts";
import { serveApi } from "../../src/servers/socket/index.ts";
import { openExam } from "../src/api/open-items/exam.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { dikast } from "../support/in-process.ts";
import { memoryNode } from "../support/memory-node.ts";
import { once } from "node:events";
import { mkdir, rm } from "node:fs/promises";
import { createServer } from "node:net";
import { wholeProgram } from "../../bin/commands/index.ts";
import { callClassOperation } from "../../src/classroom/operations/operations.ts";
import { controlSocket, processFolder } from "../../src/host/control-client.ts";
import { saveMembership } from "../../src/node/config/index.ts";
import { lockDirectory } from "../../src/node/store/index.ts";

const REASON = "a planted failure";

// biome-ignore format: several commands to a line
const AT_ANY_TIME = [
  "status", "decide", "peers", "problems", "clarify list", "team list", "registration list",
  "standby list", "judges list", "limit", "invite", "team devices", "mail status",
];
// biome-ignore format: several commands to a line
const AFTER_THE_END = [
  "board", "board --full", "board --differences", "export", "export --full", "export --full --format html",
  "grades", "jury", "trace ID", "submissions", "dispute", "rejudge list",
  "team extra-time", "team show NAME",
];

// biome-ignore format: several commands to a line
const WITH_FILES = [
  "export --archive NEW", "export --submissions NEW", "export --feed NEW", "export --contest-package NEW",
  ...["tsv", "csv", "json", "icpc", "icpc-csv"].map((format) => `export --full --format ${format}`),
  "site ARCHIVE --out NEW --dry-run", "statement sum", "jury ID", "gradebook", "class list",
  "team export", "team cards --out NEW --address http://127.0.0.1:1", "contest keys --out NEW", "helpers log",
  "rejudge show REJUDGING",
];

/** Every other command, under the reason why it is not run here. */
const LEFT_OUT = {
  "it changes something": `submit, stop, begin, login, logout, notice, mark, rejudge, recover, init, restore, repair,
    contest leave|delete|start|extend|end|postpone|schedule|pause|resume|freeze|unfreeze|finalize|weight|withdraw,
    contest import-work|replace|publish, sage transfer, clarify ask|answer, hook install|uninstall|run, directory add|remove,
    team import|undo|add|edit|reset|remove|ban|restart-window|adjust|move|disqualify, forum post|allow|deny|remove,
    registration withdraw, standby invite|remove, judges invite|add|remove, helpers add|revoke, token new|revoke,
    class new|import|undo|rename|delete|group|add|edit|reset|move|merge|erase, rejudge apply|cancel,
    languages add|remove, evaluator stop, mail setup|send|rate|cancel|off`,
  "it keeps running, or runs programs":
    "web, demo, join, tui, sage, forum serve, test, run, stress, verify, doctor, practice",
  "it asks no node": `contest new|copy|check|fix|pack|import, sage card, directory list, forum list|site, combine, audit, log,
    contest list, similar, bank list|add|edit|copy|assign|remove,
    languages list, completion, token list, evaluator list, version, sim new|keys|check|run|report|rerun|explain|test|replay`,
  "only a whole process can answer its one request": "backup, helpers list, recovery-key",
};

function* commandsIn(parent, prefix = "") {
  for (const command of parent.commands) {
    if (command.commands.length === 0) yield prefix + command.name();
    else yield* commandsIn(command, `${prefix}${command.name()} `);
  }
}

test("a failed request: every command and export format is tested here, or left out for a reason", async () => {
  const program = await wholeProgram();
  const tested = [...AT_ANY_TIME, ...AFTER_THE_END, ...WITH_FILES];
  const patterns = Object.values(LEFT_OUT).flatMap((list) => list.split(/,\s+/));
  const leftOut = new RegExp(`^(${patterns.map((each) => each.replace(/\S+$/, "($&)")).join("|")})$`);
  const { options } = program.commands.find((each) => each.name() === "export");
  const exports = [
    ...options.find(({ long }) => long === "--format").argChoices.map((format) => `export --full --format ${format}`),
    ...options.filter(({ flags }) => /^--\S+ <(file|folder)>/.test(flags)).map(({ long }) => `export ${long}`),
  ];
  const isTested = (name) => tested.some((each) => `${each} `.startsWith(`${name} `));
  assert.deepEqual(
    [...commandsIn(program), ...exports].filter((name) => !isTested(name) && !leftOut.test(name)),
    [],
  );
});

/** Serves the node and its classes as a process does. Each request goes through `around`. */
async function serve(t, { node, dataDirectory }, around) {
  const root = dataDirectory ?? (await temporaryDirectory(t));
  await saveMembership(root, { role: "sage", contest: node.contest, sages: [], token: null });
  const lock = await lockDirectory(root);
  const server = await serveApi({ node, dataDirectory: root, version: "1", onStop() {} });
  const answer = server.service.call.bind(server.service);
  server.service.call = async (name, ...rest) => await around(name, () => answer(name, ...rest));
  const withNode = async (_known, use) => await around("the contest's node", () => use(node));
  const host = { options: { root }, opener: { withNode } };
  const control = createServer((socket) =>
    receiveLines(socket, 1024, ({ type, ...request }) => {
      void around(type, () => callClassOperation(host, type, request))
        .then(
          (result) => ({ type: "done", result }),
          (error) => ({ type: "failed", ...errorBody(error) }),
        )
        .then((reply) =>
          socket.end(`${JSON.stringify(reply)}
`),
        );
    }),
  );
  await mkdir(processFolder(root), { recursive: true });
  await once(control.listen(controlSocket(root)), "listening");
  t.after(async () => await Promise.all([server.close(), lock.release(), control[Symbol.asyncDispose]()]));
  return root;
}

/** NEW stands for a path that does not exist, and `words` has the other placeholders. */
async function failEachRequest(t, laptop, commands, words = {}) {
  const cwd = await temporaryDirectory(t);
  let current;
  const root = await serve(t, laptop, async (name, answer) => {
    if (current.requests.push(name) - 1 === current.failing) throw new ApiError("DIKAST_FAILURE", REASON);
    return await laptop.settle(answer());
  });
  async function run(args, failing) {
    current = { requests: [], failing };
    await rm(`${cwd}/NEW`, { recursive: true, force: true });
    const { stdout, stderr, exitCode } = await dikast([...args, "--data-dir", root], { cwd });
    return { ...current, exitCode, text: stdout + stderr };
  }
  const faults = [];
  for (const command of commands.flatMap((each) => (each.includes("--format") ? [each] : [each, `${each} --json`]))) {
    const args = command.split(" ").map((word) => words[word] ?? word);
    const { requests, exitCode, text } = await run(args);
    if (exitCode !== 0 || requests.length === 0 || text.includes("could not find out"))
      faults.push(`${command} does not work without failures: ${text}`);
    for (const [index, name] of requests.entries()) {
      const failed = await run(args, index);
      if (failed.text !== text && !failed.text.includes(REASON))
        faults.push(`${command} hides the failure of ${String(name)}`);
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
  await failEachRequest(t, exam, [...AT_ANY_TIME.slice(0, 5), ...AFTER_THE_END], { ID, NAME: ada.name });
});

test("a failed request: with files and a class: each command gives the same answer, or names the failure", async (t) => {
  const laptop = await memoryNode(t, "name: Quiz\nproblems: [sum]\nevaluators: organizers\nduration: 1m\n");
  const { dataDirectory, call } = laptop;
  await dikast(["class", "new", "9A", "--data-dir", dataDirectory]);
  const ada = await laptop.enroll("Ada");
  await laptop.start();
  const ID = await (await laptop.browserOf(ada)).submit("int main() {}");
  await laptop.judged(ID);
  await laptop.passTo(70_000);
  const ARCHIVE = `${dataDirectory}/quiz.dikast-archive`;
  await call("export", { file: ARCHIVE, archive: { sources: true, bundles: true } });
  const selection = { submission: null, problem: "A", language: null, verdict: null };
  const { id: REJUDGING } = await call("order", { wish: { type: "rejudge", selection, reason: "" } });
  await failEachRequest(t, laptop, WITH_FILES, { ID, ARCHIVE, REJUDGING });
});
