/** The sandbox in Firefox and WebKit. */
import { testCompliance } from "./compliance.ts";
import { testDeterminism } from "./determinism.ts";
import { BROWSERS, CHROMIUM } from "./remote.ts";

for (const browser of BROWSERS.filter((each) => each !== CHROMIUM)) {
  testCompliance(browser);
  testDeterminism(browser);
}
