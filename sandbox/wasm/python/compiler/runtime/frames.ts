/**
 * The way from the interpreter into compiled code and back. Compiled code works on the interpreter's own frames. Its
 * result is twice a returned object's address, or twice a returned integer plus one. It is zero if the code has *left*:
 * then every frame is complete, and the interpreter continues with the thread's current one.
 */
import {
  type Code,
  drop,
  either,
  f64,
  i32,
  I32,
  i64,
  rarely,
  repeat,
  ret,
  set,
  tee,
  when,
} from "../../../binary/code.ts";
import { CHUNK, CODE, COUNTER, FRAME, HOOK, STATE, TABLE_ENTRIES, THREAD, WORKSPACE } from "../layout.ts";
import { callUnit, cpython, own, session } from "../linkage.ts";
import {
  ABSENT,
  any,
  at,
  boolObject,
  decref,
  increase,
  incref,
  inWorkspace,
  referenceTo,
  setWord,
  thread,
  untagged,
  word,
} from "../objects.ts";
import { opcodeOf } from "../opcodes.ts";
import { define, type Definitions } from "./define.ts";

/** The description of an exit. Its items follow, two words each: an `ITEM`, and an offset or an address. */
export const EXIT = { count: 0, kind: 4, instruction: 8, stack: 12, length: 16, items: 20 } as const;
export const EXIT_KIND = {
  /** The code has done its part. */
  ordinary: 0,
  /** An assumption has failed, which the host should hear of. */
  failed: 1,
  raised: 2,
  /** A function that was called has left. The caller waits for it. The call's length in code units is added. */
  waiting: 3,
} as const;
/** A kind of value, plus where it goes. */
export const ITEM = { int: 0, float: 1, bool: 2, owned: 3, borrowed: 4, reference: 5 } as const;
export const PLACE = { stack: 0, local: 8, cell: 16, global: 24 } as const;
/** The host hears of an exit at powers of two, and from here on at each multiple. */
export const EXITS_PER_REPORT = 128;
/** How much of the engine's stack, as the meter counts it, calls between compiled functions may take. */
export const DEPTH_BYTES = 400_000;

export const objectOfResult = (result: Code): Code =>
  either(i32.and(i32.wrap(result), 1), own.newInt(i64.shr(result, 1)), i32.wrap(i64.shrU(result, 1)), I32);
const cases = (value: Code, bodies: Readonly<Record<number, Code>>): Code =>
  Object.entries(bodies).map(([key, body]) => when(i32.eq(value, Number(key)), body));

export const FRAMES = {
  /** Completes the frame from an exit's description and the values in the workspace. */
  leave: define("iiiiiii", (frame, exit, site, item, end, value, kind, place, object, count) => [
    set(value, inWorkspace(i32.of(WORKSPACE.values))),
    set(end, i32.add(tee(item, i32.add(exit, EXIT.items)), i32.shl(i32.load(exit, EXIT.length), 3))),
    repeat(
      i32.ltU(item, end),
      set(kind, i32.load(item)),
      set(place, i32.load(item, 4)),
      when(i32.lt(kind, PLACE.global), set(place, i32.add(place, frame))),
      when(i32.eq(i32.and(kind, -8), PLACE.cell), set(place, i32.add(untagged(i32.load(place)), 8))),
      either(
        i32.lt(kind, PLACE.local),
        [
          set(object, i32.load(value)),
          cases(kind, {
            [ITEM.int]: set(object, own.newInt(i64.load(value))),
            [ITEM.float]: set(object, own.newFloat(f64.load(value))),
            [ITEM.bool]: set(object, boolObject(object)),
            [ITEM.borrowed]: incref(object),
          }),
          i32.store(place, 0, either(i32.eq(kind, ITEM.reference), object, referenceTo(object), I32)),
        ],
        either(
          i32.and(kind, ITEM.float),
          when(
            f64.eq(f64.load(value), f64.load(value)),
            drop(own.storeFloat(place, f64.load(value), i32.lt(kind, PLACE.cell))),
          ),
          when(i64.ne(i64.load(value), ABSENT), own.storeIntVariable(place, i64.load(value), i32.lt(kind, PLACE.cell))),
        ),
      ),
      set(item, i32.add(item, 8)),
      set(value, i32.add(value, 8)),
    ),
    i32.store(frame, FRAME.instruction, i32.load(exit, EXIT.instruction)),
    i32.store(frame, FRAME.stack, i32.add(frame, i32.load(exit, EXIT.stack))),
    when(
      i32.ge(tee(kind, i32.load(exit, EXIT.kind)), EXIT_KIND.waiting),
      i32.store16(frame, FRAME.returnOffset, i32.sub(kind, EXIT_KIND.waiting)),
      ret(),
    ),
    repeat(
      word(STATE.doomed),
      setWord(STATE.doomed, tee(count, i32.sub(word(STATE.doomed), 1))),
      cpython._Py_Dealloc(i32.load(at(inWorkspace(i32.of(WORKSPACE.doomed)), count))),
    ),
    setWord(STATE.outcome, i32.add(i32.eq(kind, EXIT_KIND.raised), HOOK.resumed)),
    when(
      i32.eq(kind, EXIT_KIND.failed),
      i32.store(exit, EXIT.count, tee(count, i32.add(i32.load(exit, EXIT.count), 1))),
      when(
        any(i32.eq(i32.popcnt(count), 1), i32.eqz(i32.and(count, EXITS_PER_REPORT - 1))),
        session.exited(exit, site),
      ),
    ),
  ]),

  /** Ends a call. The frame has no frame object, and its stack is empty. */
  popFrame: define("iiii", (frame, state, place, first, reference) => {
    const release = when(i32.eqz(i32.and(reference, 1)), decref(reference, own.destroyNow(reference)));
    return [
      increase(tee(state, thread), THREAD.callsLeft, 1),
      i32.store(state, THREAD.frame, i32.load(frame, FRAME.previous)),
      rarely(
        any(
          i32.eq(frame, i32.add(i32.load(state, THREAD.chunk), CHUNK.data)),
          i32.load(frame, FRAME.namespace),
          i32.eqz(i32.and(i32.load(frame, FRAME.code), 1)),
        ),
        cpython._PyEval_FrameClearAndPop(state, frame),
        ret(),
      ),
      set(first, i32.add(frame, FRAME.locals)),
      set(place, i32.load(frame, FRAME.stack)),
      repeat(i32.gtU(place, first), set(reference, i32.load(tee(place, i32.sub(place, 4)))), release),
      set(reference, i32.load(frame, FRAME.function)),
      release,
      i32.store(state, THREAD.top, frame),
    ];
  }),

  /** Stands in the table for a function that is not compiled. If that raises, the caller leaves with the exception. */
  interpret: define("ii", (frame, _depth, state, result) => [
    increase(tee(state, thread), THREAD.callsLeft, 1),
    i32.store(state, THREAD.frame, i32.load(frame, FRAME.previous)),
    set(result, cpython._PyEval_EvalFrameDefault(state, frame, i32.of(0))),
    setWord(STATE.outcome, i32.of(HOOK.raised)),
    i64.shl(i64.extendU(result), 1),
  ]),

  relink: define("", (link) => session.relink(link)),
} satisfies Definitions;

export const HOOKS = {
  /** The interpreter calls this at a loop's jump or a function's start whose counter is not counting. */
  enter: define("iiiil", (frame, instruction, stack, code, entry, caller, object, result) => [
    rarely(
      i32.eq(instruction, STATE.continuation),
      i32.store(frame, FRAME.instruction, word(STATE.stoppedInstruction)),
      i32.store(thread, THREAD.frame, word(STATE.stoppedFrame)),
      ret(word(STATE.outcome)),
    ),
    set(code, untagged(i32.load(frame, FRAME.code))),
    when(any(i32.load(thread, THREAD.breaker), i32.load(code, CODE.monitoring)), ret(i32.of(HOOK.declined))),
    set(
      entry,
      either(
        i32.eq(i32.load8(instruction), opcodeOf("RESUME_CHECK")),
        i32.load(code, CODE.counter),
        i32.load16(instruction, 2),
        I32,
      ),
    ),
    when(
      i32.geU(tee(entry, i32.sub(entry, COUNTER.compiled)), TABLE_ENTRIES),
      session.hot(frame, instruction),
      ret(i32.of(HOOK.declined)),
    ),
    // The stack's values are now the compiled code's, and the collector must not see them.
    i32.store(frame, FRAME.stack, at(i32.add(frame, FRAME.locals), i32.load(code, CODE.localCount))),
    set(caller, i32.load(frame, FRAME.previous)),
    when(i64.eqz(tee(result, callUnit(entry, frame, i32.of(DEPTH_BYTES)))), ret(word(STATE.outcome))),
    set(object, objectOfResult(result)),
    i32.store(tee(stack, i32.load(caller, FRAME.stack)), 0, referenceTo(object)),
    increase(caller, FRAME.stack, 4),
    i32.store(
      caller,
      FRAME.instruction,
      i32.add(i32.load(caller, FRAME.instruction), i32.shl(i32.load16(caller, FRAME.returnOffset), 1)),
    ),
    i32.of(HOOK.resumed),
  ]),

  record: define("", (frame, instruction, stack) => [
    when(i32.ne(instruction, STATE.continuation), session.record(frame, instruction, stack)),
    i32.of(0),
  ]),

  identity: define("", (a, b) => [own.watchIdentity(a, b), i32.of(0)]),
  locals: define("", (frame) => [session.sawLocals(frame), i32.of(0)]),
};
