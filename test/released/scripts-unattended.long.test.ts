/** The released scripts as cron or a CI job runs them. */
import { describeScripts } from "./scripts/suite.ts";

describeScripts(false);
