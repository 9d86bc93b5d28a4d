/** What a mail server's reply means for a message (RFC 5321, section 4.2). */

export interface Refusal {
  /**
   * - `deferred`: this message may be accepted later.
   * - `rejected`: it never will be.
   * - `unavailable`: no message can be sent now, so this one keeps its place.
   */
  readonly type: "deferred" | "rejected" | "unavailable";
  /** One line, without any address. */
  readonly reason: string;
}

export type Outcome = { readonly type: "accepted" } | Refusal;

/** The fields that nodemailer gives its errors. */
export interface SmtpFailure {
  readonly message: string;
  readonly code?: string | undefined;
  readonly command?: string | undefined;
  readonly response?: string | undefined;
  readonly responseCode?: number | undefined;
}

const REASON_CHARACTERS_MAX = 200;
/** These replies concern the sender's account at any step. Only the start counts: the rest may quote a stranger. */
const ABOUT_ACCOUNT = [
  // The server asks for a login or for TLS (RFC 4954, RFC 3207).
  /^530\b/,
  // Gmail's daily limit.
  /^5\d\d[ -]5\.4\.5\b/,
  // Microsoft 365's daily limit, and its refusals of a sender.
  /^554[ -]5\.2\.0 STOREDRV\.Submission\.Exception:SubmissionQuotaExceeded/,
  /^5\d\d[ -]5\.2\.25[1-5]\b/,
];

export function refusalOf({ message, code, command, response = "", responseCode }: SmtpFailure): Refusal {
  const isAboutAccount = ABOUT_ACCOUNT.some((pattern) => pattern.test(response));
  const isAboutMessage = (command === "RCPT TO" || command === "DATA") && !isAboutAccount;
  if (isAboutMessage && responseCode !== undefined)
    return { type: responseCode >= 500 ? "rejected" : "deferred", reason: reasonIn(response) };
  // nodemailer has refused the recipient without asking the server. Waiting would hold up the queue forever.
  if (code === "EENVELOPE" && command === "API") return { type: "rejected", reason: reasonIn(message) };

  if (code === "EAUTH") return unavailable(`the server refused the login: ${response || message}`);
  if (command === "MAIL FROM") return unavailable(`the server refused the sender: ${response || message}`);
  if (code === "ETLS") return unavailable(`the connection could not be encrypted: ${message}`);
  return unavailable(message);
}

function unavailable(text: string): Refusal {
  return { type: "unavailable", reason: reasonIn(text) };
}

/**
 * Makes one short line without addresses. Servers quote the recipient, and a reason is shown to the organizer in places
 * that reach exports and the log file.
 */
function reasonIn(text: string): string {
  const words = text.slice(0, 10 * REASON_CHARACTERS_MAX).split(/[\s\p{C}]+/u);
  const line = words.map((word) => (word.includes("@") ? "(address)" : word)).join(" ");
  return line.trim().slice(0, REASON_CHARACTERS_MAX).toWellFormed();
}
