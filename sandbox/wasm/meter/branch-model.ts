/**
 * A model of a processor's branch predictor inside of the metered module, so that only unpredictable branches are
 * expensive.
 *
 * It does not see single branches. At *checkpoints* (`checkpoints.ts`) it sees how much fuel was used since the last
 * one, which tells the paths between them apart. It predicts each such *step* from the steps before, so it learns
 * patterns, branches that depend on each other, and loops of constant length.
 *
 * To save real time, it works only during *windows* that make up a 128th of the cost, and each misprediction there is
 * charged for 128. A checkpoint calls it when the fuel is below the *alarm*, a global that marks the start of the next
 * window. Windows are placed by the cost so far, never by the limit, so they are the same in every run.
 */
import { type Code, encode, END, i32, i64, local, ret, select, set, tee, when } from "../binary/code.ts";
import { leb } from "../binary/module.ts";
import { CACHE_MODEL_BYTES, HASH, MODEL_WORD } from "./cache-model.ts";
import { OP } from "./opcodes.ts";
import { TYPE } from "./snippets.ts";

/** More than any fuel. A run starts with this alarm, so its first checkpoint places the first window. */
export const FIRST_ALARM: bigint = 2n ** 62n;

/** About 3 µs. That is long enough to recognize a pattern, and a second has thousands of windows. */
const WINDOW_COST = 2 ** 18;
const SAMPLE_RATIO = 128;
/** Periods vary at random by this much, so that windows cannot fall in step with a loop. */
const PERIOD_RANGE = (SAMPLE_RATIO / 2) * WINDOW_COST;
const PERIOD_MIN = SAMPLE_RATIO * WINDOW_COST - PERIOD_RANGE / 2;

/** The model's words follow those of the caches, in the same memory. */
const LAST_POSITION = CACHE_MODEL_BYTES;
const SEED = LAST_POSITION + 4;
const HISTORIES = SEED + 4;
const TABLES = HISTORIES + 16;

/**
 * Each table predicts a step from a history of this many steps, which divides 32. The longest history that has
 * predicted the same step twice decides.
 */
const HISTORY_STEPS = [1, 8, 32] as const;
const TABLE_BITS = 11;
/** An entry has 14 bits of its history's hash, 16 bits of the step's hash, and 2 bits of confidence. */
const ENTRY = { history: 0xfffc_0000, step: 0x3_fffc, confidence: 3 } as const;

const [SITE, FUEL, STEP, POSITION, HISTORY, SLOT, FOUND, WANTED, IS_WRONG] = [
  local(0),
  local(1),
  local(2),
  local(3),
  local(4),
  local(5),
  local(6),
  local(7),
  local(8),
];

const load = (address: Code, offset: number): Code => [address, OP.i32Load, MODEL_WORD, leb(offset)];
const store = (address: Code, offset: number, value: Code): Code => [
  [address, value],
  [OP.i32Store, MODEL_WORD, leb(offset)],
];
const ZERO = i32.of(0);

/** Shows a checkpoint to the model; type (site: i32, fuel: i64) → fuel. */
export function checkpointFunction(mispredictionCost: number, alarmGlobal: number): Uint8Array {
  const alarm = [OP.globalGet, leb(alarmGlobal)];
  // Loops rely on the alarm to notice that the fuel is gone, so it is never negative.
  const setAlarm = (value: Code): Code => [
    select(i64.gt(value, 0), value, i64.of(0)),
    [OP.globalSet, leb(alarmGlobal)],
  ];
  const sinceAlarm = i64.sub(alarm, FUEL);
  const period = i64.extendU(i32.add(i32.divU(STEP, 2 ** 32 / PERIOD_RANGE), PERIOD_MIN));
  // A long loop without checkpoints may have passed several windows.
  const elapsed = select(i64.eq(alarm, FIRST_ALARM), i64.of(0), i64.remU(sinceAlarm, period));
  const penalty = mispredictionCost * SAMPLE_RATIO;

  return encode([
    [1, IS_WRONG.index - FUEL.index, TYPE.i32],
    set(STEP, load(ZERO, LAST_POSITION)),
    when(
      i64.gt(sinceAlarm, WINDOW_COST),
      store(ZERO, SEED, tee(STEP, i32.mul(i32.add(i32.add(load(ZERO, SEED), STEP), 1), HASH))),
      setAlarm(i64.sub(i64.add(FUEL, elapsed), period)),
      ret(FUEL),
    ),

    store(ZERO, LAST_POSITION, tee(POSITION, i32.wrap(sinceAlarm))),
    set(STEP, i32.mul(i32.add(i32.mul(SITE, HASH), i32.sub(POSITION, STEP)), HASH)),
    set(STEP, i32.xor(STEP, i32.shrU(STEP, 16))),
    HISTORY_STEPS.map(consultTable),

    // The window moves with the penalty, which therefore is no part of the next step.
    when(IS_WRONG, setAlarm(i64.sub(alarm, penalty)), ret(i64.sub(FUEL, penalty))),
    FUEL,
    END,
  ]).finish();
}

/** Overrules the tables before if this one is confident, and learns the step. */
function consultTable(steps: number, index: number): Code {
  const historyOffset = HISTORIES + 4 * index;
  const tableOffset = TABLES + (index << (TABLE_BITS + 2));
  const confidence = i32.and(FOUND, ENTRY.confidence);
  const difference = i32.xor(FOUND, WANTED);
  const differs = i32.gtU(difference, ENTRY.confidence);
  const isConfident = i32.and(i32.eqz(i32.and(difference, ENTRY.history)), i32.ne(confidence, 0));
  const strengthened = i32.add(FOUND, i32.ne(confidence, ENTRY.confidence));
  const weakened = select(confidence, i32.sub(FOUND, 1), WANTED);
  return [
    set(HISTORY, load(ZERO, historyOffset)),
    store(ZERO, historyOffset, steps === 1 ? STEP : i32.xor(i32.shl(HISTORY, 32 / steps), STEP)),
    set(SLOT, i32.shl(i32.shrU(i32.mul(HISTORY, HASH), 32 - TABLE_BITS), 2)),
    set(FOUND, load(SLOT, tableOffset)),
    set(WANTED, i32.or(i32.and(HISTORY, ENTRY.history), i32.and(STEP, ENTRY.step))),
    set(IS_WRONG, index === 0 ? differs : select(isConfident, differs, IS_WRONG)),
    store(SLOT, tableOffset, select(differs, weakened, strengthened)),
  ];
}
