/** Large tests leave the sage about once, and do not disturb the contest that runs meanwhile. */
import assert from "node:assert/strict";
import { readdirSync, statSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import type { Tree } from "../support/trees.ts";
import { Contest, missing, type Node, until } from "./contest.ts";

const skip = missing("tc");
const FILE_BYTES = 5_000_000;

/** Lines of random numbers below 100,000, like the edges of a graph. No two files are alike. */
function ordinaryTests(bytes: number): Tree {
  let seed = 1;
  const files = Array.from({ length: bytes / FILE_BYTES }, (_, file) => {
    const input = Buffer.alloc(FILE_BYTES);
    for (let at = 0; at < FILE_BYTES; at += 1) {
      seed = (Math.imul(seed, 1_103_515_245) + 12_345) >>> 0;
      input[at] = at % 12 === 11 ? 10 : at % 6 === 5 ? 32 : 48 + ((seed >>> 16) % 10);
    }
    return [
      [`data/secret/big${file}.in`, input],
      [`data/secret/big${file}.ans`, "hello\n"],
    ];
  });
  return Object.fromEntries(files.flat());
}

function compressedBytes({ dataDir }: Node): number {
  const folder = path.join(dataDir, "bundles");
  return readdirSync(folder).reduce((sum, file) => sum + statSync(path.join(folder, file)).size, 0);
}

function hasTheProblem(node: Node): boolean {
  return node.notices("problem-changed").some(({ state }) => state === "open");
}

async function haveTheProblem(nodes: readonly Node[]): Promise<void> {
  await until("all have the problem", () => nodes.every(hasTheProblem), 240_000);
}

test("internet: 300 MB of tests, a 20 Mbit/s uplink, three homes: 1.5 copies at most, and leaders stay", {
  skip,
}, async (t) => {
  const contest = new Contest(t);
  const { internet } = contest;
  const host = internet.public("sage");
  internet.uplink(host, "20mbit");
  const sage = await contest.sage(host, ["--open-at", "3"], ordinaryTests(300_000_000));
  const nodes = await contest.join(["a", "b", "c"].map((name) => internet.home(name)));
  const startedMs = Date.now();
  const leaders = async (): Promise<string> =>
    JSON.stringify(await Promise.all(nodes.map(async (node) => (await node.status()).central)));
  await until("there is a leader", async () => !(await leaders()).includes("null"));
  const before = await leaders();
  await haveTheProblem(nodes);
  const [compressed, { sent }] = [compressedBytes(sage), internet.traffic(host)];
  t.diagnostic(
    `${compressed} bytes compressed, ${(sent / compressed).toFixed(2)} copies, ${Date.now() - startedMs} ms`,
  );
  assert.ok(compressed < 150_000_000 && sent <= 1.5 * compressed, `${sent} bytes sent of ${compressed}`);
  assert.equal(await leaders(), before);
});

test("internet: three nodes that only the sage connects: one copy each, none relayed, and leaders stay", {
  skip,
}, async (t) => {
  const contest = new Contest(t);
  const { internet } = contest;
  const host = internet.public("sage");
  internet.uplink(host, "20mbit");
  const sage = await contest.sage(host, ["--open-at", "3"], ordinaryTests(30_000_000));
  const nodes = await contest.join(internet.campus(["a", "b", "c"]));
  const leaders = async (): Promise<string> =>
    JSON.stringify(await Promise.all(nodes.map(async (node) => (await node.status()).central)));
  await until("there is a leader", async () => !(await leaders()).includes("null"));
  const before = await leaders();
  await haveTheProblem(nodes);
  const [compressed, { sent, received }] = [compressedBytes(sage), internet.traffic(host)];
  t.diagnostic(`${(sent / compressed).toFixed(2)} copies sent, ${(received / compressed).toFixed(2)} received`);
  assert.ok(sent <= 3.5 * compressed && received <= 0.5 * compressed, `${sent} and ${received} of ${compressed}`);
  // Every heartbeat shares the sage's uplink with the downloads.
  assert.equal(await leaders(), before);
});
