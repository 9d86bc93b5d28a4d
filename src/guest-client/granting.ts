/**
 * The organizer's machines give solvers the key of a guest's source. At any other host the page does that itself, for
 * the solvers that its own reading of the log names. The host only says when to look.
 */
import { FETCH_ERRORS, logRoutine } from "../../system/errors/index.ts";
import type { SubmissionView } from "../../sessions/index.ts";
import { fromBase64 } from "../../protocol/model/base64.ts";
import { decode } from "../../protocol/model/codec.ts";
import type { Hash } from "../../protocol/model/ids.ts";
import { type Submission, submission as submissionShape } from "../../protocol/model/messages/evaluation.ts";
import { decodeMessage } from "../../protocol/model/signing.ts";
import type { Hosts } from "./hosts.ts";
import { inBackground, retryWaitMs } from "./retrying.ts";
import { grantingKeysOf } from "./secrets.ts";
import type { GuestStore, Unlogged } from "./store.ts";
import type { CheckedVerdicts } from "./verdicts.ts";

/** A trusted judge that is online has given the grant before the first attempt. A solver waits 25 s for one. */
const ATTEMPTS = { firstMs: 1_500, limitMs: 16_000 };

export class Granter {
  readonly #hosts: Hosts;
  readonly #store: GuestStore;
  readonly #verdicts: CheckedVerdicts;
  /** This browser's submissions that are being judged, each with its number of attempts to grant it. */
  readonly #waiting = new Map<Hash, { attempts: number }>();

  constructor(hosts: Hosts, store: GuestStore, verdicts: CheckedVerdicts) {
    this.#hosts = hosts;
    this.#store = store;
    this.#verdicts = verdicts;
  }

  handle({ submission, phase, attempt }: SubmissionView): void {
    if (phase === "settled" || phase === "dead-letter") this.#waiting.delete(submission);
    else if (attempt > 0 && !this.#waiting.has(submission) && this.#messageOf(submission) !== undefined) {
      const waiting = { attempts: 0 };
      this.#waiting.set(submission, waiting);
      this.#grantLater(submission, waiting);
    }
  }

  #grantLater(submission: Hash, waiting: { attempts: number }): void {
    const attempt = async (): Promise<void> => {
      if (this.#waiting.get(submission) !== waiting) return;
      await this.#grant(submission).catch(logRoutine(FETCH_ERRORS, "give the judges a source's key"));
      waiting.attempts += 1;
      this.#grantLater(submission, waiting);
    };
    inBackground(retryWaitMs(waiting.attempts, ATTEMPTS), () => void attempt());
  }

  /** @throws NodeError */
  async #grant(submission: Hash): Promise<void> {
    const connection = await this.#hosts.known();
    const { id: contest, manifest } = connection.contest;
    if (manifest.evaluators !== "solvers") return void this.#waiting.delete(submission);
    if (connection.readers().includes(connection.host)) return;
    const body = this.#bodyOf(submission);
    if (body === undefined) return void this.#waiting.delete(submission);
    const keys = grantingKeysOf({ key: this.#store.key(), contest, manifest }, body.problem);
    const grants = await this.#verdicts.grantsFor(submission, body, keys);
    if (grants.length > 0) await this.#hosts.ask(async (host) => await host.ask("pass-grants", { submission, grants }));
  }

  /** A host must not supply it, because the grant follows from its nonce. */
  #messageOf(submission: Hash): string | undefined {
    const store = this.#store;
    const kept = store.unlogged().find(({ id }) => id === submission) ?? store.copies.contentOf(submission);
    return (kept as Unlogged | null)?.message;
  }

  #bodyOf(submission: Hash): Submission | undefined {
    const body = decodeMessage(fromBase64(this.#messageOf(submission) ?? ""))?.body;
    return body && decode(submissionShape, body, body.length);
  }
}
