/** Every way in which the ledger of an older contest differs from the current one. */
import { rulebooksFrom } from "../../model/earlier/differences.ts";
import { ADMINISTRATION } from "./administration.ts";
import { JUDGING } from "./judging.ts";
import { LINKS } from "./links.ts";
import { LOG } from "./log.ts";
import { RECEIPTS_IN_OUTAGES } from "./receipts-in-outages.ts";
import { SECRECY } from "./secrecy.ts";
import { SOLVER_PANELS } from "./solver-panels.ts";
import { VIEWS } from "./views.ts";

export const ledgerRulebookOf = rulebooksFrom([
  ...ADMINISTRATION,
  ...JUDGING,
  ...LINKS,
  ...LOG,
  ...RECEIPTS_IN_OUTAGES,
  ...SECRECY,
  ...SOLVER_PANELS,
  ...VIEWS,
]);
