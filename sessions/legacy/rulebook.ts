/** Every way in which a node of an older contest differs from the current one, apart from its ledger. */
import { rulebooksFrom } from "../../protocol/model/legacy/differences.ts";
import { UPGRADES } from "../upgrades/legacy/unlogged-switch.ts";
import { ADMINISTRATION } from "./administration.ts";
import { COUNCIL } from "./council.ts";
import { FORKS } from "./forks.ts";
import { JUDGING } from "./judging.ts";
import { SUBMISSIONS } from "./submissions.ts";

export const sessionRulebookOf = rulebooksFrom([
  ...ADMINISTRATION,
  ...COUNCIL,
  ...FORKS,
  ...JUDGING,
  ...SUBMISSIONS,
  ...UPGRADES,
]);
