/** The mail server and the mailings. It is polled, because it changes with every message. */
import { resource } from "../../resource.ts";

export const mailReply = resource("mail", {});
