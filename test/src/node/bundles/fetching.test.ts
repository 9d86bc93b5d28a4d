import assert from "node:assert/strict";
import { test } from "node:test";
import { fetchBundle } from "../../../../src/node/bundles/index.ts";
import { BUNDLE_CHUNK_BYTES } from "../../../../src/node/network/limits.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { randomStream, sourcesOf, swarm } from "../../../support/swarm.ts";

test("bundles: a peer has it: each chunk is fetched once, and a bundle that no one has is not waited for", async (t) => {
  const [owner, fetcher] = await swarm(await temporaryDirectory(t), 2);
  t.after(() => Promise.all([owner.network.stop(), fetcher.network.stop()]));
  const id = await owner.files.add(randomStream(2 * BUNDLE_CHUNK_BYTES + 1));
  const progress = [];
  const options = {
    host: fetcher.network.host,
    files: fetcher.files,
    sources: () => sourcesOf(fetcher),
    signal: t.signal,
    onProgress: (done, total) => progress.push(`${done} of ${total}`),
  };
  assert.equal(await fetchBundle("0".repeat(64), options), false);
  assert.equal(await fetchBundle(id, options), true);
  assert.deepEqual(progress, ["1 of 3", "2 of 3", "3 of 3"]);
  const [sent, received] = await Promise.all([owner, fetcher].map(({ files }) => Array.fromAsync(files.chunks(id))));
  assert.ok(Buffer.concat(sent).equals(Buffer.concat(received)));

  await t.test(
    "the peer has no chunk yet: it is asked again after a pause, and sends the index only once",
    async () => {
      const later = await owner.files.add(randomStream(1));
      const holding = await owner.files.holding(later);
      const askedAtMs = [];
      let indexes = 0;
      t.mock.method(owner.files, "holding", async () => {
        askedAtMs.push(performance.now());
        return {
          index: holding.index,
          get encodedIndex() {
            indexes += 1;
            return holding.encodedIndex;
          },
          has: () => askedAtMs.length > 3,
          read: (chunk) => holding.read(chunk),
        };
      });
      assert.deepEqual([await fetchBundle(later, options), indexes], [true, 1]);
      assert.ok(askedAtMs[3] - askedAtMs[2] >= 100, askedAtMs.join());
    },
  );
});
