/**
 * A complete node whose state machine is that of a simulated host, for handlers that need a crowd, a split or an older
 * protocol. Its desk, files and other services are those of `memoryNode`.
 */
import { statusOf } from "../../sessions/index.ts";
import { describedTeamsOf } from "../../protocol/ledger/administration/teams.ts";
import { EPOCH_MS } from "../../sim/world/clock.ts";
import { memoryNode, startClockAt } from "./memory-node.ts";

const STEP_MICROS = 50_000;
const REPLY_MICROS_MAX = 15e6;

/** `around` wraps each run of the world, for one that was started with the simulator's shortcuts. */
export async function simulatedNode(t, contest, index = 0, around = (run) => run()) {
  const { world } = contest;
  const host = world.hosts[index];
  const state = () => contest.stateOf(host);
  const now = () => EPOCH_MS + Math.floor(world.now / 1000);

  /** Runs the world until the outcome is known. */
  function command(body, reply) {
    let outcome;
    around(() => {
      world.command(index, body, (each) => (outcome ??= each.type === "sent" ? undefined : each));
      world.runWhile(() => outcome === undefined, world.now + REPLY_MICROS_MAX, STEP_MICROS);
    });
    reply(outcome, true);
    return () => {};
  }

  function attach(laptop) {
    const { node } = laptop;
    Object.defineProperty(node, "state", { get: state });
    Object.assign(node, {
      id: host.id,
      contest: contest.contest,
      stateNow: state,
      status: () => statusOf(state()),
      manifest: () => state().manifest,
      command,
    });
    node.organizing.roster.teams = async () =>
      describedTeamsOf(state().live.ledger).map(({ id, displayName }) => ({ id, name: displayName, login: null }));
    const { call, settle } = laptop;
    return { node, call, settle, restart: async () => attach(await laptop.restart()) };
  }

  startClockAt(t, now());
  world.observers.push({ stepped: () => t.mock.timers.setTime(Math.max(Date.now(), now())) });
  return attach(await memoryNode(t, "name: Simulated\nproblems: [sum]\n"));
}
