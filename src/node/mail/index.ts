/**
 * Mail from the organizer to her contestants. The queue is on the desk, so a standby has it too.
 *
 * ```ts
 * await mail.configure({ server: "smtp.example.org:587", from: "cup@example.org", username, password });
 * await mail.send({ to: "ann@example.org", subject: "Your link", text });
 * ```
 */
export { Mail } from "./mail.ts";
export type { SingleMessage } from "./queue.ts";
export type { MailSettings } from "./server.ts";
