import type { Machine } from "../state.ts";
import type { Repair, RepairView } from "./state.ts";

/** Other nodes get this many checks to connect and answer, about ten seconds. */
export const LISTENING_CHECKS = 14;

/** −1 without the member list. */
export function blocksOf({ live }: Machine): number {
  return live === null ? -1 : live.chain.committed.head.index + 1;
}

/** A sage would have sent the member list if there were one, so this member lacks nothing that its owner could see. */
function awaitsStart({ live, config, peers }: Machine, { forgotten }: Repair): boolean {
  if (live !== null || config.role === "sage") return false;
  return (
    forgotten.isCopy || (forgotten.blocks === null && config.sages.some((sage) => peers.get(sage)?.connected === true))
  );
}

export function repairView(m: Machine): { readonly repair?: RepairView } {
  const { repair, live } = m;
  if (repair === null || awaitsStart(m, repair)) return {};
  const blocks = Math.max(0, blocksOf(m));
  return {
    repair: {
      blocks,
      blocksBefore: repair.forgotten.blocks === null ? null : Math.max(0, repair.forgotten.blocks),
      completeUntil: live === null || blocks === 0 ? null : live.chain.committed.at,
      isIncomplete: !repair.forgotten.isAccepted && blocksOf(m) < (repair.forgotten.blocks ?? Number.POSITIVE_INFINITY),
      isStuck: repair.idleChecks >= LISTENING_CHECKS,
    },
  };
}
