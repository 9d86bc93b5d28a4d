/** Opens what hosts relay for this guest alone: verdicts, sources, grades, questions, answers and reasons. */
import { fromBase64 } from "../../protocol/model/base64.ts";
import { fromHex } from "../../protocol/model/bytes.ts";
import { reasonIn } from "../../protocol/model/private-reason.ts";
import { openPayload } from "../../protocol/model/sealed-box.ts";
import { isSecretLevel } from "../../protocol/model/secrecy.ts";
import type { GuestClarifications, SubmissionView } from "../../sessions/index.ts";
import type { Contest } from "./host.ts";
import { withReports } from "./reports.ts";
import { openedFiles, openedView, type SecretContext } from "./secrets.ts";
import type { GuestStore } from "./store.ts";
import { NodeError, type ReplyOf } from "./transport.ts";

/** The prefix of a text that is encrypted for this guest, in hex (`sessions/guests/view.ts`). */
const SEALED = /^sealed:((?:[0-9a-f]{2})*)$/;

export class Decrypter {
  /** The guest's frozen verdicts, which only this browser can decrypt. */
  readonly frozen = new Map<string, SubmissionView>();
  readonly #store: GuestStore;
  #secrets: Omit<SecretContext, "key"> | undefined;

  constructor(store: GuestStore) {
    this.#store = store;
  }

  get isSecretLevel(): boolean {
    return isSecretLevel(this.#secrets?.manifest ?? {});
  }

  learn({ id, manifest }: Contest): void {
    this.#secrets = { contest: id, manifest };
  }

  verdict(view: SubmissionView): SubmissionView {
    return this.#secrets === undefined ? view : openedView({ ...this.#secrets, key: this.#store.key() }, view);
  }

  /** The views as the page shows them, with their reports. */
  submissions(views: readonly SubmissionView[]): readonly SubmissionView[] {
    const decrypted = views.map((view) => {
      const opened = this.verdict(view);
      if (view.sealedVerdict !== undefined && this.#secrets !== undefined) this.frozen.set(view.submission, opened);
      return opened;
    });
    return withReports(this.#store.memory, this.#store.key().signer.id, decrypted);
  }

  submission(view: SubmissionView): SubmissionView {
    return this.submissions([view])[0] ?? view;
  }

  /** Undefined if the reply was encrypted for another key. */
  reply(sealed: string): unknown {
    const plain = openPayload(this.#store.key().box, fromBase64(sealed));
    return plain && JSON.parse(new TextDecoder().decode(plain));
  }

  /** @throws NodeError */
  source(sealed: string): ReplyOf<"source"> {
    const reply = this.reply(sealed) as ReplyOf<"source"> | undefined;
    if (reply === undefined) throw new NodeError("DIKAST_NO_SOURCE", "the source from the host could not be decrypted");
    if (reply.encrypted === undefined || this.#secrets === undefined) return reply;
    return { type: "source", files: openedFiles({ ...this.#secrets, key: this.#store.key() }, reply.encrypted) };
  }

  clarifications({ notices, questions }: GuestClarifications): ReplyOf<"clarifications"> {
    const opened = questions.map((question) => ({
      ...question,
      text: this.#text(question.text),
      answers: question.answers.map((answer) => ({ ...answer, text: this.#text(answer.text) })),
    }));
    const readable = notices.flatMap((notice) => {
      const text = notice.audience === undefined ? notice.text : this.#text(notice.text);
      return text === null ? [] : [{ ...notice, text }];
    });
    return { type: "clarifications", notices: readable, questions: opened };
  }

  life(reply: ReplyOf<"life">): ReplyOf<"life"> {
    const decisions = reply.life.decisions?.map(({ sealedReason, ...decision }) =>
      sealedReason ? { ...decision, reason: reasonIn(this.#text(sealedReason.text), sealedReason.hash) } : decision,
    );
    return decisions === undefined ? reply : { ...reply, life: { ...reply.life, decisions } };
  }

  #text(text: string | null): string | null {
    const sealed = SEALED.exec(text ?? "")?.[1];
    if (sealed === undefined) return text;
    const plain = this.#store.key().box.open(fromHex(sealed));
    return plain === undefined ? null : new TextDecoder().decode(plain);
  }
}
