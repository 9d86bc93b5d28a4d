/** Programs that talk to each other take turns, so that no result depends on how threads are scheduled. */
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { DeadlockError } from "../../../../sandbox/wasm/interpreter/program-io.ts";
import {
  CONVERSATION_BYTES,
  ConversationSide,
  SIDE,
  startConversation,
} from "../../../../sandbox/wasm/runner/conversation.ts";
import { WasmRunner } from "../../../../sandbox/wasm/runner/index.ts";
import { fc } from "../../../support/properties.ts";
import { craft, I32, signed } from "../support/assembler.ts";
import { LIMITS, NO_INPUT, wasi } from "../support/threads.ts";

const PIPE_BYTES = 65_536;

/** Runs two generators in this thread, each while it has the turn. Returns what each returned, or its error. */
function converse(submission, interactor) {
  const shared = startConversation(new SharedArrayBuffer(CONVERSATION_BYTES));
  const sides = [SIDE.submission, SIDE.interactor].map((side) => new ConversationSide(shared, side));
  const programs = [submission(sides[0]), interactor(sides[1])];
  const results = new Map();
  while (results.size < 2) {
    const turn = sides.findIndex(({ hasTurn }) => hasTurn);
    assert.ok(!results.has(turn), "a program that has ended gets no turn");
    try {
      const { done, value } = programs[turn].next();
      if (done) results.set(turn, value);
    } catch (error) {
      results.set(turn, error);
    }
    if (results.has(turn)) sides[turn].end(results.get(turn) === "wrong answer");
  }
  return { submission: results.get(0), interactor: results.get(1), endedFirst: sides[0].endedFirst };
}

function* readAll(side, bytesMax = PIPE_BYTES) {
  const parts = [];
  do parts.push(yield* side.read(bytesMax));
  while (parts.at(-1).length > 0);
  return Buffer.concat(parts);
}

test("conversation: any amounts, also beyond a pipe's size, arrive whole and in order in both directions", () => {
  const sizes = fc.array(fc.constantFrom(1, 1000, PIPE_BYTES - 1, PIPE_BYTES, 2 * PIPE_BYTES + 1), { maxLength: 3 });
  const content = Buffer.alloc(3 * PIPE_BYTES, "seven!\n");
  fc.assert(
    fc.property(sizes, sizes, fc.constantFrom(5000, 10 ** 6), (questions, answers, bytesMax) => {
      const [asked, answered] = [questions, answers].map((all) => all.map((size) => content.subarray(0, size)));
      const { submission, interactor } = converse(
        function* (side) {
          const heard = yield* readAll(side, bytesMax);
          for (const part of answered) yield* side.write(part);
          return heard;
        },
        function* (side) {
          for (const part of asked) yield* side.write(part);
          side.close();
          return yield* readAll(side, bytesMax);
        },
      );
      assert.ok(Buffer.concat(asked).equals(submission) && Buffer.concat(answered).equals(interactor));
    }),
    { numRuns: 40 },
  );
});

const floods = (side) => side.write(new Uint8Array(PIPE_BYTES + 1));

for (const [what, program] of [
  ["read", readAll],
  ["write more than fits", floods],
] as const) {
  test(`conversation: both programs ${what}: the submission is stopped, and the interactor ends normally`, () => {
    const { submission, interactor, endedFirst } = converse(program, program);
    assert.deepEqual(
      [submission instanceof DeadlockError, interactor instanceof Error, endedFirst],
      [true, false, "submission"],
    );
  });
}

test("conversation: the interactor rejects an answer: the submission gets no further", () => {
  const { submission, endedFirst } = converse(
    (side) => side.write(Uint8Array.of(1)),
    function* (side) {
      yield* side.read(1);
      return "wrong answer";
    },
  );
  assert.deepEqual([submission instanceof DeadlockError, endedFirst], [true, "interactor"]);
});

const constant = (value) => [0x41, ...signed(value)];
const [READ, WRITE, EXIT] = [0, 1, 2];
const BYTE = 16;
const transfer = (call, fd) => [...[fd, 0, 1, 8].flatMap(constant), 0x10, call, 0x1a];
const LOAD = [...constant(BYTE), 0x2d, 0, 0];
const INCREMENT = [...constant(BYTE), ...LOAD, ...constant(1), 0x6a, 0x3a, 0, 0];
const SEND_NEXT = [...INCREMENT, ...transfer(WRITE, 1)];

/** It has one byte, which it reads, increments and writes. */
function programOf(...code) {
  return wasi(
    craft({
      types: [
        [[], []],
        [[I32, I32, I32, I32], [I32]],
        [[I32], []],
      ],
      imports: [
        ["fd_read", 1],
        ["fd_write", 1],
        ["proc_exit", 2],
      ],
      functions: [{ code: code.flat() }],
      data: [[0, ...constant(0), 0x0b, 8, BYTE, 0, 0, 0, 1, 0, 0, 0]],
    }),
  );
}

const runner = new WasmRunner({ cacheDirectory: "/nonexistent" });
after(() => runner.close());

test("conversation: in two threads: each program reads what the other wrote, with the same costs every time", async () => {
  const submission = programOf(transfer(READ, 0), SEND_NEXT, transfer(READ, 0), SEND_NEXT);
  const interactor = programOf(SEND_NEXT, transfer(READ, 0), SEND_NEXT, transfer(READ, 0), LOAD, [0x10, EXIT]);
  const said = [];
  const interact = () =>
    runner.interact(submission, LIMITS, interactor, NO_INPUT, LIMITS, (from, bytes) =>
      said.push(`${from} ${bytes[0]}`),
    );
  const first = await interact();
  assert.deepEqual(said, ["judge 1", "submission 2", "judge 3", "submission 4"]);
  assert.deepEqual(first.interactor.status, { type: "exited", code: 4 });
  assert.deepEqual(await interact(), first);
});

const run = (code) => ({ program: programOf(code), input: NO_INPUT, limits: LIMITS });

test("communication: a manager and an instance run in threads, and both outcomes are reported", async () => {
  const { manager, instances } = await runner.communicate({
    rules: { instances: 1, io: "standard" },
    manager: run([...constant(0), 0x10, EXIT]),
    submission: run(transfer(READ, 0)),
    transcriptBytesMax: 100,
  });
  assert.equal(instances.length, 1);
  for (const { status } of [manager, ...instances]) assert.deepEqual(status, { type: "exited", code: 0 });
});
