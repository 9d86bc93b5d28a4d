/**
 * Guards in the functions of CPython that could show how compiled code keeps numbers. They hold however a program has
 * reached the function. `compiler/introspection.ts` explains what follows.
 */
import { type Code, drop, i32, rarely, when } from "../binary/code.ts";
import { FRAME_OBJECT, HOOK, STATE, TUPLE, TYPE } from "./compiler/layout.ts";
import { hasType, isNumber, sizeOf, word } from "./compiler/objects.ts";
import { callHook, prefix, type Prefixes } from "./prefix.ts";

const CPYTHON = {
  newProxy: 1_757,
  proxyOfFrameObject: 1_758,
  localsOfFrame: 1_766,
  compareObjects: 2_886,
  textOfObject: 2_892,
  id: 3_758,
  hashOfAddress: 4_704,
  referrers: 5_233,
  referents: 5_234,
  is: 9_633,
  isNot: 9_634,
} as const;

export const watchIdentity = (a: Code, b: Code): Code =>
  rarely(i32.and(isNumber(a), word(STATE.watchesIdentity)), drop(callHook(HOOK.identity, a, b)));

/** @param frame 0 stands for every frame. */
const watchLocals = (frame: Code): Code => rarely(word(STATE.watchesLocals), drop(callHook(HOOK.locals, frame)));

const ofOne = prefix("", (object) => watchIdentity(object, object));
const ofTwo = prefix("", (_module, args, count) =>
  when(i32.eq(count, 2), watchIdentity(i32.load(args), i32.load(args, 4))),
);
/** The collector can show a running generator's variables, and which containers hold a number. */
const ofAll = prefix("", () => {
  const infinity = word(STATE.infinities);
  return [watchLocals(i32.of(0)), watchIdentity(infinity, infinity)];
});

export const WATCHING: Prefixes = {
  [CPYTHON.id]: prefix("", (_module, object) => watchIdentity(object, object)),
  [CPYTHON.is]: ofTwo,
  [CPYTHON.isNot]: ofTwo,
  [CPYTHON.compareObjects]: prefix("", (a, b) => watchIdentity(a, b)),
  [CPYTHON.textOfObject]: ofOne,
  [CPYTHON.hashOfAddress]: ofOne,
  [CPYTHON.localsOfFrame]: prefix("", (frame) => watchLocals(frame)),
  [CPYTHON.proxyOfFrameObject]: prefix("", (object) => watchLocals(i32.load(object, FRAME_OBJECT.frame))),
  [CPYTHON.newProxy]: prefix("", (_type, args) =>
    when(
      sizeOf(args),
      when(
        hasType(i32.load(args, TUPLE.items), TYPE.frame),
        watchLocals(i32.load(i32.load(args, TUPLE.items), FRAME_OBJECT.frame)),
      ),
    ),
  ),
  [CPYTHON.referrers]: ofAll,
  [CPYTHON.referents]: ofAll,
};
