/** What the views of a stored contest leave out, because its protocol did not have it. */
import { before, type Difference } from "../../model/earlier/differences.ts";
import { hasMajorityReruns } from "../confirmation/majority.ts";
import type { Ledger } from "../state.ts";
import { confirmationStatus, hasConfirmations, recordsVisits, resultOfFacts } from "../views.ts";

export const VIEWS: readonly Difference<Ledger["rulebook"]>[] = [
  before("majorityReruns").never(hasMajorityReruns),
  before("facts").replace(resultOfFacts, () => undefined),
  before("facts").never(recordsVisits),
  before("confirmations").never(hasConfirmations),
  before("confirmations").replace(confirmationStatus, () => undefined),
];
