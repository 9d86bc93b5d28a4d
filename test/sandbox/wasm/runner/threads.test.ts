/** How the threads of interactors and communication tasks are started, reused and ended. The threads are fakes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import {
  CONVERSATION_BYTES,
  ConversationSide,
  SIDE,
  startConversation,
} from "../../../../sandbox/wasm/runner/conversation.ts";
import { WasiEngine, WasmRunner } from "../../../../sandbox/wasm/runner/index.ts";
import { Peer } from "../../../../sandbox/wasm/runner/peer.ts";
import { networkBytes, PipeNetwork } from "../../../../sandbox/wasm/runner/pipe-network.ts";
import { fakeWorkers, runThread } from "../support/fake-threads.ts";
import { LIMITS, NO_INPUT } from "../support/threads.ts";

const OPTIONS = { cacheDirectory: "/nonexistent" };
const PROGRAM = { type: "wasi" };
const RUN = { program: PROGRAM, input: NO_INPUT, limits: LIMITS };
const OUTCOME = {
  status: { type: "exited", code: 0 },
  cost: 0,
  stdout: NO_INPUT.stdin,
  stderr: NO_INPUT.stdin,
  writtenFiles: {},
};
const taskOf = (instances) => ({
  rules: { instances, io: "pipes" },
  manager: RUN,
  submission: RUN,
  transcriptBytesMax: 0,
});

async function say(thread, message) {
  thread.emit("message", message);
  await setImmediate();
}

test("interactor's thread: it gets a job once it is ready, and holds the process only during a conversation", async (t) => {
  const workers = fakeWorkers(t);
  const peer = new Peer(OPTIONS);
  const [thread] = workers;
  assert.deepEqual(
    [thread.entry, thread.options.workerData, thread.options.resourceLimits.stackSizeMb, thread.isHeld],
    ["peer-thread.ts", OPTIONS, 1024, false],
  );
  const first = peer.converse({ program: "p" }, () => "own outcome");
  await setImmediate();
  assert.deepEqual([thread.posted, thread.isHeld], [[], true]);
  await say(thread, "ready");
  await say(thread, { type: "done", outcome: "its outcome" });
  assert.deepEqual(
    [await first, thread.posted[0].program, thread.isHeld],
    [{ submission: "own outcome", interactor: "its outcome", endedFirst: "submission" }, "p", false],
  );

  for (const [submission, error] of [
    [() => {}, /its failure/],
    [() => assert.fail("own failure"), /own failure/],
  ]) {
    const failing = assert.rejects(peer.converse({}, submission), error);
    await setImmediate();
    assert.ok(thread.isHeld, "it waits for the interactor's reply");
    await Promise.all([say(thread, { type: "failed", reason: "its failure" }), failing]);
  }
  await peer.close();
  assert.ok(thread.isTerminated);
});

test("interactor's thread: the submission starts after the interactor's turn, is heard, and ends its side", async (t) => {
  const workers = fakeWorkers(t);
  const [guarded, heard] = [[], []];
  const runner = new WasmRunner({ ...OPTIONS, onRun: (costMax) => guarded.push(costMax) });
  t.mock.method(WasiEngine.prototype, "run", (_program, input, _limits, io) => {
    io.write(1, io.read(9));
    io.close();
    return { input };
  });
  const conversation = runner.interact(PROGRAM, { costMax: 3 }, PROGRAM, "input", { costMax: 4 }, (from, bytes) =>
    heard.push(`${from} ${bytes[0]}`),
  );
  const [thread] = workers;
  let interactor;
  thread.postMessage = (job) => {
    interactor = new ConversationSide(job.conversation, SIDE.interactor);
    interactor.write(Uint8Array.of(7)).next();
    interactor.read(9).next();
    thread.posted.push(job);
  };
  // The submission's output wakes the interactor, which then ends.
  t.mock.method(Atomics, "wait", () => interactor.end());
  await say(thread, "ready");
  await say(thread, { type: "done" });
  const { submission, endedFirst } = await conversation;
  await runner.close();
  assert.deepEqual(
    [submission, endedFirst, heard, guarded],
    [{ input: NO_INPUT }, "interactor", ["judge 7", "submission 7"], [7]],
  );
  assert.deepEqual(
    [thread.posted[0].input, thread.options.workerData, interactor.hasTurn, thread.isTerminated],
    ["input", OPTIONS, true, true],
  );
});

const ended = (next) => ({ type: "ended", result: { outcome: OUTCOME, wasStopped: false, transcript: [] }, next });
const partiesOf = (workers) =>
  workers.map(
    ({ posted, isTerminated, isHeld }) =>
      `${posted.map(({ job }) => job.party).join("")}${isTerminated ? " ended" : isHeld ? " busy" : ""}`,
  );

test("communication threads: each live program has one, the manager keeps its own, and a failure ends the busy ones", async (t) => {
  const workers = fakeWorkers(t);
  const runner = new WasmRunner(OPTIONS);
  const first = runner.communicate(taskOf(2));
  for (const message of ["ready", { type: "start", party: 1 }]) await say(workers[0], message);
  await say(workers[1], ended(2));
  await say(workers[0], ended());
  assert.deepEqual([partiesOf(workers), await Promise.race([first, setImmediate("open")])], [["0", "12 busy"], "open"]);
  await say(workers[1], ended());
  assert.deepEqual(await first, { manager: OUTCOME, instances: [OUTCOME, OUTCOME], transcript: [] });
  const [{ job, turn }] = workers[0].posted;
  assert.deepEqual(
    [turn.length, new PipeNetwork(job.buffer, 2, 0).claimStart(), workers[0].options.workerData],
    [3, false, OPTIONS],
  );

  const second = assert.rejects(runner.communicate(taskOf(2)), /out of memory/);
  workers[0].emit("error", new Error("out of memory"));
  await second;
  assert.deepEqual(partiesOf(workers), ["00 ended", "12"]);
  await runner.close();
  assert.deepEqual(partiesOf(workers), ["00 ended", "12 ended"]);
});

test("communication threads: at most 32 idle ones are kept for instances", async (t) => {
  const workers = fakeWorkers(t);
  const outcome = new WasmRunner(OPTIONS).communicate(taskOf(33));
  for (let party = 1; party <= 33; party += 1) workers[0].emit("message", { type: "start", party });
  for (const thread of workers) thread.emit("message", ended());
  await outcome;
  assert.deepEqual(
    partiesOf(workers).filter((state) => state.endsWith("ended")),
    ["33 ended"],
  );
});

test("peer's thread: it runs an interactor or one program of a communication task, and reports how that ended", async (t) => {
  const port = await runThread(t, "runner/peer-thread.ts", OPTIONS);
  const turn = new Int32Array(new SharedArrayBuffer(8));
  const buffer = new SharedArrayBuffer(networkBytes(1));
  new PipeNetwork(buffer, 1, 0).claimStart();
  t.mock.method(WasiEngine.prototype, "run", (_program, _input, _limits, io) => {
    io.pipes?.get("/fifo0/u0_to_m").read(1);
    return OUTCOME;
  });
  // The instance that the manager waits for ends at once, and wakes it.
  t.mock.method(Atomics, "wait", () => new PipeNetwork(buffer, 1, 1).end(false) ?? (turn[0] = 1));
  for (const type of ["wasi", "native"])
    port.emit("message", {
      ...RUN,
      program: { type },
      packs: [],
      conversation: startConversation(new SharedArrayBuffer(CONVERSATION_BYTES)),
    });
  port.emit("message", { job: { run: taskOf(1), buffer, party: 0 }, packs: [], turn });
  const failed = { type: "failed", reason: "a native program is not for the embedded sandbox" };
  assert.deepEqual(port.posted, [
    "ready",
    { type: "done", outcome: OUTCOME },
    failed,
    { type: "start", party: 1 },
    ended(),
  ]);
});
