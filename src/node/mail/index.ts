/**
 * Mail from the organizer to her contestants (docs/guides/mail.md). The queue is on the desk, so another of her
 * machines can continue it.
 *
 * ```ts
 * await mail.configure({ server: "smtp.example.org:587", from: "cup@example.org", username, password });
 * await mail.send({ to: "ann@example.org", subject: "Your link", text });
 * ```
 */
export { Mail, type MailingRequest } from "./mail.ts";
export { type Mailing, type MailingItem, MailQueue, type SingleMessage } from "./queue.ts";
export type { MailSettings } from "./server.ts";
export { recipientAt } from "./recipients.ts";
export { readServerFile } from "./server-file.ts";
export { textsIn } from "./texts/index.ts";
