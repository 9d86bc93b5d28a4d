/**
 * Lets programs take turns in one thread, because a page without special headers has no shared memory to block on. One
 * program stays on the stack. Each of the others is stopped when it has to wait. At its next turn it starts again, and
 * is given the recorded results of its earlier calls, so it reaches the same point with the same cost.
 *
 * The time grows with the square of the number of turns, so a long conversation is given up.
 */
import { DeadlockError } from "../../wasm/interpreter/program-io.ts";
import type { Finish } from "../../wasm/runner/communication.ts";

/** The real time that the repetitions of one test may take. */
const REPLAY_MS_MAX = 20_000;
const TOO_LONG = "the programs exchange too many messages for a browser";

type Steps = Generator<void, unknown>;
type Recorded = { readonly value: unknown } | { readonly error: unknown };

export interface Party<View extends object, Result> {
  /** Its only way to the state that the programs share. A method that may wait is a generator. */
  readonly view: View;
  run(view: View, finish: Finish): Result;
}

/** The view of a replayed party has already finished the steps. */
const alreadyFinished: Finish = (steps) => steps as never;

const isSteps = (value: unknown): value is Steps => typeof (value as Partial<Steps> | undefined)?.next === "function";

export class ReplayedParty<View extends object, Result> {
  result: Result | undefined;
  readonly #party: Party<View, Result>;
  readonly #recorded: Recorded[] = [];
  #position = 0;
  /** The call in which the program was stopped. */
  #waiting: Steps | undefined;

  constructor(party: Party<View, Result>) {
    this.#party = party;
  }

  /** Runs until the program ends or passes the turn on. */
  takeTurn(): void {
    const waiting = this.#waiting;
    if (waiting !== undefined && !this.#advance(() => waiting)) return;
    this.#position = 0;
    const { view } = this.#party;
    const replaying = new Proxy(view, {
      get: (_, key) => {
        const member: unknown = Reflect.get(view, key);
        if (typeof member !== "function") return this.#call(() => member);
        // A program's memory does not outlive this attempt, but a waiting write does.
        return (...args: unknown[]) => this.#call(() => member.apply(view, args.map(copied)));
      },
    });
    try {
      const result = this.#party.run(replaying, alreadyFinished);
      if (this.#waiting === undefined) this.result = result;
    } catch (error) {
      if (this.#waiting === undefined) throw error;
    }
  }

  /** Every engine ends its run at a `DeadlockError`. */
  #call(call: () => unknown): unknown {
    if (this.#waiting !== undefined) throw new DeadlockError();
    if (this.#position === this.#recorded.length && !this.#advance(call)) throw new DeadlockError();
    const recorded = this.#recorded[this.#position++]!;
    if ("error" in recorded) throw recorded.error;
    return recorded.value;
  }

  /** Records the call's result, or returns false if it has to wait. */
  #advance(call: () => unknown): boolean {
    this.#waiting = undefined;
    try {
      const called = call();
      const step = isSteps(called) ? called.next() : { done: true, value: called };
      if (step.done === true) this.#recorded.push({ value: step.value });
      else this.#waiting = called as Steps;
    } catch (error) {
      if (!(error instanceof DeadlockError)) throw error;
      this.#recorded.push({ error });
    }
    return this.#waiting === undefined;
  }
}

const copied = (value: unknown): unknown => (value instanceof Uint8Array ? new Uint8Array(value) : value);

/**
 * Runs the program that stays on the stack, and then the others to their end.
 * @param next returns the other party whose turn it is, or undefined if there is none.
 * @throws if that takes too long, or if another party's engine fails.
 */
export function takeTurns<View extends object, Result>(
  main: Party<View, Result>,
  next: () => { takeTurn(): void } | undefined,
): Result {
  let spentMs = 0;
  let failure: { readonly error: unknown } | undefined;
  const others = (): void => {
    for (let party = next(); party !== undefined && failure === undefined; party = next()) {
      const startMs = performance.now();
      try {
        if (spentMs > REPLAY_MS_MAX) throw new Error(TOO_LONG);
        party.takeTurn();
      } catch (error) {
        failure = { error };
      }
      spentMs += performance.now() - startMs;
    }
  };
  const finish: Finish = (steps) => {
    for (;;) {
      if (failure !== undefined) throw new DeadlockError();
      const step = steps.next();
      if (step.done === true) return step.value;
      others();
    }
  };
  let result: Result;
  try {
    result = main.run(main.view, finish);
  } catch (error) {
    throw failure?.error ?? error;
  }
  others();
  if (failure !== undefined) throw failure.error;
  return result;
}
