/** The desk's sections for a contest's mail: its server and its queue. */
import * as v from "valibot";
import type { NodeId } from "../../../../protocol/model/index.ts";
import { MAILING_KINDS } from "../../../api/views/index.ts";
import { type Declaration, json, listOf, nodeId, type Shape, text, words } from "./declaration.ts";

const singleMessage = v.object({
  to: v.string(),
  subject: v.string(),
  text: v.string(),
  /** If it is set, a refusal is shown to the organizer, and erasing the team removes the message. */
  team: v.optional(nodeId),
  /** After this time, the message is dropped instead of sent. */
  expiresAt: v.optional(v.number()),
});
export type SingleMessage = v.InferOutput<typeof singleMessage>;

/** A recipient of a mailing, at her position in its order. The address and the text are looked up when it is sent. */
const mailingItem = v.object({ mailing: v.string(), position: v.string(), team: nodeId });
export type MailingItem = v.InferOutput<typeof mailingItem>;

const waiting = v.object({
  content: v.union([singleMessage, mailingItem]),
  /** The machine that sends it. */
  owner: nodeId,
  queuedAt: v.number(),
  dueAt: v.number(),
  attempts: v.number(),
  /** When it was refused in a way that may concern the sender. That refusal is not held against its recipient. */
  heldAt: v.optional(v.number()),
});
export type Waiting = v.InferOutput<typeof waiting>;

const mailing = v.object({
  id: v.string(),
  kind: v.picklist(MAILING_KINDS),
  /** Only an announcement has a subject and a text. */
  subject: v.string(),
  text: v.string(),
  /** The language for recipients who have none of their own. */
  language: v.string(),
  /** If given, only these teams get it. */
  teams: v.optional(listOf(nodeId)),
  owner: nodeId,
  createdAt: v.number(),
  recipients: v.number(),
  /** The contest's link when the mailing was created. A machine with a link of its own uses that. */
  link: v.string(),
  isCancelled: v.exactOptional(v.literal(true)),
});
export type Mailing = v.InferOutput<typeof mailing>;

/** Everyone up to the position `after` has been tried once. */
const progress = v.object({ after: v.string(), sent: v.number(), isAtEnd: v.boolean() });
export type Progress = v.InferOutput<typeof progress>;

/** The item is null for a single message. */
const failure = v.object({ team: nodeId, item: v.nullable(mailingItem), reason: v.string() });
export type Failure = v.InferOutput<typeof failure>;

const server = v.object({ server: v.string(), from: v.string(), username: v.string(), perMinute: v.number() });

export const MAIL = {
  /** It merges like its password, so that the two stay a pair. */
  "mail-server": {
    key: "mail/server",
    shape: json(server),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** The mail server must not open with a lost recovery key. */
  "mail-password": {
    key: "mail/password",
    shape: words,
    merge: "latest",
    isEscrowed: false,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** Encrypts the addresses in the links that decline announcements. */
  "mail-secret": {
    key: "mail/secret",
    shape: words,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** The reply with which the server refused the password. Servers ban an address that repeats a wrong one. */
  "mail-refusal": {
    key: "mail/refused-password",
    shape: words,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** A message that waits, by its machine and a number. */
  "mail-slot": {
    key: "mail/queue/",
    shape: json(waiting) as Shape<Waiting>,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: true,
    affectsGrades: false,
    teamOf: ({ content }: Waiting): NodeId | undefined => content.team,
  },
  mailing: {
    key: "mail/mailing/",
    shape: json(mailing) as Shape<Mailing>,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  /** By mailing. */
  "mail-progress": {
    key: "mail/progress/",
    shape: json(progress),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
  "mail-failure": {
    key: "mail/failure/",
    shape: json(failure) as Shape<Failure>,
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: true,
    isErasedWithPerson: true,
    affectsGrades: false,
    teamOf: ({ team }: Failure): NodeId => team,
  },
  /** By the id of a mailed link that has registered someone. */
  "used-link": {
    key: "used-link/",
    shape: text(v.literal("")),
    merge: "latest",
    isEscrowed: true,
    survivesReplacement: false,
    isErasedWithPerson: false,
    affectsGrades: false,
  },
} as const satisfies Record<string, Declaration>;
