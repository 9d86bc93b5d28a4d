import { sized } from "../support/forms.ts";
import { SCRIPTS } from "./scripts/run.ts";
import { describeScripts } from "./scripts/suite.ts";

/** The oldest script of each role, and those that a later version once broke. */
const FEW = [
  "0.5.0/contestant.sh",
  "0.5.0/organizer.sh",
  "0.5.0/researcher.sh",
  "0.5.0/teacher.sh",
  "0.6.0/registration.sh",
  "0.7.0/icpc-list.sh",
  "0.8.0/deployment.sh",
  "0.8.0/setter.sh",
];

// Scripts inherit the terminal from which they are started, and no one answers a question there.
describeScripts(true, sized(FEW, SCRIPTS));
// Cron and CI jobs have no terminal.
describeScripts(false, sized(["0.9.0/teacher.sh"], SCRIPTS));
