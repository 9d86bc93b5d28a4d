/** What the contestants' reruns have found, as far as the viewer may know. */
import { isClosed, type ParticipantState } from "../../../sessions/index.ts";
import { hiddenFrom } from "../../../protocol/ledger/administration/orders.ts";
import { majorityCounts } from "../../../protocol/ledger/confirmation/majority.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { isHiddenFreeze } from "../../../protocol/model/hidden-scoreboard.ts";
import type { MajorityCounts } from "../../../protocol/model/majority-counts.ts";

/** Thousands of pages ask for the same counts, and they take a pass over all submissions. */
const known = new WeakMap<Ledger, { readonly key: string; readonly counts: MajorityCounts | undefined }>();

export function majorityFor(state: ParticipantState, isOrganizer: boolean): { readonly majority?: MajorityCounts } {
  const { live, now } = state;
  if (live === null || isClosed(state)) return {};
  const { ledger, basis, chain } = live;
  const frozenFrom = isOrganizer ? null : hiddenFrom(ledger, now);
  if (frozenFrom !== null && isHiddenFreeze(basis.manifest.rules.freezeMs)) return {};
  const key = `${chain.committed.head.hash}/${frozenFrom}`;
  const cached = known.get(ledger);
  const counts =
    cached?.key === key ? cached.counts : majorityCounts(ledger, ({ at }) => frozenFrom === null || at < frozenFrom);
  known.set(ledger, { key, counts });
  return counts === undefined || counts.verdicts === 0 ? {} : { majority: counts };
}
