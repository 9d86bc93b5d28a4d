/** How long a forum takes to answer its page with 500 contests, against 50: as usual, and right after a post. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { contestIdOf, signManifest } from "../protocol/model/index.ts";
import { plainManifest } from "../sim/contest/plain-manifest.ts";
import { formatInvite } from "../src/node/config/index.ts";
import { type Details, signEntry } from "../src/node/directory/index.ts";
import { fastSigner, fastVerifier } from "../src/node/identity/index.ts";
import { changeRules, ForumStore, serveForum } from "../src/servers/forum/index.ts";
import { median } from "./support/statistics.ts";

const ROUNDS = 200;
const WEEK_MS = 7 * 24 * 3_600_000;
const signer = fastSigner(new Uint8Array(32).fill(7));
const sages = [{ id: signer.id, addresses: ["/ip4/127.0.0.1/tcp/9000"] }];
const rows = Array.from({ length: 100 }, (_, at) => ({
  rank: at + 1,
  name: `Team ${at}`,
  score: "3 solved, penalty 90",
}));

async function forumWith(count: number) {
  const folder = await mkdtemp(path.join(tmpdir(), "dikast-forum-"));
  await changeRules(folder, () => ({ isOpen: true }));
  const store = await ForumStore.load(folder, () => undefined);
  let posts = 0;
  const post = async (): Promise<void> => {
    const week = (posts += 1) % count;
    const manifest = signManifest(signer, { ...plainManifest(signer.id), name: `Round ${week}`, sages });
    const invite = formatInvite({ contest: contestIdOf(manifest), sages, token: null });
    const texts = { description: "Five problems in two hours. ".repeat(10), organizer: "A club", guestsUrl: null };
    const details: Details = {
      ...texts,
      at: posts,
      durationMs: 7_200_000,
      registered: 300,
      results: { teams: 300, rows },
    };
    const entry = signEntry(signer, fastVerifier, {
      manifest,
      invite,
      startsAt: Date.now() - (week + 1) * WEEK_MS,
      details,
    });
    await store.post(entry, `client ${posts}`, Date.now());
  };
  for (let each = 0; each < count; each += 1) await post();
  const server = await serveForum({ store, address: "127.0.0.1", port: 0 });
  const timePage = async (): Promise<number> => {
    const started = performance.now();
    await (await fetch(`http://127.0.0.1:${server.port}/`)).text();
    return performance.now() - started;
  };
  return { folder, server, post, timePage, usual: [] as number[], afterPost: [] as number[] };
}

const forums = [await forumWith(50), await forumWith(500)] as const;
for (let round = 0; round < ROUNDS; round += 1)
  for (const forum of forums) {
    await forum.post();
    forum.afterPost.push(await forum.timePage());
    forum.usual.push(await forum.timePage());
  }
for (const measure of ["usual", "afterPost"] as const) {
  const [few, many] = [median(forums[0][measure]), median(forums[1][measure])];
  console.log(`${measure}: ${few.toFixed(2)} ms with 50, ${many.toFixed(2)} ms with 500: ${(many / few).toFixed(2)}×`);
}
for (const { server, folder } of forums) {
  await server.close();
  await rm(folder, { recursive: true });
}
