/** Gives a contest the mail server that `--smtp-file` names. */
import { expectError } from "../../system/errors/index.ts";
import { readServerFile } from "../node/mail/index.ts";
import type { RunningNode } from "../node/runtime/index.ts";

/** A contest runs without mail, so a faulty file is only a warning. A standby gets the server from the main machine. */
export async function applyMailFile(
  { settings, organizing }: RunningNode,
  warn: (text: string) => void,
): Promise<void> {
  if (!organizing.isOrganizer) return;
  try {
    await organizing.mail.adopt(await readServerFile(settings.smtpFile));
  } catch (error) {
    expectError(error, "DIKAST_MAIL_SETTINGS");
    warn(`ignored the mail settings in ${settings.smtpFile}: ${(error as Error).message}`);
  }
}
