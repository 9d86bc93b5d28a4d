/** The texts of messages. Each takes names as they are, because a message is plain text. */

export const en = {
  greeting: (name: string) => `Hello ${name},`,
  loginSubject: (contest: string) => `Your login for ${contest}`,
  login: (contest: string) => `This is your login for ${contest}. Keep it to yourself.`,
  username: "Username",
  password: "Password",
  loginLink: "This link signs you in:",
  resultSubject: (contest: string) => `Your result in ${contest}`,
  result: (contest: string) => `The scoreboard of ${contest} is final.`,
  rank: "Rank",
  rankIn: (division: string) => `Rank in ${division}`,
  unofficial: "You took part unofficially, and so have no rank.",
  solved: "Solved",
  penalty: "Penalty",
  points: "Points",
  resultLink: "The whole scoreboard:",
  declineLink: "To get no more announcements:",
  declineQuestion: (contest: string) => `Do you want to stop the announcements of ${contest}?`,
  decline: "Unsubscribe",
  declined: "You will get no more announcements. Logins and results are still sent.",
  registerSubject: (contest: string) => `Confirm your address for ${contest}`,
  registerLink: (contest: string) => `To register for ${contest}, open this link and choose your name:`,
  registerTerms: (hours: number) =>
    `It works once, for ${hours} hours. If you did not ask for it, ignore this message: no account is made.`,
  resetSubject: (contest: string) => `Reset your password for ${contest}`,
  resetLink: (name: string, contest: string) =>
    `This address belongs to ${name} in ${contest}. To get a new password, open this link:`,
  otherAccounts: (count: number) => `For ${count} more of this address's accounts, ask the organizers.`,
  resetTerms: (hours: number) =>
    `The link works once, for ${hours} hours. If you did not ask for it, ignore this message: your password stays as it is.`,
};

export type MailTexts = typeof en;
