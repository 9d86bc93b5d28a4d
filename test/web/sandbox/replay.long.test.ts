/** A browser's conversations in one thread end exactly like those of two threads. */
import assert from "node:assert/strict";
import { after, test } from "node:test";
import * as replaying from "../../../sandbox/browser/worker/peer.ts";
import { defaultCacheDirectory } from "../../../sandbox/wasm/evaluator/index.ts";
import { createEngines, runWith } from "../../../sandbox/wasm/runner/engines.ts";
import { ioOf } from "../../../sandbox/wasm/runner/interactor.ts";
import * as threaded from "../../../sandbox/wasm/runner/peer.ts";

const options = { cacheDirectory: defaultCacheDirectory() };
const engines = createEngines(options);
const peers = [new threaded.Peer(options), new replaying.Peer(options)];
after(() => peers[0].close());

const input = { args: [], stdin: new Uint8Array() };
const limits = { costMax: 1e12, memoryBytesMax: 2 ** 28, stdoutBytesMax: 2 ** 22, stderrBytesMax: 2 ** 16 };
const PRELUDE = `const fs = require("fs"), buffer = Buffer.alloc(1 << 17);
const read = (count) => { for (let got = 0, n = 1; got < count && n > 0; got += n) n = fs.readSync(0, buffer); };
const write = (count) => fs.writeSync(1, "x".repeat(count));`;
const programOf = (text) => ({ type: "javascript", sources: [{ name: "a.js", bytes: Buffer.from(PRELUDE + text) }] });

const CASES = {
  "short messages": [
    "for (let i = 1; i < 9; i++) write(i), read(1); process.exit(42)",
    "for (let i = 1; i < 9; i++) read(i), write(1)",
    "exited",
  ],
  "messages larger than a pipe": [
    "write(200000); read(150000); write(1); process.exit(42)",
    "read(200000); write(150000); read(1)",
    "exited",
  ],
  "both wait": ["write(1); read(1); process.exit(42)", "read(2)", "trapped"],
  "a rejection stops the submission": ["read(1); process.exit(43)", "for (;;) write(1)", "trapped"],
};

for (const [name, [interactor, submission, end]] of Object.entries(CASES)) {
  test(`replay: ${name}`, async () => {
    const outcomes = [];
    for (const peer of peers) {
      const outcome = await peer.converse(
        { program: programOf(interactor), packs: [], input, limits },
        (side, finish) => {
          finish(side.begin());
          try {
            return runWith(engines, programOf(submission), input, limits, ioOf(side, finish));
          } finally {
            side.end();
          }
        },
      );
      outcomes.push(outcome);
    }
    assert.deepEqual([outcomes[0].submission.status.type, outcomes[0].interactor.status.code >= 42], [end, true]);
    assert.deepEqual(outcomes[1], outcomes[0]);
  });
}
