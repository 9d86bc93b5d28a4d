/**
 * What QuickJS's instructions cost from protocol 7 on, so that a program is charged about what it takes in Node. The
 * figures are fitted with `bench/javascript-price.ts`.
 *
 * A contest's protocol version selects between these prices and the plain ones, so the judge profile does not cover
 * them. Other prices need another protocol version.
 */
import {
  COST_PER_VIRTUAL_MS,
  type CostTable,
  type Discount,
  FREE_COST_TABLE,
  INTERPRETER_COST_TABLE,
} from "../meter/index.ts";

/**
 * A setter's measurement includes Node's start, which is most of a short program's time. It takes about 40 ms. Only a
 * part is charged, so that a small program still fits the quick lane's first 20 ms.
 */
export const START_COST = 10 * COST_PER_VIRTUAL_MS;

const { divide32, divide64 } = INTERPRETER_COST_TABLE.instructions;

/**
 * QuickJS's dispatch loop is its only function of this size. Node compiles that work away, so a step of the loop costs
 * half a nanosecond, whatever it does. A price by instructions would make the simplest steps nearly free, and an empty
 * loop would keep a judge busy the longest. The processor still has to divide.
 */
export const DISPATCH_PRICES: Discount = {
  bodyBytesMin: 30_000,
  instructions: { ...FREE_COST_TABLE.instructions, iteration: 50, divide32, divide64 },
};

/**
 * The runtime and the built-in methods. Node inlines them and removes most of their checks, so calls and branches cost
 * half. Loops, arithmetic and copying take as long in both, and multiplying has its native price.
 */
export const RUNTIME_PRICES: CostTable = {
  ...INTERPRETER_COST_TABLE,
  instructions: {
    ...INTERPRETER_COST_TABLE.instructions,
    entry: 84,
    call: 30,
    callIndirect: 165,
    branch: 76,
    switch: 50,
    multiply: 86,
  },
};
