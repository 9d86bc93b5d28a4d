/** The ways from C straight into compiled code, for which `shortcuts.ts` calls these hooks. */
import { type Code, drop, i32, i64, type Local, rarely, repeat, ret, set, tee, when } from "../../../binary/code.ts";
import {
  ADDRESS,
  CODE,
  CODE_FLAG,
  COUNTER,
  EMPTY,
  FRAME,
  FUNCTION,
  GENERATOR,
  HOOK,
  STATE,
  THREAD,
  TUPLE,
} from "../layout.ts";
import { callUnit, cpython, own } from "../linkage.ts";
import { all, any, at, decref, increase, incref, referenceTo, setWord, thread, untagged, word } from "../objects.ts";
import { opcodeOf } from "../opcodes.ts";
import { define, type Definitions } from "./define.ts";
import { DEPTH_BYTES, objectOfResult } from "./frames.ts";

/** The result of a hook that has done nothing. No object has this address. */
export const DECLINED = 1;
const declined = ret(i32.of(DECLINED));
const zero = i32.of(0);

const isUnusual = (state: Code, code: Code): Code =>
  any(i32.load(state, THREAD.breaker), i32.load(code, CODE.monitoring), i32.lt(i32.load(state, THREAD.callsLeft), 2));

const push = (state: Code, frame: Code): Code => [
  i32.store(frame, FRAME.previous, i32.load(state, THREAD.frame)),
  i32.store(state, THREAD.frame, frame),
  increase(state, THREAD.callsLeft, -1),
];

const run = (counter: Code, frame: Code): Code =>
  callUnit(i32.sub(counter, COUNTER.compiled), frame, i32.of(DEPTH_BYTES));

const each = (index: Local, end: Code, ...body: readonly Code[]): Code =>
  repeat(i32.lt(index, end), body, set(index, i32.add(index, 1)));

export const ENTRIES = {
  /**
   * Lets a new call of the interpreter finish a frame after compiled code has left. That call begins at a jump whose
   * hook puts it where the compiled code stopped, which may be several calls deeper.
   */
  finishFrame: define("i", (frame, state) => [
    setWord(STATE.stoppedFrame, i32.load(tee(state, thread), THREAD.frame)),
    setWord(STATE.stoppedInstruction, i32.load(frame, FRAME.instruction)),
    i32.store(frame, FRAME.instruction, i32.of(STATE.continuation)),
    i32.store(state, THREAD.frame, i32.load(frame, FRAME.previous)),
    increase(state, THREAD.callsLeft, 1),
    cpython._PyEval_EvalFrameDefault(state, frame, zero),
  ]),
} satisfies Definitions;

export const ENTRY_HOOKS = {
  /** Calls a compiled function with positional arguments. */
  call: define("iiiiiiil", (callable, args, count, state, code, frame, index, object, start, end, result) => [
    set(state, thread),
    set(code, i32.load(callable, FUNCTION.code)),
    set(start, i32.add(code, CODE.instructions)),
    set(start, i32.add(start, i32.shl(i32.eq(i32.load8(start), opcodeOf("COPY_FREE_VARS")), 1))),
    set(end, at(tee(frame, i32.load(state, THREAD.top)), i32.load(code, CODE.frameWords))),
    rarely(
      any(
        isUnusual(state, code),
        i32.ne(count, i32.load(code, CODE.argumentCount)),
        i32.load(code, CODE.keywordOnlyCount),
        i32.and(i32.load(code, CODE.flags), CODE_FLAG.variadic),
        i32.ne(i32.load8(start), opcodeOf("RESUME_CHECK")),
        i32.geU(end, i32.load(state, THREAD.limit)),
      ),
      declined,
    ),
    i32.store(state, THREAD.top, end),
    incref(callable),
    i32.store(frame, FRAME.code, i32.or(code, 1)),
    i32.store(frame, FRAME.function, referenceTo(callable)),
    i32.store(frame, FRAME.globals, i32.load(callable, FUNCTION.globals)),
    i32.store(frame, FRAME.builtins, i32.load(callable, FUNCTION.builtins)),
    [FRAME.namespace, FRAME.object, FRAME.returnOffset].map((field) => i32.store(frame, field, zero)),
    i32.store(frame, FRAME.instruction, start),
    i32.store(frame, FRAME.stack, at(i32.add(frame, FRAME.locals), tee(end, i32.load(code, CODE.localCount)))),
    each(
      index,
      count,
      set(object, i32.load(at(args, index))),
      incref(object),
      i32.store(at(frame, index), FRAME.locals, referenceTo(object)),
    ),
    // The last variables are the cells, which the function keeps alive.
    set(count, i32.sub(end, i32.load(code, CODE.freeCount))),
    each(index, count, i32.store(at(frame, index), FRAME.locals, i32.of(EMPTY))),
    each(
      index,
      end,
      set(object, i32.load(at(i32.load(callable, FUNCTION.closure), i32.sub(index, count)), TUPLE.items)),
      i32.store(at(frame, index), FRAME.locals, i32.or(object, 1)),
    ),
    push(state, frame),
    rarely(i64.eqz(tee(result, run(i32.load(code, CODE.counter), frame))), ret(own.finishFrame(frame))),
    objectOfResult(result),
  ]),

  /** Runs a generator from the start of a compiled loop. The result is that of its `tp_iternext`. */
  resume: define("iiiii", (generator, counter, _, state, frame, code, place, item) => [
    set(state, thread),
    set(code, untagged(i32.load(tee(frame, i32.add(generator, GENERATOR.frame)), FRAME.code))),
    rarely(isUnusual(state, code), declined),
    i32.store(generator, GENERATOR.outerException, i32.load(state, THREAD.exception)),
    i32.store(state, THREAD.exception, i32.add(generator, GENERATOR.exception)),
    i32.store8(generator, GENERATOR.state, zero),
    i32.store(frame, FRAME.stack, at(i32.add(frame, FRAME.locals), i32.load(code, CODE.localCount))),
    push(state, frame),
    drop(run(counter, frame)),
    when(
      all(
        i32.eq(i32.load16(tee(place, i32.load(frame, FRAME.instruction))), opcodeOf("YIELD_VALUE")),
        i32.eq(i32.load(state, THREAD.frame), frame),
        i32.eq(word(STATE.outcome), HOOK.resumed),
      ),
      i32.store(frame, FRAME.instruction, i32.add(place, 2)),
      i32.store(frame, FRAME.stack, tee(place, i32.sub(i32.load(frame, FRAME.stack), 4))),
      i32.store8(generator, GENERATOR.state, i32.of(GENERATOR.suspended)),
      i32.store(state, THREAD.exception, i32.load(generator, GENERATOR.outerException)),
      i32.store(generator, GENERATOR.outerException, zero),
      i32.store(state, THREAD.frame, i32.load(frame, FRAME.previous)),
      i32.store(frame, FRAME.previous, zero),
      increase(state, THREAD.callsLeft, 1),
      when(i32.and(tee(item, i32.load(place)), 1), set(item, untagged(item)), incref(item)),
      ret(item),
    ),
    when(any(i32.eqz(tee(item, own.finishFrame(frame))), i32.lt(i32.load8S(generator, GENERATOR.state), 0)), ret(item)),
    when(
      i32.ne(item, ADDRESS.none),
      drop(cpython._PyGen_SetStopIterationValue(item)),
      decref(item, own.destroyNow(item)),
    ),
    zero,
  ]),
};
