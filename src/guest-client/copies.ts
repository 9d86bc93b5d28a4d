/** A browser's copies of its logged submissions, with their vouchers, for a host that has lost its log. */
import type { HeldCopy } from "../../sessions/index.ts";
import type { GuestMemory } from "./memory.ts";
import { COPIES_MAX } from "../../protocol/model/messages/guests.ts";

const NAME = "dikast/guest-copies";
/** For all contests together. Most of a browser's storage must stay free for drafts and waiting submissions. */
const CHARACTERS_MAX = 1_000_000;
/** One set of answer files must not displace all programs. */
const ONE_CHARACTERS_MAX = CHARACTERS_MAX / 4;

export interface Copy extends HeldCopy {
  /** The contest and the guest. */
  readonly owner: string;
  readonly characters: number;
  /** The voucher in base64, under the name that browsers have stored. */
  readonly receipt?: string;
  readonly startedAt?: number | null;
}

/** Those of everyone who has used this browser, the oldest first. */
export function allCopies(memory: GuestMemory): readonly Copy[] {
  const stored = memory.parsed(NAME);
  return Array.isArray(stored) ? (stored as Copy[]) : [];
}

export class Copies {
  readonly #memory: GuestMemory;
  readonly #owner: () => string;

  constructor(memory: GuestMemory, owner: () => string) {
    this.#memory = memory;
    this.#owner = owner;
  }

  /** The oldest first. */
  own(): readonly Copy[] {
    const owner = this.#owner();
    return this.#all().filter((copy) => copy.owner === owner);
  }

  find(submission: Copy["submission"]): Copy | undefined {
    return this.own().find((copy) => copy.submission === submission);
  }

  contentOf(submission: string): unknown {
    return this.#memory.parsed(`${NAME}/${submission}`);
  }

  add(submission: Copy["submission"], content = ""): void {
    if (content.length > ONE_CHARACTERS_MAX || this.find(submission) !== undefined) return;
    this.#save([...this.#all(), { owner: this.#owner(), submission, at: null, characters: content.length }]);
    if (submission !== null) this.#memory.write(`${NAME}/${submission}`, content);
  }

  addVoucher(issued: Omit<Copy, "owner" | "characters">): void {
    const owner = this.#owner();
    const isIts = (copy: Copy): boolean => copy.owner === owner && copy.submission === issued.submission;
    this.#save(this.#all().map((copy) => (isIts(copy) ? { ...copy, ...issued } : copy)));
  }

  /** Drops the oldest copies to make room for something that matters more, unless that would not be enough. */
  free(characters: number): void {
    const all = this.#all();
    const used = all.reduce((sum, copy) => sum + copy.characters, 0);
    if (used >= characters) this.#save(all, used - characters);
  }

  #all(): readonly Copy[] {
    return allCopies(this.#memory);
  }

  #save(copies: readonly Copy[], charactersMax = CHARACTERS_MAX): void {
    const kept = [...copies];
    let used = kept.reduce((sum, copy) => sum + copy.characters, 0);
    while (kept.length > COPIES_MAX || used > charactersMax) {
      const { submission, characters } = kept.shift() as Copy;
      this.#memory.write(`${NAME}/${submission}`, null);
      used -= characters;
    }
    this.#memory.write(NAME, JSON.stringify(kept));
  }
}
