/** Checks one verdict: its signatures, and whether a second run gives the same result. It also runs in browsers. */
export { type Comparison, type ReexecutionOutcome, reproduces, type Rerun, rerun } from "./rerun.ts";
export { checkSignatures, type Evidence, type Signatures, statementOf } from "./signatures.ts";
