/** The contest as a guest sees it: its own submissions, and the freeze as it applies to that guest. */
import { readerOfTeam, readersOf } from "../../protocol/ledger/administration/authority.ts";
import { type Hash, type NodeId, toHex } from "../../protocol/model/index.ts";
import type { AdministrationView, NoticeView, QuestionView } from "../administration/commands.ts";
import { administrationView, questionsOf } from "../administration/view.ts";
import { announcementsFor } from "../administration/messages.ts";
import { disputesOf } from "../disputes/command.ts";
import type { DisputeView } from "../disputes/commands.ts";
import { clarificationLedger } from "../lobby/ledger.ts";
import type { Machine } from "../state.ts";
import { letterForCurrentLogin } from "./earlier-logins.ts";
import { guestNameOf } from "./registering.ts";

/** The prefix of a hex text that only the guest's browser can decrypt. */
export const SEALED_TEXT = "sealed:";

const GUESTS_LETTER_BOX = {
  seal: (): Uint8Array => new Uint8Array(0),
  open: (box: Uint8Array) => new TextEncoder().encode(SEALED_TEXT + toHex(box)),
};

function letterBoxOf(m: Machine, guest: NodeId): typeof GUESTS_LETTER_BOX {
  if (m.live === null || readerOfTeam(m.live.ledger, guest) === guest) return GUESTS_LETTER_BOX;
  return { ...GUESTS_LETTER_BOX, open: (box) => GUESTS_LETTER_BOX.open(letterForCurrentLogin(m, guest, box)) };
}

/** A read-only view of this node's state from a guest's perspective. */
export function seenBy(m: Machine, guest: NodeId): Machine {
  const isKnown = guestNameOf(m, guest) !== undefined;
  return Object.create(m, {
    self: { value: guest },
    config: { value: { ...m.config, role: "participant", letterBox: letterBoxOf(m, guest) } },
    // Views check only whether there is an admission.
    admission: { value: isKnown ? (m.admission ?? {}) : null },
  }) as Machine;
}

export interface GuestClarifications {
  readonly notices: readonly NoticeView[];
  readonly questions: readonly QuestionView[];
  /** The guest's open questions that a new seat holder cannot read. The browser encrypts them again for `readers`. */
  readonly unread: readonly Hash[];
  readonly readers: readonly NodeId[];
}

/** Others' encrypted texts are omitted. */
export function clarificationsFor(m: Machine, guest: NodeId): GuestClarifications {
  const ledger = clarificationLedger(m);
  if (ledger === undefined) return { notices: [], questions: [], unread: [], readers: [] };
  const { seats, questions: logged } = ledger.administration;
  const readable = [...logged.values()].filter(
    ({ asker, content, answers }) => asker === guest || content.type === "open" || answers.some(({ toAll }) => toAll),
  );
  const unread = readable.filter(
    ({ asker, answers, resealed }) => asker === guest && answers.length === 0 && resealed < seats.chain.length,
  );
  const questions = questionsOf(seenBy(m, guest), { ledger }, readable)
    .map((question) =>
      question.asker === guest
        ? question
        : {
            ...question,
            text: open(question.text),
            answers: question.answers.map((answer) => ({ ...answer, text: open(answer.text) })),
          },
    )
    .filter(({ text, answers }) => text !== null || answers.some(({ toAll }) => toAll));
  const notices = announcementsFor(seenBy(m, guest), { ledger });
  return { notices, questions, unread: unread.map(({ id }) => id), readers: readersOf(ledger) };
}

function open(text: string | null): string | null {
  return isSealedText(text) ? null : text;
}

/** The views are shared with nodes and return plain strings, so a prefix marks a text that this host cannot read. */
function isSealedText(text: string | null): boolean {
  return text?.startsWith(SEALED_TEXT) === true;
}

/** Null before the contest begins. */
export function contestStateFor(m: Machine, guest: NodeId): AdministrationView | null {
  return m.live === null ? null : administrationView(seenBy(m, guest), m.live);
}

export function disputesFor(
  m: Machine,
  guest: NodeId,
): { readonly disputes: readonly DisputeView[]; readonly left: number } {
  return m.live === null ? { disputes: [], left: 0 } : disputesOf(seenBy(m, guest), m.live);
}
