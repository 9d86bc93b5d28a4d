/** Lets unattended machines fetch their invites from a sage, with a secret that both have in a file. */
export { type Enroller, requestInvite, serveEnrollment } from "./exchange.ts";
export { createSecretIfMissing, readSecret } from "./secret-file.ts";
