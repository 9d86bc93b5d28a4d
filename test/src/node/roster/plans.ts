/** Plans an import into a roster that has these teams. */
import { planImport as plan, TeamList } from "../../../../src/node/roster/editing/index.ts";

export const planImport = (teams, rows, answers) => plan(new TeamList(teams), rows, "add", answers);
