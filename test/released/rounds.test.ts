/** The forum that each release from 0.7.0 on stored, with a finalized round and a postponed one. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { lineOf, start } from "../support/command.ts";
import { sized } from "../support/forms.ts";
import { RELEASED_COMMITS, releasedSample } from "../support/released.ts";
import { openWorld } from "../support/world/index.ts";

const LOCAL = ["--web", "off", "--sandbox", "fake", "--listen", "/ip4/127.0.0.1/tcp/0"];
/** The stored rounds post to these ports. */
const STORED_PORTS = { 2971946: 25033, "23a96d0": 21697, bfc7d91: 27211, cb5d160: 28343, "2379cfc": 26300 };
/** The day before the announced round. */
const TODAY = Date.parse("2027-11-30T12:00Z");

const COMMITS = RELEASED_COMMITS.slice(RELEASED_COMMITS.indexOf("2971946"));

for (const release of sized(COMMITS.slice(0, 1), COMMITS))
  test(`released ${release}: a forum and its rounds: the results stay, and the announced round continues`, async (t) => {
    const world = await openWorld(t);
    const forum = new URL(`http://127.0.0.1:${STORED_PORTS[release]}`);
    const served = async (name: string) => await (await fetch(new URL(name, forum))).text();
    assert.ok(release in STORED_PORTS, "add the port of this sample's forum");
    using sample = releasedSample(release);
    const file = (name: string) => path.join(sample.directory, "rounds", name);
    const read = (name: string) => readFileSync(file(name), "utf8").trim();
    // The forum has no data directory, and so no name.
    for (const machine of ["", file("sage"), file("ada")]) world.setClock(machine, TODAY - Date.now());
    const started = [];
    const launch = (...args: string[]) => {
      started.push(start([...args, "--json"]));
      return started.at(-1);
    };
    const succeed = async (...args: string[]) => {
      const ran = await launch(...args).ended;
      assert.equal(ran.code, 0, ran.stdout + ran.stderr);
      return ran;
    };
    const [sage, ada] = ["sage", "ada"].map((name) => ["--data-dir", file(name)]);
    try {
      await lineOf(launch("forum", "serve", file("forum"), "--address", forum.hostname, "--port", forum.port), "ready");
      // This command fails unless every entry's signature is valid.
      const listed = await succeed("directory", "list", forum.href);
      for (const name of ["past.invite", "next.invite"]) assert.ok(listed.stdout.includes(read(name)), name);
      const page = await served("/");
      for (const text of ["Sample rounds", "Sample club"]) assert.ok(page.includes(text), text);
      const calendar = await served("contests.ics");
      assert.match(calendar, /^DTSTART:20271201T181000Z/m);

      const board = await succeed("board", "--contest", "past", ...sage);
      assert.partialDeepStrictEqual(board.lines.at(-1), JSON.parse(read("board.json")));
      await succeed("audit", file("past.dikast-archive"));

      await lineOf(launch("sage", "--contest", file("next"), ...sage, ...LOCAL), "ready");
      await succeed("contest", "postpone", "5m", ...sage);
      const isPostponed = async () => /^DTSTART:20271201T181500Z/m.test(await served("contests.ics"));
      await world.until("the forum has both postponements", isPostponed);
      // An id is longer than a line, and continues after a space.
      const ids = /^UID:.*(\r\n .*)*/gm;
      assert.deepEqual((await served("contests.ics")).match(ids), calendar.match(ids));

      await lineOf(launch("join", forum.href, "--contest", "next", "--name", "Ada", ...ada, ...LOCAL), "ready");
      // This fails until her node has learned the round's name.
      const hasAnnouncement = async () =>
        (await launch("clarify", "list", "--contest", "next", ...ada).ended).stdout.includes("A sample announcement.");
      await world.until("a newcomer gets the stored announcement", hasAnnouncement);
    } finally {
      for (const each of started) each.process.kill();
      await Promise.all(started.map(({ ended }) => ended));
    }
  });
