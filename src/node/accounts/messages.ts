/**
 * The emails with a link that confirms a registration or resets a password. A stranger can cause one, so they contain
 * nothing that a stranger has typed.
 */
import { textsIn } from "../mail/index.ts";

/** How long each kind of link is valid. */
export const REGISTER_HOURS = 24;
export const RESET_HOURS = 2;

interface Message {
  readonly subject: string;
  readonly text: string;
}

interface Content {
  readonly language: string;
  /** The contest's name. */
  readonly contest: string;
  readonly link: string;
}

export function registerMessage({ language, contest, link }: Content): Message {
  const texts = textsIn(language);
  const paragraphs = [texts.registerLink(contest), link, texts.registerTerms(REGISTER_HOURS)];
  return { subject: texts.registerSubject(contest), text: `${paragraphs.join("\n\n")}\n` };
}

/** `othersCount` is the number of the address's accounts that get no link. */
export function resetMessage({ language, contest, link }: Content, name: string, othersCount: number): Message {
  const texts = textsIn(language);
  const others = othersCount === 0 ? [] : [texts.otherAccounts(othersCount)];
  const paragraphs = [texts.resetLink(name, contest), link, ...others, texts.resetTerms(RESET_HOURS)];
  return { subject: texts.resetSubject(contest), text: `${paragraphs.join("\n\n")}\n` };
}
