/**
 * Invariant 7 for leaders: one member's claim to have promised a higher term does not stop a leader, or a single liar
 * could do so for ever. The leader steps down only if its block has had no majority for half of `suspectMs`
 * (protocol.md §5).
 */
import { DEFAULT_TIMING, type Notice } from "../../sessions/index.ts";
import type { Host } from "../world/host.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "7-steady-leader";
/** The factor by which a clock can run faster than the world's while it is corrected. */
const FASTEST = 1.3;

export const steadyLeader: CheckerMaker = ({ contest, isHonest }) => {
  const { scenario, world } = contest;
  const leaderTimeoutMs = { ...DEFAULT_TIMING, ...scenario.timing }.suspectMs / 2 / FASTEST;
  /** The block that each node asks for acknowledgements of, and since when. */
  const asking = new Map<Host, { readonly body: Uint8Array; readonly sinceMs: number }>();
  return {
    name: NAME,
    survivesForks: true,
    kinds: ["append", "append-refused"],
    stepped(host, event, effects) {
      if (!isHonest(host.index)) return;
      for (const effect of effects) {
        if (effect.type === "send" && effect.message.kind === "append" && effect.message.signer === host.id) {
          const { body } = effect.message;
          if (asking.get(host)?.body !== body) asking.set(host, { body, sinceMs: world.now / 1000 });
        }
      }
      if (event.type !== "message-received" || event.message.kind !== "append-refused") return;
      const isDown = effects.some(
        (effect) => effect.type === "notify" && (effect.notice as Notice).type === "stood-down",
      );
      if (!isDown) return;
      const waitedMs = world.now / 1000 - (asking.get(host)?.sinceMs ?? world.now / 1000);
      if (waitedMs >= leaderTimeoutMs) return;
      const who = contest.nodeOf.get(event.message.signer);
      throw new Violation(NAME, `node ${host.index} stands down on the word of node ${who}, after ${waitedMs} ms`);
    },
  };
};
