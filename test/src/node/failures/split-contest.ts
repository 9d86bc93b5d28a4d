/**
 * A contest in two rooms whose link can be cut. The sage and one contestant are in the first room, and three
 * contestants in the second. Each room has a guest.
 */
import assert from "node:assert/strict";
import { ask } from "../../../../bin/support/api.ts";
import { ContestNetwork } from "../../../support/contest-network.ts";
import { run } from "../../../support/in-process.ts";
import { guestAt, newStorage } from "../../host/machine.ts";

export const NODES = ["sage", "Ada", "Bob", "Cyd", "Dan"];
export const RIGHT = "# @FAKE@ print hello\n";
export const WRONG = "# @FAKE@ print bye\n";
const GUESTS = { sage: "127.0.0.1:8080", Bob: "127.0.0.1:8081" };

export async function openSplitContest(t, world) {
  const network = await ContestNetwork.open(t, {
    participants: NODES.slice(1),
    timing: { recoveryMs: 20_000 },
    args: (name) => (name in GUESTS ? ["--guests", GUESTS[name]] : []),
  });
  const { contest } = await network.said("sage", "ready");
  const guestOf = async (host, name) => {
    const inRoom = (work) => world.on(network.at(host), work);
    const guest = await inRoom(() => guestAt(`http://${GUESTS[host]}`, contest, newStorage()));
    const call = (operation, request) => inRoom(() => guest.call(operation, request));
    await inRoom(() => guest.register(name, null));
    t.after(
      inRoom(() =>
        guest.listen(
          () => {},
          () => {},
        ),
      ),
    );
    await world.until(`${name} has the problem`, async () => (await call("problems")).problems[0].state === "open");
    const own = async () => (await call("submissions", { of: guest.id })).submissions;
    return {
      own,
      sees: (verdict, count = 1) =>
        world.until(
          `${name} sees ${verdict}`,
          async () => (await own()).filter((each) => each.verdict === verdict).length >= count,
        ),
      submit: (text) => call("submit", { problem: "hello", language: "python3", filename: "a.py", source: btoa(text) }),
    };
  };
  const command = async (...args) => await run(...args.slice(0, 2), "--data-dir", network.at("sage"), ...args.slice(2));
  return {
    network,
    near: await guestOf("sage", "Near"),
    far: await guestOf("Bob", "Far"),
    life: async (name) => (await ask({ dataDir: network.at(name) }, { type: "life" })).life,
    command,
    order: async (...args) => {
      const done = await command(...args);
      assert.equal(done.code, 0, done.stderr);
      return done;
    },
    submissions: async (name) =>
      (await ask({ dataDir: network.at(name) }, { type: "submissions", countMax: 100 })).submissions,
    cut: () => world.cutOff(network.at("sage"), network.at("Ada")),
    takeover: () =>
      world.until("the sage takes over", () => network.lines("sage").some(({ type }) => type === "council-recovered")),
    boardsAgree: async () => {
      const boards = await Promise.all(NODES.map(async (name) => JSON.stringify(await network.board(name))));
      return new Set(boards).size === 1;
    },
  };
}
