/**
 * A council that was replaced during an outage keeps attesting, and the log accepts its word for only ten minutes
 * (protocol.md §6.2). After that, a sage believes its times for as long as it would believe a branch of that council.
 */
import { attestedTime, recentCouncils } from "../../protocol/ledger/attestation.ts";
import { isFresh, type LogHistory } from "../../protocol/ledger/forks.ts";
import { type Hash, type Instant, type NodeId, supports } from "../../protocol/model/index.ts";
import { forkAt } from "../log/forks.ts";
import type { Live, Machine } from "../state.ts";

type Councils = LogHistory["councils"];

/** @param matters is asked first, because finding out when a council came back means verifying signatures. */
function cutOffCouncils(m: Machine, live: Live, matters: (council: Councils[number]) => boolean): Councils {
  const { ledger, basis, chain } = live;
  const { history } = ledger;
  // Older logs do not show when a council came back.
  if (!supports(basis.manifest, "merge")) return [];
  return [...history.recoveries, ...history.replacements].flatMap(({ index }) => {
    const replaced = history.councils.findLast((council) => council.index < index);
    if (replaced === undefined || recentCouncils(ledger, m.now).includes(replaced) || !matters(replaced)) return [];
    return isFresh(forkAt(m, live, index), history, chain.committed.head, m.now) ? [replaced] : [];
  });
}

export function wasOnCutOffCouncil(m: Machine, live: Live, node: NodeId): boolean {
  return cutOffCouncils(m, live, ({ council }) => council.includes(node)).length > 0;
}

/** The time that such a council has attested, if the log has no earlier one and could verify no earlier proof. */
export function cutOffTime(m: Machine, live: Live, id: Hash): Instant | undefined {
  const { ledger, attested } = live;
  const timeBy = (councils?: Councils): number =>
    attestedTime(ledger, id, attested.get(id)?.attestations.values() ?? [], m.now, councils) ?? Infinity;
  const councils = cutOffCouncils(
    m,
    live,
    (council) => timeBy([council]) < Math.min(timeBy(), ledger.submissions.get(id)?.at ?? Infinity),
  );
  return councils.length === 0 ? undefined : (timeBy(councils) as Instant);
}
