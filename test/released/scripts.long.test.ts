/** Scripts inherit the terminal from which they are started, and no one answers a question there. */
import { describeScripts } from "./scripts/suite.ts";

describeScripts(true);
