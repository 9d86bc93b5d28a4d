/** The pipes of a communication task, and what each of its programs is given. All of it runs in this thread. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { DeadlockError } from "../../../../sandbox/wasm/interpreter/program-io.ts";
import { communicationOutcome, runParty } from "../../../../sandbox/wasm/runner/communication.ts";
import { ThreadTurns } from "../../../../sandbox/wasm/runner/party-turns.ts";
import {
  MANAGER,
  networkBytes,
  NO_ONE,
  pipeFrom,
  PipeNetwork,
  pipeTo,
} from "../../../../sandbox/wasm/runner/pipe-network.ts";
import { LIMITS } from "../support/threads.ts";

const PIPE_BYTES = 65_536;
const bytes = (text) => new TextEncoder().encode(text);
const textOf = (data) => Buffer.from(data).toString();

/** Each program's view of new pipes, the manager's first. */
function networkOf(instances) {
  const buffer = new ArrayBuffer(networkBytes(instances));
  return Array.from({ length: instances + 1 }, (_, party) => new PipeNetwork(buffer, instances, party));
}

/** Runs generators, the manager's first, each while it has the turn. One that returns "decided" decides the result. */
function play(...programs) {
  const views = networkOf(programs.length - 1);
  while (views[MANAGER].request() !== undefined);
  const [started, results, turns] = [[], programs.map(() => "not started"), []];
  for (let turn = MANAGER; turn !== NO_ONE; { turn } = views[MANAGER]) {
    assert.ok(turns.push(turn) < 100, "the programs come to an end");
    if (views[turn].claimStart()) started[turn] = programs[turn](views[turn]);
    try {
      const { done, value } = started[turn].next();
      if (!done) continue;
      results[turn] = value;
    } catch (error) {
      assert.ok(error instanceof DeadlockError, error);
      results[turn] = "stopped";
    }
    views[turn].end(results[turn] === "decided");
  }
  return [turns.join(""), ...results];
}

/** A program of these steps. It returns the last one's result. */
function program(...steps) {
  return function* (network) {
    let result;
    for (const step of steps) result = typeof step === "string" ? step : yield* step(network);
    return result;
  };
}

const hear = (pipe) =>
  function* (network) {
    return textOf(yield* network.read(pipe, 100));
  };
const say = (pipe, text) => (network) => network.write(pipe, bytes(text));
const setClosed =
  (pipe, isClosed = true) =>
  (network) => {
    network.setClosed(pipe, isClosed);
    return [];
  };
const FULL = "x".repeat(PIPE_BYTES);
const [TO_1, FROM_1, TO_2, FROM_2] = [pipeTo(1), pipeFrom(1), pipeTo(2), pipeFrom(2)];

/** The programs; then the order of their turns, and what each returns. */
const PLAYS = {
  "an instance starts when the manager waits for it, and the others after the manager": [
    [program(say(TO_1, "a"), say(TO_2, "b"), hear(FROM_2)), program(hear(TO_1)), program(say(FROM_2, "c"), hear(TO_2))],
    ["0201", "c", "a", "b"],
  ],
  "an instance runs until it must wait too": [
    [program(hear(FROM_1), say(TO_1, "c"), hear(FROM_1)), program(say(FROM_1, "a"), say(FROM_1, "b"), hear(TO_1))],
    ["01010", "", "c"],
  ],
  "both read, so the instance is stopped": [
    [program(hear(FROM_1)), program(hear(TO_1))],
    ["010", "", "stopped"],
  ],
  "both write more than fits, so the instance is stopped": [
    [program(say(TO_1, `${FULL}x`), "written"), program(say(FROM_1, `${FULL}x`))],
    ["010", "written", "stopped"],
  ],
  "a full pipe's worth is written without waiting": [
    [program(say(TO_1, FULL), "written"), program("ended")],
    ["01", "written", "ended"],
  ],
  "the manager continues writing once there is room": [
    [program(say(TO_1, `${FULL}x`), "written"), program(hear(TO_1), say(FROM_1, `${FULL}x`), "written")],
    ["0101", "written", "written"],
  ],
  "a closed pipe ends for its reader": [
    [program(hear(FROM_1), say(TO_1, "a"), "ended"), program(setClosed(FROM_1), hear(TO_1))],
    ["0101", "ended", "a"],
  ],
  "a pipe that is opened again has not ended": [
    [program(hear(FROM_1)), program(setClosed(FROM_1), setClosed(FROM_1, false), hear(TO_1))],
    ["010", "", "stopped"],
  ],
  "what a closed reader would get is discarded": [
    [program(say(TO_1, FULL + FULL), "written"), program(setClosed(TO_1), say(FROM_1, `${FULL}x`), "written")],
    ["0101", "written", "written"],
  ],
  "a decision stops those that run, and starts no others": [
    [program(hear(FROM_2), "decided"), program("ran"), program(say(FROM_2, "a"), hear(TO_2))],
    ["0202", "decided", "not started", "stopped"],
  ],
  "an instance's decision stops the manager": [
    [program(hear(FROM_1)), program("decided")],
    ["010", "stopped", "decided"],
  ],
};

for (const [name, [programs, expected]] of Object.entries(PLAYS))
  test(`communication: ${name}`, () => assert.deepEqual(play(...programs), expected));

test("communication: small and large pieces arrive whole and in order, also across the end of a pipe's buffer", () => {
  const content = Uint8Array.from({ length: 2 * PIPE_BYTES + 500 }, (_, index) => index % 251);
  for (const [written, read] of [
    [60, 61],
    [50_000, 30_000],
    [content.length, PIPE_BYTES],
  ]) {
    const [, heard] = play(
      function* (network) {
        const parts = [];
        do parts.push(yield* network.read(FROM_2, read));
        while (parts.at(-1).length > 0);
        return Buffer.concat(parts);
      },
      program(),
      function* (network) {
        for (let at = 0; at < content.length; at += written)
          yield* network.write(FROM_2, content.subarray(at, at + written));
      },
    );
    assert.ok(heard.equals(content), `in pieces of ${written}`);
  }
});

/** Runs steps that must not wait. */
function finish(steps) {
  const { done, value } = steps.next();
  assert.ok(done);
  return value;
}

test("communication: an instance that was not requested has ended, and after a decision no pipe can be used", () => {
  const [manager, first] = networkOf(2);
  assert.deepEqual([manager.request(), finish(manager.read(FROM_2, 1)).length], [1, 0]);
  first.end(true);
  assert.throws(() => finish(manager.read(FROM_2, 1)), DeadlockError);
  assert.throws(() => finish(manager.write(TO_2, bytes("a"))), DeadlockError);
});

test("communication: threads: a new program is started, a running one is woken, and a woken one continues", () => {
  const views = networkOf(1);
  const words = new Int32Array(new SharedArrayBuffer(8));
  const [manager, instance] = views.map((view, party) => new ThreadTurns(view, words, party));
  views[MANAGER].request();
  views[MANAGER].claimStart();
  const reply = manager.finish(views[MANAGER].read(FROM_1, 9), (party) => {
    finish(views[party].write(FROM_1, bytes("hello")));
    views[party].end(false);
    assert.deepEqual([instance.pass(), ...words], [undefined, 1, 0]);
  });
  views[MANAGER].end(false);
  assert.deepEqual([textOf(reply), manager.pass(), ...words], ["hello", undefined, 0, 0]);
});

const EXITED = { type: "exited", code: 0 };
const OUTCOME = { status: EXITED, cost: 1, stdout: bytes(""), stderr: bytes(""), writtenFiles: {} };

/** Runs one party with an engine that calls `act` in the place of a program. */
function runAs(party, { rules, type = "wasi", transcriptBytesMax = 0, views = networkOf(rules.instances) }, act) {
  const side = (name) => ({
    program: { type },
    input: { args: [name], stdin: bytes("test") },
    limits: { ...LIMITS, costMax: 10 },
  });
  const run = { rules, manager: side("manager"), submission: side("submission"), transcriptBytesMax };
  const engine = () => ({ run: (_program, { args }, _limits, io) => ({ ...OUTCOME, args, ...act?.(io, views) }) });
  return { ...runParty({ wasi: engine, javascript: engine }, { run, party }, views[party], finish), views };
}

for (const [party, instances, io, type, args] of [
  [MANAGER, 2, "pipes", "wasi", "/fifo0/u0_to_m /fifo0/m_to_u0 /fifo1/u1_to_m /fifo1/m_to_u1 manager"],
  [MANAGER, 2, "controller", "wasi", "manager"],
  [1, 1, "pipes", "wasi", "/fifo0/m_to_u0 /fifo0/u0_to_m submission"],
  [2, 2, "pipes", "wasi", "/fifo1/m_to_u1 /fifo1/u1_to_m 1 submission"],
  [2, 2, "pipes", "javascript", "/dev/stdin /dev/stdout 1 submission"],
  [1, 2, "standard", "wasi", "0 submission"],
  [1, 2, "controller", "wasi", "submission"],
]) {
  test(`communication: the arguments of program ${party} with ${instances} in ${type} over ${io} are ${args}`, () => {
    assert.deepEqual(runAs(party, { rules: { instances, io }, type }).outcome.args, args.split(" "));
  });
}

for (const io of ["pipes", "standard"]) {
  test(`communication: an instance reads, writes and closes its own pipes over ${io}`, () => {
    runAs(2, { rules: { instances: 2, io } }, (own, [manager]) => {
      while (manager.request() !== undefined);
      finish(manager.write(TO_2, bytes("ask")));
      if (io === "pipes") {
        const [reading, writing] = own.pipes.values();
        assert.deepEqual(
          [reading.opposite, writing.opposite, own.read(1).length],
          ["/fifo1/u1_to_m", "/fifo1/m_to_u1", 0],
        );
        writing.write(reading.read(2));
        writing.setClosed(true);
      } else {
        own.write(1, own.read(2));
        own.close();
      }
      assert.deepEqual(
        [0, 1].map(() => textOf(finish(manager.read(FROM_2, 9)))),
        ["as", ""],
      );
    });
  });
}

test("communication: a manager reads the test from its input, and all its instances are requested", () => {
  runAs(MANAGER, { rules: { instances: 1, io: "pipes" } }, ({ read, pipes }, [manager]) => {
    assert.deepEqual(
      [3, 3, 3].map((max) => textOf(read(max))),
      ["tes", "t", ""],
    );
    assert.deepEqual(
      [...pipes.values()].map(({ fd, opposite }) => [fd, opposite]),
      [
        [undefined, "/fifo0/m_to_u0"],
        [undefined, "/fifo0/u0_to_m"],
      ],
    );
    assert.equal(manager.request(), undefined);
  });
});

test("communication: a controller gets two descriptors for each whole request, up to the limit", () => {
  runAs(MANAGER, { rules: { instances: 3, io: "controller" } }, ({ read, write, pipes }) => {
    const replies = ["hello\n START_SOLU", "TION", " \r\n", "START_SOLUTION\n".repeat(3)].map((text) => {
      write(1, bytes(text));
      return textOf(read(100));
    });
    assert.deepEqual(replies, ["", "", "1000 1001\n", "1002 1003\n1004 1005\n"]);
    assert.deepEqual(
      [...pipes.values()].map(({ fd }) => fd),
      [1001, 1000, 1003, 1002, 1005, 1004],
    );
  });
});

function transcriptOf(instances, transcriptBytesMax, questions) {
  const { transcript } = runAs(
    MANAGER,
    { rules: { instances, io: "pipes" }, transcriptBytesMax },
    ({ pipes }, views) => {
      const [from, to] = [...pipes.values()].slice(-2);
      finish(views[instances].write(pipeFrom(instances), bytes("hi")));
      assert.equal(textOf(from.read(9)), "hi");
      for (const question of questions) to.write(bytes(question));
      assert.equal(textOf(finish(views[instances].read(pipeTo(instances), PIPE_BYTES))), questions.join(""));
    },
  );
  return transcript.map((turn) => Object.values({ ...turn, bytes: textOf(turn.bytes) }).join(" "));
}

test("communication: the transcript goes one byte beyond its bound, has at most 4000 turns, and names one of several instances", () => {
  assert.deepEqual(transcriptOf(1, 0, ["ab"]), []);
  assert.deepEqual(transcriptOf(1, 4, ["", "ab", "cd", "ef"]), ["submission hi", "judge ab", "judge c"]);
  assert.deepEqual(transcriptOf(2, 9, ["ab"]), ["submission hi 1", "judge ab 1"]);
  assert.equal(transcriptOf(1, 9000, Array(4001).fill("a")).length, 4000);
});

for (const [what, party, outcome, isDecided] of [
  ["the manager gives no points", MANAGER, { stdout: bytes("0\n") }, true],
  ["the manager gives some points", MANAGER, { stdout: bytes("0.5\n") }, false],
  ["the manager gives no score", MANAGER, {}, false],
  ["the instances have used exactly their time", 1, { cost: 6 }, false],
  ["the instances have used too much time together", 1, { cost: 7 }, true],
  ["an instance exits with an error", 1, { status: { type: "exited", code: 1 } }, true],
  ["an instance crashes", 1, { status: { type: "trapped" } }, true],
] as const) {
  test(`communication: ${what}: the result is ${isDecided ? "decided" : "still open"}`, () => {
    const views = networkOf(1);
    views[MANAGER].spend(4);
    const { wasStopped } = runAs(party, { rules: { instances: 1, io: "pipes" }, views }, () => outcome);
    assert.deepEqual([wasStopped, views[MANAGER].isDecided], [false, isDecided]);
  });
}

test("communication: only the beginning of an instance's output is kept, and none of its files", () => {
  const long = new Uint8Array(200_000);
  const { outcome, transcript } = runAs(1, { rules: { instances: 1, io: "pipes" } }, () => ({
    stdout: long,
    stderr: long,
    writtenFiles: { a: long },
  }));
  assert.deepEqual(
    [outcome.stdout.length, outcome.stderr.length, outcome.writtenFiles, transcript],
    [131_072, 131_072, {}, []],
  );
});

const result = (type, wasStopped) => ({ outcome: { status: { type } }, wasStopped, transcript: [type] });

test("communication: a program that was stopped does not count as failed, unless this machine abstained", () => {
  const instances = [
    [10, result("abstained", true)],
    [2, result("trapped", true)],
    [1, result("trapped", false)],
  ];
  assert.deepEqual(communicationOutcome(new Map([...instances, [MANAGER, result("trapped", true)]])), {
    manager: undefined,
    instances: [{ status: { type: "trapped" } }, { status: EXITED }, { status: { type: "abstained" } }],
    transcript: ["trapped"],
  });
  for (const manager of [result("trapped", false), result("abstained", true)])
    assert.equal(communicationOutcome(new Map([[MANAGER, manager]])).manager, manager.outcome);
  assert.deepEqual(communicationOutcome(new Map()), { manager: undefined, instances: [], transcript: [] });
});
