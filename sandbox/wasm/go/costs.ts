/** What the instructions of a Go program cost. */
import { COST_TABLE, type CostTable } from "../meter/index.ts";

/**
 * Fitted to the native times of `bench/go.ts`. Go's code for WebAssembly passes arguments in memory and checks the
 * stack and the result of every call, which its native code does not, or does for free. So those instructions are
 * cheaper here than for C++.
 */
export const GO_COST_TABLE: CostTable = {
  ...COST_TABLE,
  instructions: { ...COST_TABLE.instructions, branch: 60, callIndirect: 100 },
};
