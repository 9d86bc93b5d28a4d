/** The organizer's SMTP server, as she names it on the page or in a file. */
import { isIPv4, isIPv6 } from "node:net";
import { DEFAULT_PER_MINUTE } from "../../api/views/index.ts";
import { readAddress } from "../../classroom/rules/roster/index.ts";
import { TeamError } from "../roster/index.ts";

export interface MailSettings {
  /** Such as `smtp.example.org:587` or `smtps://smtp.example.org:2465`. */
  readonly server: string;
  /** The sender's address. */
  readonly from: string;
  readonly username?: string | undefined;
  readonly password?: string | undefined;
  /** How many messages may be sent in a minute. */
  readonly perMinute?: number | undefined;
}

export interface Endpoint {
  readonly host: string;
  readonly port: number;
  /** `implicit` starts with TLS (RFC 8314), and `starttls` gives up unless it can switch to it (RFC 3207). */
  readonly security: "implicit" | "starttls" | "none";
}

export const PER_MINUTE_MAX = 60_000;
export const CREDENTIAL_CHARACTERS_MAX = 400;
const SUBMISSION_PORT = 587;
const IMPLICIT_TLS_PORT = 465;
/** Captures the optional scheme, a name or a bracketed IPv6 address, and the optional port. */
const SERVER = /^(?:(smtps?):\/\/)?(?:([a-z\d][a-z\d.-]{0,252})|\[([\da-f:.]{2,45})\])(?::(\d{1,5}))?\/?$/;

export function invalidSettings(message: string): TeamError {
  return new TeamError("DIKAST_MAIL_SETTINGS", message);
}

/** @throws TeamError, which does not repeat the text, because a pasted URL may have a password in it */
export function endpointOf(server: string): Endpoint {
  const [, scheme, name, ipv6 = "", digits] = SERVER.exec(server.trim().toLowerCase()) ?? [];
  const port = Number(digits ?? (scheme === "smtps" ? IMPLICIT_TLS_PORT : SUBMISSION_PORT));
  const hasHost = name !== undefined || isIPv6(ipv6);
  if (!hasHost || port === 0 || port > 65_535)
    throw invalidSettings("the mail server must be a name with a port, such as smtp.example.org:587");

  const host = name ?? ipv6;
  if (scheme === "smtps" || port === IMPLICIT_TLS_PORT) return { host, port, security: "implicit" };
  // A resolver could answer anything for the name, so the address stands in for it.
  if (host === "localhost") return { host: "127.0.0.1", port, security: "none" };
  const isLoopback = host === "::1" || (isIPv4(host) && host.startsWith("127."));
  return { host, port, security: isLoopback ? "none" : "starttls" };
}

/** Valid settings, with their defaults filled in. */
export interface CheckedSettings extends MailSettings {
  readonly username: string;
  readonly password: string;
  readonly perMinute: number;
}

/** @throws TeamError */
export function checkedSettings(settings: MailSettings): CheckedSettings {
  const { password = "", perMinute = DEFAULT_PER_MINUTE } = settings;
  const [server, username] = [settings.server.trim(), settings.username?.trim() ?? ""];
  // This throws if the server's name is invalid.
  endpointOf(server);

  const from = readAddress(settings.from);
  if (from === undefined) throw invalidSettings("the sender must be one address, such as contest@example.org");
  if ((username === "") !== (password === ""))
    throw invalidSettings("give both a username and a password for the mail server, or neither");
  if ([username, password].some((text) => text.length > CREDENTIAL_CHARACTERS_MAX || /\p{Cc}/u.test(text)))
    throw invalidSettings(`a username or password must be one line of at most ${CREDENTIAL_CHARACTERS_MAX} characters`);
  if (!Number.isInteger(perMinute) || perMinute < 1 || perMinute > PER_MINUTE_MAX)
    throw invalidSettings(`the messages per minute must be a whole number from 1 to ${PER_MINUTE_MAX}`);
  return { server, from, username, password, perMinute };
}
