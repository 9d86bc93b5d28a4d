/**
 * The requests with which a browser registers by email or resets its password, and the replies
 * (docs/internals/people.md). Both begin with a `link` that the organizer's machine mails to the address.
 *
 * A request is encrypted for the organizers, and its reply is encrypted with `replyKey`, so a contestant's node that
 * passes them on can read neither.
 */
import { bytes, list, literal, type ShapeOf, struct, text, union } from "./codec.ts";
import type { Manifest } from "./messages/manifest.ts";
import { DIVISION_CHOICE_CHARACTERS_MAX, DIVISION_CHOICES_MAX } from "./messages/registration.ts";

export const ACCOUNT_REQUEST_BYTES_MAX = 6 * 1024;
/** A hundred divisions make the largest reply. */
export const ACCOUNT_REPLY_BYTES_MAX = 16 * 1024;
export const LINK_CHARACTERS_MAX = 1_000;

const link = text(LINK_CHARACTERS_MAX);
const division = text(DIVISION_CHOICE_CHARACTERS_MAX);

const accountAction = union(
  /** The message offers a new password if the address has an account, and otherwise a registration. */
  struct({ type: literal("send-link"), address: text(300), language: text(8) }),
  /** Changes nothing, because mail scanners open links too. */
  struct({ type: literal("read-link"), link }),
  struct({ type: literal("register"), link, name: text(200), division }),
  struct({ type: literal("reset"), link }),
);
export type AccountAction = ShapeOf<typeof accountAction>;

export const accountRequest = struct({ action: accountAction, replyKey: bytes(32, 32) });

export const accountReply = union(
  struct({ type: literal("sent") }),
  struct({ type: literal("may-register"), address: text(300), divisions: list(division, DIVISION_CHOICES_MAX) }),
  struct({ type: literal("may-reset"), name: text(200) }),
  struct({ type: literal("login"), username: text(200), password: text(200) }),
  struct({ type: literal("refused"), code: text(64), reason: text(500) }),
);
export type AccountReply = ShapeOf<typeof accountReply>;

/**
 * `registration: email` is signed as an allow list with no one on it. Even a sage of an earlier release then admits
 * only the teams that the organizer's machines enroll.
 */
export function needsConfirmedAddress({
  policy,
  allowed,
}: Pick<Manifest["registration"], "policy" | "allowed">): boolean {
  return policy === "allow-list" && allowed.length === 0;
}
