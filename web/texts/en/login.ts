/** Signing in with a login of the roster. */
import { translated } from "../translated.ts";

export const loginTexts = translated("login", {
  lead: "Sign in with the login on your card.",
  username: "Username",
  password: "Password",
  signIn: "Sign in",
  signingIn: "Signing in…",
  without: "Join without a login",
  reset: "The organizers have reset your login. Sign in with the new password. Your submissions are kept.",
  drafts: {
    saved: "Your drafts are saved, and will be there on any device where you sign in.",
    waiting:
      "Your latest changes are saved only in this browser. They are sent when the organizer's computer can be reached, even after you sign out.",
    refused:
      "Some of your work is saved only in this browser, because the organizer's computer did not accept it. It may be too large.",
  },
  conflict:
    "This program was also changed on another device. The other version is under Earlier versions, the clock beside Run.",
  undelivered:
    "Some submissions have not been delivered yet. Leave this page open: it delivers them when the connection returns, even after you sign out.",
  signedOut: "You are signed out",
  signedOutMore:
    "The contest cannot be reached. Your work is safe on this computer, and the next person cannot open it. Leave this page open, and it will send your work when the connection returns.",
  notYou: "Not you?",
  blocked: "This browser is blocking site data",
  blockedMore: (site: string) =>
    `This page needs it to keep you signed in and to save your work. Allow cookies and site data for ${site} in the browser's settings, or use another browser.`,
  eviction: "Only this browser has the key that identifies you, and it may delete it after a week without a visit.",
  dates: {
    upcoming: (time: string) => `Starts ${time}`,
    running: (time: string) => `Due ${time}`,
    finished: (time: string) => `Ended ${time}`,
  },
  solved: (share: string) => `${share} solved`,
  wrong: "The username or the password is wrong.",
  other: (name: string, username: string) => `You are signed in as ${name}. Sign in as ${username} instead?`,
});
