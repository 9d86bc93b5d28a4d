/** The state before the first block, from which every node and every auditor starts. */
import { type Instant, type NodeId, type Recovery, sessionOfTerm, supports, type Verifier } from "../model/index.ts";
import { genesisCouncil } from "./clusters/history.ts";
import { isByFormerSages, recoveryHolds, type SageSeats } from "./certificates/recovery.ts";
import { type Chain, newChain } from "./chain.ts";
import { councilByLot } from "./clusters/attendance.ts";
import { electorsAfter } from "./clusters/electors.ts";
import type { LogRules } from "./linked-block.ts";
import { type Ledger, type LedgerBasis, newLedger } from "./state.ts";
import { sessionStart } from "./clusters/session-clock.ts";

export function genesisOf(
  basis: LedgerBasis,
  verifier: Verifier,
  /** The holders of the sages' seats. Transfers are learned later. */
  seats: () => SageSeats | null,
  ledger: Ledger = newLedger(basis),
  /** The current ledger, for a reader that replaces the first one. */
  current: () => Ledger = () => ledger,
): { readonly ledger: Ledger; readonly chain: Chain; readonly rules: LogRules } {
  const hasLots = supports(basis.manifest, "councilByLot");
  const chain = newChain({
    head: { index: -1, term: 0, hash: basis.rosterHash },
    councils: [hasLots ? councilByLot(ledger) : genesisCouncil(ledger.maps)],
    term: -1,
    leader: null,
    at: 0 as Instant,
    base: basis.rosterHash,
    recovered: 0,
  });
  const { contest } = basis;
  const isOfSages = (council: readonly NodeId[]): boolean => {
    const known = seats() ?? current().administration.seats;
    return council.every(
      (sage, index) => (index === 0 || (council[index - 1] as string) < sage) && known.wasSage(sage),
    );
  };
  const isRecovery = (found: Recovery, commonIndex = Number.POSITIVE_INFINITY): boolean => {
    const known = seats();
    // A removed machine's branch must stay readable, so that its submissions can be kept.
    const isChecked = commonIndex === Number.POSITIVE_INFINITY && supports(basis.manifest, "removals");
    if (isChecked && known !== null && isByFormerSages(found, current().administration.seats, known)) return false;
    const { base } = found.statement;
    const { previous } = current().history;
    // The statement's own index is not believed, or the electors of any earlier block could vote.
    const index = previous.includes(base.hash)
      ? previous.indexOf(base.hash) - 1
      : Math.min(previous.length, commonIndex);
    const electors = electorsAfter(current(), index);
    return known !== null && recoveryHolds(verifier, contest, known, found, electors);
  };
  return {
    ledger,
    chain,
    rules: {
      verifier,
      contest,
      isRecovery,
      allowsDroppedVotes: hasLots,
      refusesBatchSignatures: !supports(basis.manifest, "batches"),
      ...(supports(basis.manifest, "facts") && {
        carriesFacts: true,
        startOfTerm: (term: number) => sessionStart(basis, sessionOfTerm(term)),
      }),
      isEarlierBlock: ({ index, hash }) => current().history.previous[index + 1] === hash,
      isCouncil: (council) => (hasLots && isOfSages(council)) || isValidCouncil(current(), council),
      ...(hasLots ? { isDrawn: (council) => council.join() === councilByLot(current()).join() } : {}),
    },
  };
}

/** A council must be a sorted list of distinct members, within the size limit. */
function isValidCouncil(ledger: Ledger, council: readonly NodeId[]): boolean {
  return (
    council.length <= Math.max(ledger.basis.manifest.councilSize, 3) &&
    council.every((member, index) => {
      const ordered = index === 0 || (council[index - 1] as string) < member;
      return ordered && ledger.maps.members.has(member);
    })
  );
}
