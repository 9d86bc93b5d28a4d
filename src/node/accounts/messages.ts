/** The messages that carry a link. A stranger can cause one, so they contain nothing that a stranger has typed. */

export const REGISTER_HOURS = 24;
export const RESET_HOURS = 2;

interface Message {
  readonly subject: string;
  readonly text: string;
}

export function registerMessage(contest: string, link: string): Message {
  return {
    subject: `Confirm your address for ${contest}`,
    text: [
      `To register for ${contest}, open this link and choose your name:`,
      link,
      `It works once, for ${REGISTER_HOURS} hours. If you did not ask for it, ignore this message: no account is made.\n`,
    ].join("\n\n"),
  };
}

/** `othersCount` is the number of the address's accounts that get no link. */
export function resetMessage(contest: string, name: string, link: string, othersCount: number): Message {
  return {
    subject: `Reset your password for ${contest}`,
    text: [
      `This address belongs to ${name} in ${contest}. To get a new password, open this link:`,
      link,
      ...(othersCount === 0 ? [] : [`For ${othersCount} more of this address's accounts, ask the organizers.`]),
      `The link works once, for ${RESET_HOURS} hours. If you did not ask for it, ignore this message: your password stays as it is.\n`,
    ].join("\n\n"),
  };
}
