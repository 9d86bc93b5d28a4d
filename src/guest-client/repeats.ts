/**
 * Recognizes a `submit` that is repeated with its idempotency key, also after a team's node has restarted.
 *
 * A fingerprint is the hash of that key and the program, and is undefined without a key. The store has an entry
 * `team/fingerprint/submission` for each recent request, so a repeat gets the first submission's id, and nothing is
 * signed twice.
 */
import type { Hash } from "../../protocol/model/ids.ts";
import type { Submission } from "../../protocol/model/messages/evaluation.ts";
import type { SignedMessage } from "../../protocol/model/signing.ts";
import { fingerprintOf } from "../../protocol/model/fingerprint.ts";
import { nameIn } from "./memory.ts";
import type { Program } from "./messages.ts";
import type { GuestStore } from "./store.ts";
import { isUnreachable } from "./transport.ts";

/** A client repeats a request as soon as it is connected again, long before this many others have been made. */
const FINGERPRINTS_MAX = 64;

export interface Signed {
  readonly submission: Hash;
  readonly message: SignedMessage;
  readonly body: Submission;
}

interface Steps {
  readonly sign: () => Signed;
  /** It stores the submission before it first waits. If it rejects, the submission is no longer stored. */
  readonly send: (signed: Signed) => Promise<void>;
}

export class Repeats {
  readonly #store: GuestStore;
  /** The submissions that are being sent, by entry. */
  readonly #underWay = new Map<string, Promise<void>>();
  /**
   * An output-only submission that did not fit into the storage, and got no reply. It may have arrived, so a repeat
   * sends the same message, which a host recognizes.
   */
  #unanswered: { readonly prefix: string; readonly signed: Signed } | undefined;

  constructor(store: GuestStore) {
    this.#store = store;
  }

  /** Signs and sends the program, unless this request was made before. Returns its id. @throws NodeError */
  async once(program: Program, { sign, send }: Steps): Promise<Hash> {
    const fingerprint = fingerprintOf(program);
    const prefix = `${this.#store.key().signer.id}/${fingerprint}/`;
    const earlier = fingerprint && this.#entries().find((entry) => entry.startsWith(prefix));
    if (earlier) {
      await this.#underWay.get(earlier);
      return earlier.slice(prefix.length) as Hash;
    }

    const signed = this.#unanswered?.prefix === prefix ? this.#unanswered.signed : sign();
    const sending = send(signed);
    if (fingerprint === undefined) return await sending.then(() => signed.submission);

    // The entry is written at once, so that a repeat finds it, and is withdrawn if sending fails.
    const entry = prefix + signed.submission;
    this.#unanswered = undefined;
    this.#underWay.set(entry, sending);
    this.#write([...this.#entries(), entry]);
    try {
      await sending;
      return signed.submission;
    } catch (error) {
      this.#write(this.#entries().filter((other) => other !== entry));
      if (isUnreachable(error)) this.#unanswered = { prefix, signed };
      throw error;
    } finally {
      this.#underWay.delete(entry);
    }
  }

  #entries(): readonly string[] {
    return this.#store.memory.list(nameIn(this.#store.contest ?? "", "fingerprints"));
  }

  #write(entries: readonly string[]): void {
    const text = entries.slice(-FINGERPRINTS_MAX).join(" ");
    this.#store.memory.write(nameIn(this.#store.contest ?? "", "fingerprints"), text || null);
  }
}
