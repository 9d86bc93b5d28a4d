import type { Machine } from "../state.ts";
import type { RepairView } from "./state.ts";

/** Other nodes get this many checks to connect and answer, about ten seconds. */
export const LISTENING_CHECKS = 14;

/** −1 without the member list. */
export function blocksOf({ live }: Machine): number {
  return live === null ? -1 : live.chain.committed.head.index + 1;
}

export function repairView(m: Machine): { readonly repair?: RepairView } {
  const { repair, live } = m;
  // Before the start, an intact copy of a member has nothing to wait for.
  if (repair === null || (live === null && repair.mark.isCopy && m.config.role !== "sage")) return {};
  const blocks = Math.max(0, blocksOf(m));
  return {
    repair: {
      blocks,
      blocksBefore: repair.mark.blocks === null ? null : Math.max(0, repair.mark.blocks),
      completeUntil: live === null || blocks === 0 ? null : live.chain.committed.at,
      isStuck: repair.idleChecks >= LISTENING_CHECKS,
    },
  };
}
