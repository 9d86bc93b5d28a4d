/**
 * A contest in two rooms whose link can be cut. The sage and one contestant are in the first room, and three
 * contestants in the second. Each room has a guest.
 */
import { guestAt, newStorage, programOf } from "../../host/machine.ts";
import { ask, openPeers } from "./peers.ts";

const GUESTS = { sage: "127.0.0.1:8080", Bob: "127.0.0.1:8081" };

export async function openSplitContest(t, world) {
  const { contest, sage, nodes } = await openPeers(t, ["Ada", "Bob", "Cyd", "Dan"], {
    timing: { recoveryMs: 20_000 },
    argsOf: ({ name }) => (name in GUESTS ? ["--guests", GUESTS[name]] : []),
  });
  const [[ada, bob], all] = [nodes, [sage, ...nodes]];
  const guestOf = async (host, name) => {
    const inRoom = (work) => world.on(host, work);
    const guest = await inRoom(() => guestAt(`http://${GUESTS[host.name]}`, contest, newStorage()));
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
      submit: (verdict) => call("submit", programOf(verdict)),
    };
  };
  return {
    sage,
    bob,
    all,
    near: await guestOf(sage, "Near"),
    far: await guestOf(bob, "Far"),
    life: async (machine) => (await machine.call(contest, "life")).life,
    submissions: async (machine) => (await machine.call(contest, "submissions", { countMax: 100 })).submissions,
    timeRecords: async () => (await sage.call(contest, "time-records")).records,
    cut: () => world.cutOff(sage, ada),
    boardsAgree: async () => {
      const boards = await Promise.all(all.map(async (machine) => JSON.stringify(await ask(machine, "board"))));
      return new Set(boards).size === 1;
    },
  };
}
