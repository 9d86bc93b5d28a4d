/**
 * The pipes between a manager and the instances of a submission. One program runs at a time: the manager until it must
 * wait for an instance, then that instance until it must wait too. So what a read returns, and with it the cost, does
 * not depend on the machine, and a deadlock is seen at once.
 *
 * All state is in one buffer. A method that may wait is a generator, which yields after it has passed the turn on and
 * must be resumed when `turn` is this program's again.
 */
import { DeadlockError } from "../interpreter/program-io.ts";

/** As much as a pipe of Linux holds. */
const PIPE_BYTES = 65_536;

/** Programs are numbered: the manager is 0, and the instances follow from 1. */
export const MANAGER = 0;
/** The turn after the last program has ended. */
export const NO_ONE = -1;

/** The control words. `awaited` is the pipe that the manager waits for, and `requested` counts the instances. */
const WORD = { turn: 0, awaited: 1, requested: 2, isDecided: 3, count: 4 } as const;
const PIPE = { start: 0, length: 1, writerClosed: 2, readerClosed: 3, count: 4 } as const;
const STATE = { new: 0, running: 1, ended: 2, stopped: 3 } as const;
const COST_BYTES = 8;

export const pipeTo = (instance: number): number => 2 * instance - 2;
export const pipeFrom = (instance: number): number => 2 * instance - 1;
const instanceOf = (pipe: number): number => (pipe >> 1) + 1;

function wordCount(instancesMax: number): number {
  return WORD.count + instancesMax + 1 + 2 * instancesMax * PIPE.count;
}

/** Most messages are a few bytes, and making a view takes longer than copying this many. */
const LOOP_BYTES_MAX = 64;

function copy(from: Uint8Array, start: number, to: Uint8Array, at: number, count: number): void {
  if (count > LOOP_BYTES_MAX) to.set(from.subarray(start, start + count), at);
  else for (let index = 0; index < count; index++) to[at + index] = from[start + index]!;
}

/** The size of the buffer, which must be all zeros at first. */
export function networkBytes(instancesMax: number): number {
  return COST_BYTES + wordCount(instancesMax) * 4 + 2 * instancesMax * PIPE_BYTES;
}

/** One program's view of the pipes. */
export class PipeNetwork {
  readonly #self: number;
  readonly #instancesMax: number;
  /** The cost of the instances that have ended. */
  readonly #spent: Float64Array;
  readonly #words: Int32Array;
  readonly #data: Uint8Array;

  constructor(buffer: ArrayBufferLike, instancesMax: number, self: number) {
    this.#self = self;
    this.#instancesMax = instancesMax;
    this.#spent = new Float64Array(buffer, 0, 1);
    this.#words = new Int32Array(buffer, COST_BYTES, wordCount(instancesMax));
    this.#data = new Uint8Array(buffer, COST_BYTES + this.#words.byteLength);
  }

  get turn(): number {
    return this.#words[WORD.turn]!;
  }

  /** Whether the result was known before this program ended. Its own end then says nothing. */
  get isDecided(): boolean {
    return this.#words[WORD.isDecided] === 1;
  }

  /** Adds an instance and returns its number, or undefined beyond the limit. It starts when it is first awaited. */
  request(): number | undefined {
    return this.#words[WORD.requested] === this.#instancesMax ? undefined : ++this.#words[WORD.requested]!;
  }

  /** Marks the program whose turn it is as started. Returns false if it already was. */
  claimStart(): boolean {
    if (this.turn === NO_ONE || this.#words[this.#stateAt(this.turn)] !== STATE.new) return false;
    this.#words[this.#stateAt(this.turn)] = STATE.running;
    return true;
  }

  /** Adds an instance's cost, and returns the sum so far. */
  spend(cost: number): number {
    return (this.#spent[0]! += cost);
  }

  /** This program has ended. If that `decides` the result, the others are stopped and no further one starts. */
  end(decides: boolean): void {
    if (decides) this.#words[WORD.isDecided] = 1;
    this.#words[this.#stateAt(this.#self)] = STATE.ended;
    let next = MANAGER;
    for (; next <= this.#words[WORD.requested]!; next++) {
      const state = this.#words[this.#stateAt(next)];
      if (state !== STATE.ended && !(state === STATE.new && this.isDecided)) break;
    }
    this.#words[WORD.turn] = next > this.#words[WORD.requested]! ? NO_ONE : next;
  }

  /** Opens or closes this program's end of a pipe. */
  setClosed(pipe: number, isClosed: boolean): void {
    const end = this.#writerOf(pipe) === this.#self ? PIPE.writerClosed : PIPE.readerClosed;
    this.#words[this.#pipeAt(pipe) + end] = Number(isClosed);
  }

  /** 1 to `max` bytes, or none at the end. @throws DeadlockError if this program must stop. */
  *read(pipe: number, max: number): Generator<void, Uint8Array> {
    this.#stopIfNeeded();
    while (!this.#canRead(pipe)) yield* this.#wait(pipe);
    const at = this.#pipeAt(pipe);
    const [start, length] = [this.#words[at + PIPE.start]!, this.#words[at + PIPE.length]!];
    const bytes = new Uint8Array(Math.min(max, length));
    const first = Math.min(bytes.length, PIPE_BYTES - start);
    const base = pipe * PIPE_BYTES;
    copy(this.#data, base + start, bytes, 0, first);
    copy(this.#data, base, bytes, first, bytes.length - first);
    this.#words[at + PIPE.start] = (start + bytes.length) % PIPE_BYTES;
    this.#words[at + PIPE.length] = length - bytes.length;
    return bytes;
  }

  /** What no one can read any more is discarded, as if SIGPIPE were ignored. @throws DeadlockError as `read` does. */
  *write(pipe: number, bytes: Uint8Array): Generator<void, void> {
    this.#stopIfNeeded();
    const at = this.#pipeAt(pipe);
    for (let done = 0; done < bytes.length && !this.#hasNoReader(pipe); ) {
      const length = this.#words[at + PIPE.length]!;
      const end = (this.#words[at + PIPE.start]! + length) % PIPE_BYTES;
      const count = Math.min(bytes.length - done, PIPE_BYTES - length, PIPE_BYTES - end);
      if (count === 0) yield* this.#wait(pipe);
      else {
        copy(bytes, done, this.#data, pipe * PIPE_BYTES + end, count);
        this.#words[at + PIPE.length] = length + count;
        done += count;
      }
    }
  }

  *#wait(pipe: number): Generator<void, void> {
    if (this.#self === MANAGER) {
      this.#words[WORD.awaited] = pipe;
      this.#words[WORD.turn] = instanceOf(pipe);
    } else if (this.#canManagerContinue()) this.#words[WORD.turn] = MANAGER;
    else this.#words[this.#stateAt(this.#self)] = STATE.stopped;
    if (this.turn !== this.#self) yield;
    this.#stopIfNeeded();
  }

  #canManagerContinue(): boolean {
    const pipe = this.#words[WORD.awaited]!;
    if (this.#writerOf(pipe) !== MANAGER) return this.#canRead(pipe);
    return this.#words[this.#pipeAt(pipe) + PIPE.length]! < PIPE_BYTES || this.#hasNoReader(pipe);
  }

  #stopIfNeeded(): void {
    if (this.isDecided || this.#words[this.#stateAt(this.#self)] === STATE.stopped) throw new DeadlockError();
  }

  #canRead(pipe: number): boolean {
    const at = this.#pipeAt(pipe);
    const isSilent = this.#words[at + PIPE.writerClosed] === 1 || this.#isGone(this.#writerOf(pipe));
    return isSilent || this.#words[at + PIPE.length]! > 0;
  }

  #hasNoReader(pipe: number): boolean {
    const reader = this.#writerOf(pipe) === MANAGER ? instanceOf(pipe) : MANAGER;
    return this.#words[this.#pipeAt(pipe) + PIPE.readerClosed] === 1 || this.#isGone(reader);
  }

  #isGone(program: number): boolean {
    return program > this.#words[WORD.requested]! || this.#words[this.#stateAt(program)] === STATE.ended;
  }

  #writerOf(pipe: number): number {
    return pipe % 2 === 0 ? MANAGER : instanceOf(pipe);
  }

  #stateAt(program: number): number {
    return WORD.count + program;
  }

  #pipeAt(pipe: number): number {
    return WORD.count + this.#instancesMax + 1 + pipe * PIPE.count;
  }
}
