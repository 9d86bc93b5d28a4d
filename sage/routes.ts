/** The messages that a sage acts on, and who may send each. */
import { isUnauthorizedStart } from "../protocol/ledger/certificates/member-list.ts";
import {
  AUTHORITIES_KIND,
  type NodeId,
  REMOVAL_KIND,
  MEMBER_LIST_VOTE_KIND,
  type SignedMessage,
  type BodyOf,
  decodeBody,
  isMessageKind,
  type MessageKind,
  MESSAGES,
} from "../protocol/model/index.ts";
import { missingIn } from "../protocol/model/messages/contest-request.ts";
import { answerContest, merge, showOwn, onRegister, sendAdmissions } from "./registration.ts";
import { learnMemberList, onPrepare, onPromise, onProposal, onVote } from "./member-list-agreement.ts";
import { onAuthorities } from "./authority.ts";
import { answerSummary } from "./comparing.ts";
import { scheduleContest } from "./schedule.ts";
import { isAuthentic, type Origin, type Sage, signed } from "./state.ts";
import { onGoodbye } from "./stopped.ts";

interface SageRoute {
  /** @returns false if this sage should not act on the message. */
  readonly handle: (s: Sage, message: SignedMessage) => boolean;
  /** `past` also accepts former sages, whose admissions stay valid. */
  readonly from: "anyone" | "sages" | "past";
}

function route<Kind extends MessageKind>(
  kind: Kind,
  from: SageRoute["from"],
  act: (s: Sage, body: BodyOf<Kind>, signer: NodeId, signature: Uint8Array) => void,
): SageRoute {
  return {
    from,
    handle(s, message) {
      const body = decodeBody(kind, message.body);
      if (body !== undefined) act(s, body, message.signer, message.signature);
      return body !== undefined;
    },
  };
}

function admitsNewcomer(s: Sage, { kind, body }: SignedMessage): boolean {
  const node = kind === "admission" ? decodeBody("admission", body)?.node : undefined;
  return node !== undefined && !s.admitted.has(node);
}

/** Messages that sages act upon; a kind that is missing here does not compile. */
const BY_KIND = {
  register: route("register", "anyone", onRegister),
  [REMOVAL_KIND]: {
    from: "anyone",
    // Strangers cannot withdraw, or they could fill the store with removals of thousands of invented keys.
    handle(s, message) {
      const { signer } = message;
      return (s.seats.wasSage(signer) || s.admitted.has(signer)) && !s.seats.wasRemoved(signer) && merge(s, message);
    },
  },
  "contest-request": route("contest-request", "anyone", (s, { nonce }, signer) =>
    answerContest(s, signer, missingIn(nonce, s.config.manifest, s.seats.chain)),
  ),
  goodbye: route("goodbye", "anyone", (s, _body, signer) => onGoodbye(s, signer)),
  [AUTHORITIES_KIND]: {
    from: "anyone",
    handle: onAuthorities,
  },
  admissions: route("admissions", "anyone", (s, { messages }, signer) => {
    if (!s.seats.wasSage(signer)) return showOwn(s, messages, signer);
    if (messages.length === 0) sendAdmissions(s, signer);
    // Those who registered with a removed machine keep their places, but it can no longer ban or rename anyone.
    const isRemoved = s.seats.wasRemoved(signer);
    for (const message of messages) if (!isRemoved || admitsNewcomer(s, message)) merge(s, message);
    if (!isRemoved && messages[0] !== undefined) answerSummary(s, messages[0], signer);
  }),
  "roster-prepare": route("roster-prepare", "sages", onPrepare),
  "roster-promise": route("roster-promise", "sages", onPromise),
  "roster-propose": route("roster-propose", "sages", onProposal),
  [MEMBER_LIST_VOTE_KIND]: route(MEMBER_LIST_VOTE_KIND, "sages", onVote),
  // The signatures authenticate it. Its sender matters only if their authors have been removed.
  roster: route("roster", "anyone", (s, body, signer) => {
    if (!s.seats.isHolder(signer) && isUnauthorizedStart(s.manifest, s.seats, body)) return;
    if (!learnMemberList(s, body)) return;
    scheduleContest(s);
    // This is how the node's own session machine receives it.
    s.effects.push({ type: "publish", message: signed(s, "roster", body) });
  }),
} satisfies Partial<Record<MessageKind, SageRoute>> &
  Record<"register" | "removal" | "admissions" | (`roster-${string}` & MessageKind), SageRoute>;

/** Indexed by an untrusted kind. */
const ROUTES: Readonly<Partial<Record<string, SageRoute>>> = BY_KIND;

/** The kinds of messages that belong to this machine; all others belong to the session machine of the same node. */
export const SAGE_KINDS: ReadonlySet<string> = new Set(Object.keys(ROUTES));

export function receive(
  s: Sage,
  message: SignedMessage,
  origin: Origin = "network",
): "ok" | "ignored" | "malformed" | "forged" | "not-a-sage" {
  const found = ROUTES[message.kind];
  if (found === undefined) return "ignored";
  if (!isMessageKind(message.kind) || message.body.length > MESSAGES[message.kind].bytesMax) return "malformed";
  if (found.from === "sages" && s.seats.heldBy(message.signer).length === 0) return "not-a-sage";
  if (found.from === "past" && !s.seats.wasSage(message.signer)) return "not-a-sage";
  if (!isAuthentic(s, message, origin)) return "forged";
  const before = s.certificate;
  const done = found.handle(s, message);
  if (before === null && s.certificate !== null) scheduleContest(s);
  return done ? "ok" : "malformed";
}
