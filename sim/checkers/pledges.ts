/**
 * Tracks what a dishonest node has signed about the log, to detect contradictions. In any order, an acknowledged block
 * must not be missing from a log head that it reported for a higher term.
 */
import { type LogHead, type Vote, termOf } from "../../protocol/model/index.ts";

type LogPosition = Pick<LogHead, "term" | "index">;

export function isBelow(a: LogPosition, b: LogPosition): boolean {
  return a.term < b.term || (a.term === b.term && a.index < b.index);
}

export class Pledges {
  readonly #acknowledged: LogPosition[] = [];
  readonly #sealed: { readonly term: number; readonly head: LogHead }[] = [];

  /** True when it contradicts what was signed before. */
  acknowledge(block: LogPosition): boolean {
    this.#acknowledged.push(block);
    return this.#sealed.some((vote) => vote.term > block.term && isBelow(vote.head, block));
  }

  /** True when it contradicts what was signed before. A `dropped` vote promises nothing, so it excuses no fork. */
  seal({ session, round, head, dropped }: Pick<Vote, "session" | "round" | "head" | "dropped">): boolean {
    if (head === null || dropped === true) return false;
    const term = termOf(session, round);
    this.#sealed.push({ term, head });
    return this.#acknowledged.some((block) => term > block.term && isBelow(head, block));
  }
}
