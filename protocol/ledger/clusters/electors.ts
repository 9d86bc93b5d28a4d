/** The members that may replace a dead council without a sage (protocol.md §5, "Recovery"). */
import { type Block, type NodeId, rule, sessionOfTerm } from "../../model/index.ts";
import { ELECTORS_MAX } from "../../model/messages/recovery.ts";
import type { Electors } from "../certificates/recovery.ts";
import type { Ledger, LedgerChange } from "../state.ts";
import { lotOrder } from "./history.ts";
import { hasLostMandate } from "./mandates.ts";

function currentElectors(ledger: Ledger, index: number): Electors {
  const present: NodeId[] = [];
  const absent: NodeId[] = [];
  for (const member of lotOrder(ledger.maps, Math.max(0, sessionOfTerm(ledger.term)))) {
    if (present.length + absent.length === ELECTORS_MAX) break;
    if (ledger.excluded.has(member) || hasLostMandate(ledger, member)) continue;
    (ledger.attendance.absent.has(member) ? absent : present).push(member);
  }
  return { index, order: [...present, ...absent], present: present.length };
}

/** The electors after the block with this index. Undefined in a contest whose members cannot replace the council. */
export const electorsAfter = rule((ledger: Ledger, index: number): Electors | undefined => {
  return ledger.history.electors.findLast((each) => each.index <= index) ?? currentElectors(ledger, -1);
});

/** Nearly all blocks have only these changes, which do not affect the electors. */
const ROUTINE: ReadonlySet<LedgerChange["type"]> = new Set(["received", "assigned", "settled", "cluster-leader"]);

/** They are kept for every block, because the other branch of a fork may have begun at any of them. */
export const recordElectors = rule(
  (ledger: Ledger, { index }: Pick<Block, "index">, changes?: readonly LedgerChange[]): void => {
    if (changes?.every(({ type }) => ROUTINE.has(type)) === true) return;
    const last = ledger.history.electors.at(-1);
    const next = currentElectors(ledger, index);
    if (last?.present !== next.present || last.order.join() !== next.order.join()) ledger.history.electors.push(next);
  },
);

/** Who is present after the members have named this council. The electors that they passed over did not answer. */
export function presentAfterReplacement(ledger: Ledger, base: number, council: readonly NodeId[]): readonly NodeId[] {
  const { maps, attendance, administration } = ledger;
  const order = electorsAfter(ledger, base)?.order ?? [];
  const silent = new Set(
    order.slice(
      0,
      order.findLastIndex((member) => council.includes(member)),
    ),
  );
  return [...maps.members.keys(), ...administration.seats.holders()].filter(
    (node) => council.includes(node) || !(silent.has(node) || attendance.absent.has(node)),
  );
}
