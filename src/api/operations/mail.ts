/**
 * Operations for mail to the contestants (docs/guides/mail.md).
 *
 * Each row is a contract (`operation.ts`). `allow` lists the roles that may call it, and `when: "online"` means that
 * the contest must be running on this machine. A mailing is one message to many teams: their logins, an announcement or
 * their results.
 */
import * as v from "valibot";
import { ADDRESS_CHARACTERS_MAX, MAIL_LANGUAGES } from "../../classroom/rules/roster/index.ts";
import {
  ANNOUNCEMENT_CHARACTERS_MAX,
  MAILING_KINDS,
  MAILING_TEAMS_MAX,
  type MailingPreview,
  type MailStatus,
  SUBJECT_CHARACTERS_MAX,
} from "../views/index.ts";
import { type Contracts, typed } from "./operation.ts";
import { line } from "./roster.ts";
import { nodeId, text } from "./schemas.ts";

const status = typed<{ type: "mail" } & MailStatus>();
export const mailingId = v.pipe(v.string(), v.regex(/^[\da-f]{12}$/, "must be the id of a mailing"));
// Without `teams`, a mailing goes to everyone. `subject` and `text` are an announcement's.
const mailing = {
  kind: v.picklist(MAILING_KINDS),
  subject: v.optional(line(SUBJECT_CHARACTERS_MAX), ""),
  text: v.optional(text(ANNOUNCEMENT_CHARACTERS_MAX), ""),
  language: v.optional(v.pipe(v.picklist(MAIL_LANGUAGES), v.description("For those who have none.")), "en"),
  teams: v.optional(v.pipe(v.array(nodeId), v.minLength(1), v.maxLength(MAILING_TEAMS_MAX))),
};

export const MAIL_OPERATIONS = {
  mail: { reply: status, allow: ["organizer"] },
  /** Sends a test message, and turns mail on if the server accepts it. Without a password, the present one is kept. */
  "mail-setup": {
    request: v.object({
      server: text(300),
      from: text(ADDRESS_CHARACTERS_MAX),
      username: v.optional(v.string()),
      password: v.optional(v.string()),
      perMinute: v.optional(v.number()),
      testTo: v.optional(text(ADDRESS_CHARACTERS_MAX)),
    }),
    reply: typed<{ type: "mail"; testedWith: string } & MailStatus>(),
    allow: ["organizer"],
    when: "online",
  },
  "mail-rate": { request: v.object({ perMinute: v.number() }), reply: status, allow: ["organizer"], when: "online" },
  /** Forgets the server and its password. What is in the queue waits. */
  "mail-off": { reply: status, allow: ["organizer"] },
  /** One message of a mailing, and how many would get it. It sends nothing. */
  "mail-preview": {
    request: v.object(mailing),
    reply: typed<{ type: "mail-preview" } & MailingPreview>(),
    allow: ["organizer"],
    when: "online",
  },
  /** `id` comes from the preview. */
  "mail-send": {
    request: v.object({ id: mailingId, ...mailing }),
    reply: status,
    allow: ["organizer"],
    when: "online",
  },
  "mail-cancel": { request: v.object({ id: mailingId }), reply: status, allow: ["organizer"] },
} satisfies Contracts;
