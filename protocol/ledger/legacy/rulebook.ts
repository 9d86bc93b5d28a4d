/** Every way in which the ledger of an older contest differs from the current one. */
import { rulebooksFrom } from "../../model/legacy/differences.ts";
import { ADMINISTRATION } from "./administration.ts";
import { FORK_CHOICE } from "./fork-choice.ts";
import { JUDGING } from "./judging.ts";
import { LOG } from "./log.ts";

export const ledgerRulebookOf = rulebooksFrom([...ADMINISTRATION, ...FORK_CHOICE, ...JUDGING, ...LOG]);
