/** The small form of `bench/crowd.ts --guests`. It counts what each event costs a page, with the headers of HTTP. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { Browser, fetchAsBrowser } from "../../../bench/crowd/guests/browser.ts";
import { ModelPage } from "../../../bench/crowd/guests/page.ts";
import { eventually } from "../../support/eventually.ts";
import { RIGHT, Room } from "../guests/room.ts";
import { openWorld } from "../../support/world/index.ts";

const asked = (page, kind) => page.options.browser.requests.filter((each) => each === kind).length;
// Polls depend on how long a step takes.
const bytesOf = (page) => page.options.browser.receivedBytes - page.options.browser.pollBytes;

test("guests: a round at a secret level: each event costs a page a few kilobytes at most", async (t) => {
  await openWorld(t);
  const room = await Room.open({ machines: 0, yaml: "evaluators: solvers\nregistration: open\n" });
  const pages = [];
  t.after(async () => {
    for (const page of pages) page.close();
    await room.close();
  });
  const host = `http://127.0.0.1:${new URL(await room.serveGuests("sage")).port}`;
  t.mock.method(globalThis, "fetch", fetchAsBrowser);
  async function join() {
    const [name, isWatcher] = [`Contestant ${pages.length}`, pages.length === 0];
    pages.push(await ModelPage.join({ browser: new Browser(host), name, problem: "sum", isWatcher }));
  }
  while (pages.length < 12) await join();
  const [watcher, reader, solver, first] = pages;
  async function assertCost(what, bytesMax, act, isDone) {
    const before = pages.map(bytesOf);
    await act();
    await eventually(what, isDone);
    const bytes = bytesMax.map((_, at) => bytesOf(pages[at]) - before[at]);
    t.diagnostic(`${what}: ${bytes.join(", ")} bytes for the watcher, the reader and the solver`);
    assert.ok(
      bytes.every((each, at) => each <= bytesMax[at]),
      `${what}: ${bytes.join()}`,
    );
  }
  const sage = room.service("sage");
  await eventually("the statements are there", () => pages.every((page) => asked(page, "/sealed/*.text") === 1));
  await assertCost(
    "the start",
    [16_000, 14_000, 14_000],
    async () => {
      await sage.ask("open-contest", { inMs: 0 });
      await eventually("the scoreboard has everyone", () => watcher.board?.total === pages.length);
      await first.submit("sum", RIGHT);
    },
    () => watcher.solvesShownAt.length === 1,
  );
  assert.deepEqual([asked(reader, "problem-page"), asked(reader, "/sealed/*.text")], [0, 1]);
  await assertCost("a latecomer", [3500, 2500, 2500], join, () => watcher.board.total === pages.length);
  await assertCost(
    "a solve",
    [2500, 1000, 40_000],
    async () => await solver.submit("sum", RIGHT),
    () => watcher.solvesShownAt.length === 2 && solver.details === 1,
  );
  await assertCost(
    "the freeze",
    [4000, 3500, 8000],
    async () => await sage.ask("order", { wish: { type: "freeze" } }),
    () => watcher.board.board.frozen && asked(solver, "submissions") > 1,
  );
  const { board } = await sage.ask("board", {});
  assert.deepEqual(watcher.board.board, JSON.parse(JSON.stringify(board)), "the patches add up to the scoreboard");
  assert.deepEqual(
    pages.flatMap(({ errors }) => errors),
    [],
  );
});
