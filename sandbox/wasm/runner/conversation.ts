/**
 * Two programs, each one's output the other's input, taking turns: one runs until it can go no further
 * (its input is empty, or its output full), then the other. So what a read returns, and with it the cost, does not
 * depend on how the machine schedules threads, and both waiting is seen at once instead of being timed. An interactor
 * that waits for output gets its turn as soon as there is some: what a submission does after a wrong answer comes too
 * late.
 *
 * All state is in one buffer. A method that may wait is a generator, which yields after it has passed the turn on and
 * must be resumed when this side has it again.
 */
import { DeadlockError } from "../interpreter/program-io.ts";

/** As much as a pipe of Linux holds. */
const PIPE_BYTES = 65_536;

export const SIDE = { submission: 0, interactor: 1 } as const;
export type Side = (typeof SIDE)[keyof typeof SIDE];

/** What a side waits for. */
const STATE = { running: 0, reading: 1, writing: 2, ended: 3 } as const;

/**
 * The layout of the control words: whose turn it is, each side's state, each pipe's start and length, two flags, whose
 * output is closed, and whether the outcome is decided.
 */
const WORD = {
  turn: 0,
  state: 1,
  start: 3,
  length: 5,
  deadlock: 7,
  endedFirst: 8,
  closed: 9,
  settled: 11,
  count: 12,
} as const;
const NOBODY = -1;

export const CONVERSATION_BYTES = WORD.count * 4 + 2 * PIPE_BYTES;

/** Prepares a new buffer of `CONVERSATION_BYTES`, and returns it. The interactor begins. */
export function startConversation<Shared extends ArrayBufferLike>(shared: Shared): Shared {
  const words = new Int32Array(shared, 0, WORD.count);
  words[WORD.turn] = SIDE.interactor;
  words[WORD.endedFirst] = NOBODY;
  return shared;
}

export class ConversationSide {
  readonly #side: Side;
  readonly #other: Side;
  readonly #words: Int32Array;
  readonly #pipes: readonly Uint8Array[];

  constructor(shared: ArrayBufferLike, side: Side) {
    this.#side = side;
    this.#other = side === SIDE.submission ? SIDE.interactor : SIDE.submission;
    this.#words = new Int32Array(shared, 0, WORD.count);
    this.#pipes = [0, 1].map((pipe) => new Uint8Array(shared, WORD.count * 4 + pipe * PIPE_BYTES, PIPE_BYTES));
  }

  get hasTurn(): boolean {
    return Atomics.load(this.#words, WORD.turn) === this.#side;
  }

  /** Blocks the thread until this side has the turn. The buffer must be shared. */
  awaitTurn(): void {
    while (!this.hasTurn) Atomics.wait(this.#words, WORD.turn, this.#other);
  }

  /** Waits for this side's first turn. */
  *begin(): Generator<void, void> {
    yield;
  }

  /**
   * This program has ended. The other one sees the end of its input, and its further output is discarded. With
   * `settles`, the outcome is decided, so the other one is stopped at its next read or write.
   */
  end(settles = false): void {
    const words = this.#words;
    if (settles) words[WORD.settled] = 1;
    words[WORD.state + this.#side] = STATE.ended;
    if (words[WORD.endedFirst] === NOBODY) words[WORD.endedFirst] = this.#side;
    this.#handOver();
  }

  /** This program closes its output: the other one reads what is left, and then the end. */
  close(): void {
    this.#words[WORD.closed + this.#side] = 1;
  }

  get endedFirst(): "submission" | "interactor" {
    return this.#words[WORD.endedFirst] === SIDE.interactor ? "interactor" : "submission";
  }

  /** Pipe `p` carries what side `p` reads. */
  #available(pipe: Side): number {
    return this.#words[WORD.length + pipe]!;
  }

  #ended(side: Side): boolean {
    return this.#words[WORD.state + side] === STATE.ended;
  }

  /** Nothing more will come from this side. */
  #isSilent(side: Side): boolean {
    return this.#ended(side) || this.#words[WORD.closed + side] === 1;
  }

  #stopIfSettled(): void {
    if (this.#words[WORD.settled] === 1) throw new DeadlockError();
  }

  *read(max: number): Generator<void, Uint8Array> {
    this.#stopIfSettled();
    if (this.#available(this.#side) === 0 && !this.#isSilent(this.#other)) yield* this.#wait(STATE.reading);
    return this.#take(Math.min(max, this.#available(this.#side)));
  }

  *write(bytes: Uint8Array): Generator<void, void> {
    this.#stopIfSettled();
    let rest = bytes;
    while (rest.length > 0 && !this.#ended(this.#other)) {
      const room = PIPE_BYTES - this.#available(this.#other);
      if (room === 0) yield* this.#wait(STATE.writing);
      else {
        this.#put(rest.subarray(0, room));
        rest = rest.subarray(room);
      }
    }
    const isAwaited = this.#words[WORD.state + this.#other] === STATE.reading;
    if (this.#side === SIDE.submission && isAwaited && this.#available(this.#other) > 0) {
      this.#handOver();
      yield;
      this.#stopIfSettled();
    }
  }

  #take(count: number): Uint8Array {
    const words = this.#words;
    const pipe = this.#pipes[this.#side]!;
    const start = words[WORD.start + this.#side]!;
    const result = new Uint8Array(count);
    const first = Math.min(count, PIPE_BYTES - start);
    result.set(pipe.subarray(start, start + first));
    result.set(pipe.subarray(0, count - first), first);
    words[WORD.start + this.#side] = (start + count) % PIPE_BYTES;
    words[WORD.length + this.#side]! -= count;
    return result;
  }

  #put(bytes: Uint8Array): void {
    const words = this.#words;
    const pipe = this.#pipes[this.#other]!;
    const at = (words[WORD.start + this.#other]! + words[WORD.length + this.#other]!) % PIPE_BYTES;
    const first = Math.min(bytes.length, PIPE_BYTES - at);
    pipe.set(bytes.subarray(0, first), at);
    pipe.set(bytes.subarray(first), 0);
    words[WORD.length + this.#other]! += bytes.length;
  }

  #canContinue(side: Side): boolean {
    const other = side === SIDE.submission ? SIDE.interactor : SIDE.submission;
    const state = this.#words[WORD.state + side];
    if (state === STATE.reading) return this.#available(side) > 0 || this.#isSilent(other);
    if (state === STATE.writing) return this.#available(other) < PIPE_BYTES || this.#ended(other);
    return state === STATE.running;
  }

  *#wait(state: number): Generator<void, void> {
    const words = this.#words;
    words[WORD.state + this.#side] = state;
    if (!this.#canContinue(this.#other)) {
      words[WORD.deadlock] = 1;
      // The submission is stopped, and the interactor then sees the end of its input.
      if (this.#side === SIDE.submission) throw new DeadlockError();
    }
    this.#handOver();
    yield;
    words[WORD.state + this.#side] = STATE.running;
    this.#stopIfSettled();
    if (words[WORD.deadlock] === 1 && this.#side === SIDE.submission) throw new DeadlockError();
  }

  #handOver(): void {
    Atomics.store(this.#words, WORD.turn, this.#other);
    Atomics.notify(this.#words, WORD.turn);
  }
}
