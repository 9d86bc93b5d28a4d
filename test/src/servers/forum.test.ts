import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { encodeBody, PROTOCOL, signMessage } from "../../../protocol/model/index.ts";
import { downloadDirectory, listContests, postEntry, verifyEntry } from "../../../src/node/directory/index.ts";
import { fastVerifier } from "../../../src/node/identity/index.ts";
import { changeRules, ForumStore, serveForum } from "../../../src/servers/forum/index.ts";
import { ORGANIZER, roundNamed, signerOf } from "../../support/forum-entries.ts";

const HOUR_MS = 3_600_000;

async function forumIn(t, folder) {
  if (folder === undefined) {
    folder = await mkdtemp(path.join(tmpdir(), "dikast-forum-"));
    t.after(() => rm(folder, { recursive: true, force: true }));
    await changeRules(folder, () => ({ allowed: { [ORGANIZER.id]: "" } }));
  }
  const damaged = [];
  const store = await ForumStore.load(folder, (file) => damaged.push(path.basename(file)));
  const server = await serveForum({ store, address: "127.0.0.1", port: 0 });
  t.after(() => server.close());
  const url = `http://127.0.0.1:${server.port}`;
  return {
    folder,
    damaged,
    url,
    post: (entry) => postEntry(url, entry, AbortSignal.timeout(10_000)),
    listed: async () => listContests(fastVerifier, await downloadDirectory(url), url).contests,
    text: async (name = "") => await (await fetch(`${url}/${name}`)).text(),
  };
}

function authority(signer, { contest }, to, serial, at = 1) {
  const body = { seat: ORGANIZER.id, serial, to: to.id, addresses: [], at, roster: null };
  return signMessage(signer, contest, "authority", encodeBody("authority", body));
}

test("forum: a postponement: the page, the list and the calendar follow, and the old entry cannot return", async (t) => {
  const forum = await forumIn(t);
  const round = roundNamed("Round 1");
  const first = round.entry({ startsAt: Date.UTC(2090, 0, 1, 18) });
  await forum.post(first);
  assert.match(await forum.text(), /2090-01-01 18:00 UTC/);
  await forum.post(round.entry({ startsAt: Date.UTC(2090, 0, 1, 18, 10), durationMs: 3 * HOUR_MS, registered: 7 }));
  await assert.rejects(forum.post(first), /already has a later entry/);
  assert.match(await forum.text(), /18:10 UTC.*<dd>3 h<.*<dd>7</);
  assert.match(await forum.text("contests.ics"), /DTSTART:20900101T181000Z\r\nDTEND:20900101T211000Z/);
  const [{ start, durationMs }] = await forum.listed();
  assert.deepEqual([start, durationMs], ["2090-01-01T18:10:00.000Z", 3 * HOUR_MS]);
});

test("forum: a transfer and then a recovery: only the machine in charge can post, whatever the clocks say", async (t) => {
  const forum = await forumIn(t);
  const [ada, key, spare] = ["ada", "recovery key", "spare laptop"].map(signerOf);
  const round = roundNamed("Round 1", { protocol: PROTOCOL, recoveryKey: key.id });
  await forum.post(round.entry());
  const transfer = [authority(ORGANIZER, round, ada, 1)];
  const byAda = round.entry({ signer: ada, authorities: transfer, at: 5 });
  assert.match(verifyEntry(fastVerifier, { ...byAda, authorities: [] }), /not signed by an organizer/);
  await forum.post(byAda);
  await assert.rejects(forum.post(round.entry()), /no longer in charge/);
  // The recovered machine has never heard of the transfer.
  await forum.post(round.entry({ signer: spare, authorities: [authority(key, round, spare, 1_000, 2)], at: 3 }));
  await assert.rejects(forum.post(round.entry({ signer: ada, authorities: transfer })), /no longer in charge/);
  assert.ok((await forum.listed())[0].invite.includes(spare.id));
});

test("forum: details of another moment or contest: readers reject the entry", () => {
  const round = roundNamed("Round 1");
  const [early, late] = [round.entry({ startsAt: 1 }), round.entry({ startsAt: 2 })];
  for (const { details } of [early, roundNamed("Round 2").entry({ startsAt: 2 })])
    assert.match(verifyEntry(fastVerifier, { ...late, details }), /signature of its details is invalid/);
});

test("forum: its owner denies, opens and removes while it runs: each takes effect, and survives a restart", async (t) => {
  const forum = await forumIn(t);
  const [one, two] = [roundNamed("One"), roundNamed("Two")];
  await changeRules(forum.folder, () => ({ allowed: {} }));
  await assert.rejects(forum.post(one.entry()), new RegExp(`dikast forum allow FOLDER ${ORGANIZER.id}`));
  await changeRules(forum.folder, () => ({ isOpen: true }));
  for (const round of [one, two]) await forum.post(round.entry());
  await changeRules(forum.folder, () => ({ removed: [one.contest] }));
  assert.doesNotMatch(await forum.text(), />One</);
  await assert.rejects(forum.post(one.entry()), /has removed this contest/);
  await changeRules(forum.folder, () => ({ denied: [ORGANIZER.id] }));
  await assert.rejects(forum.post(two.entry()), /may not post here/);
  await writeFile(path.join(forum.folder, "entries", "cut.json"), '{"contest":');
  const again = await forumIn(t, forum.folder);
  assert.deepEqual([(await again.listed()).map(({ name }) => name), again.damaged], [["Two"], ["cut.json"]]);
});

test("forum: markup and line breaks in every text: they stay text in the page and the calendar", async (t) => {
  const forum = await forumIn(t);
  const text = "<b>x</b>";
  const results = { teams: 1, rows: [{ rank: 1, name: text, score: text }] };
  const description = `${text}\r\nEND:VEVENT\n${"é".repeat(100)}`;
  await forum.post(roundNamed(text).entry({ startsAt: 1, organizer: text, description, results }));
  const page = await forum.text();
  assert.equal(page.split("&lt;b&gt;x").length - 1, 5);
  assert.doesNotMatch(page, /<b>/);
  const lines = (await forum.text("contests.ics")).split("\r\n");
  assert.equal(lines.filter((line) => line === "END:VEVENT").length, 1);
  assert.ok(lines.every((line) => Buffer.byteLength(line) <= 75 && !line.includes("\n")));
});

test("forum: posts that are too large, too frequent, from the future or not entries: each is refused", async (t) => {
  const forum = await forumIn(t);
  const round = roundNamed("Round 1");
  await assert.rejects(forum.post({ ...round.entry(), more: "x".repeat(200_000) }), /larger than 128 KiB/);
  await assert.rejects(forum.post(round.entry({ at: Date.now() + HOUR_MS })), /in the future/);
  await assert.rejects(forum.post(null), /missing or damaged/);
  await forum.post({ ...round.entry(), unsigned: "advertisement" });
  assert.doesNotMatch(await forum.text("contests.json"), /advertisement/);
  await assert.rejects(async () => {
    for (let count = 0; count < 40; count += 1) await forum.post(round.entry());
  }, /too many posts/);
});

test("forum: contests of every stage: running ones first, then the soonest, then the latest", async (t) => {
  const forum = await forumIn(t);
  const starts = { Older: -9, Later: 9, Unset: null, Now: -1, Last: -5, Soon: 1 };
  for (const [name, hours] of Object.entries(starts))
    await forum.post(roundNamed(name).entry({ startsAt: hours && Date.now() + hours * HOUR_MS }));
  const headings = [...(await forum.text()).matchAll(/<h[23][^>]*>(\w+)/g)].map(([, name]) => name);
  assert.deepEqual(headings, ["Running", "Now", "Upcoming", "Soon", "Later", "Unset", "Past", "Last", "Older"]);
});
