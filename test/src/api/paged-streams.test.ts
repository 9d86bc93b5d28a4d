/** What a guest's page is told to read again, and what it is then sent. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { PagedStreams } from "../../../src/api/service/paged-streams.ts";
import { ReplyVersions } from "../../../src/api/service/reply-versions.ts";
import { KnownReplies } from "../../../src/guest-client/replies.ts";
import { virtualTime } from "../../support/virtual-time.ts";

const VERDICTS = { type: "standings", submissions: [{ submitter: "0" }, { submitter: "1" }] };

function pagesOf(t, count) {
  const [clock, streams, board] = [virtualTime(t), new PagedStreams(), { solved: 0 }];
  const reply = () => ({ part: { board: { rows: [{ ...board }] } } });
  const pages = Array.from({ length: count }, (_, index) => {
    const heard = [];
    const listener = (event) => event.type !== "hello" && heard.push(event.submissions ?? event.what[0]);
    const deliver = streams.open(`${index}`, listener);
    const read = () =>
      streams.noteRead(`${index}`, "board-part", { count: 40 }, { reply: reply(), again: async () => reply() });
    deliver({ type: "hello" });
    read();
    return { heard, deliver, read };
  });
  async function judge(solved) {
    board.solved = solved;
    for (const { deliver } of pages) deliver(VERDICTS);
    await clock.pass(250);
  }
  return { pages, judge, clock };
}

test("paged streams: verdicts never stop: pages are told in turn, and of no other team", async (t) => {
  const { pages, judge } = pagesOf(t, 120);
  for (const told of [60, 80, 100, 120]) {
    await judge(told);
    assert.equal(pages.filter(({ heard }) => heard.includes("board-part")).length, told);
  }
  assert.deepEqual([pages[1].heard[0], pages[2].heard], [[{ submitter: "1" }], ["board-part"]]);
});

test("paged streams: a page hears only of changes to its rows, and once a minute if it does not read them", async (t) => {
  const { pages, judge, clock } = pagesOf(t, 3);
  const toldAfter = async (solved) => await judge(solved).then(() => pages[2].heard.length);
  assert.deepEqual([await toldAfter(0), await toldAfter(1), await toldAfter(2)], [0, 1, 1]);
  pages[2].read();
  assert.deepEqual([await toldAfter(2), await toldAfter(3)], [1, 2]);
  await clock.pass(60_000);
  assert.equal(await toldAfter(4), 3);
});

test("paged streams: a page's read does not arrive, and the last verdict follows: it is still told", async (t) => {
  const { pages, judge, clock } = pagesOf(t, 3);
  await judge(1);
  await judge(2);
  for (const ms of [60_000, 1000, 120_000, 1000]) await clock.pass(ms);
  assert.equal(pages[2].heard.length, 2);
});

test("reply versions: a guest reads a thousand long scoreboards: their rows count, so the first is dropped", () => {
  const host = new ReplyVersions();
  const rows = Array.from({ length: 400 }, (_, team) => ({ team }));
  const read = (from, since = "") => host.answer("ann", "board-part", since, { part: { from, board: { rows } } });
  const versions = Array.from({ length: 1000 }, (_, from) => read(from).version);
  assert.deepEqual([read(1, versions[0]).type, read(1, versions.at(-1)).type], ["whole", "patch"]);
});

test("reply versions: the client always has the host's reply, also after a restart and at an older host", async () => {
  const client = new KnownReplies();
  const life = { type: "life", life: { paused: false, long: "text" } };
  async function read(host, guest = "ann") {
    let sent;
    const send = async ({ since }) => (sent = structuredClone(host?.answer(guest, "life", since, life) ?? life));
    assert.deepEqual(await client.read("life", {}, send), life);
    return sent.patch ?? sent.type;
  }
  const host = new ReplyVersions();
  assert.equal(await read(host), "whole");
  life.life.paused = true;
  assert.deepEqual(await read(host), { life: { paused: [true] } });
  assert.deepEqual([await read(new ReplyVersions()), await read(undefined)], ["patch", "life"]);
  life.life.paused = false;
  assert.equal(await read(host, "bob"), "whole", "another guest's version is unknown");
});
