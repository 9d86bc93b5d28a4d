import { testDeterminism } from "./determinism.ts";
import { CHROMIUM } from "./remote.ts";

testDeterminism(CHROMIUM);
