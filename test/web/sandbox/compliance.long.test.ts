import { testCompliance } from "./compliance.ts";
import { CHROMIUM } from "./remote.ts";

testCompliance(CHROMIUM);
