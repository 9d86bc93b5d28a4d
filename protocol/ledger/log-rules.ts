/** The checks of a block that depend on the ledger: who may form a council, and who may replace one. */
import { type NodeId, type Recovery, rule, sessionOfTerm, type Verifier } from "../model/index.ts";
import { versionOf } from "../model/protocol-versions.ts";
import { isByFormerSages, recoveryHolds, type SageSeats } from "./certificates/recovery.ts";
import { councilByLot } from "./clusters/attendance.ts";
import { electorsAfter } from "./clusters/electors.ts";
import { sessionStart } from "./clusters/session-clock.ts";
import type { LogRules } from "./linked-block.ts";
import type { Ledger } from "./state.ts";

export interface LogContext {
  readonly verifier: Verifier;
  /** The holders of the sages' seats, as far as this reader has heard of transfers. */
  readonly seats: () => SageSeats | null;
  /** The ledger of the committed log. */
  readonly current: () => Ledger;
}

export const firstCouncil = rule((ledger: Ledger): readonly NodeId[] => {
  return councilByLot(ledger);
});

export const logRulesOf = rule((ledger: Ledger, { verifier, seats, current }: LogContext): LogRules => {
  const { basis, rulebookOf } = ledger;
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
    const isChecked = commonIndex === Number.POSITIVE_INFINITY;
    if (isChecked && known !== null && isByRemovedSages(current(), found, known)) return false;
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
    verifier,
    contest,
    rulebook: rulebookOf({ protocol: versionOf(basis.manifest) }),
    rulebookOf,
    isRecovery,
    startOfTerm: (term) => sessionStart(basis, sessionOfTerm(term)),
    isEarlierBlock: ({ index, hash }) => current().history.previous[index + 1] === hash,
    isCouncil: (council) => isOfSages(council) || isValidCouncil(current(), council),
    isDrawn: (council) => council.join() === councilByLot(current()).join(),
  };
});

/** Whether the recovery's signers have lost their seats, by the log or by the transfers in `heard`. */
export const isByRemovedSages = rule(({ administration }: Ledger, recovery: Recovery, heard: SageSeats): boolean => {
  return isByFormerSages(recovery, administration.seats, heard);
});

/** A council must be a sorted list of distinct members, within the size limit. */
export function isValidCouncil(ledger: Ledger, council: readonly NodeId[]): boolean {
  return (
    council.length <= Math.max(ledger.basis.manifest.councilSize, 3) &&
    council.every((member, index) => {
      const ordered = index === 0 || (council[index - 1] as string) < member;
      return ordered && ledger.maps.members.has(member);
    })
  );
}
