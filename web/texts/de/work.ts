import type { workTexts } from "../en/work.ts";
import type { Translation } from "../translated.ts";

export const work: Translation<typeof workTexts> = {
  codeKept: "Dein Code wurde beibehalten.",
  openDraft: (language) => `Deinen ${language}-Entwurf öffnen`,
  useTemplate: (language) => `Mit der ${language}-Vorlage beginnen`,
  otherDevice: "Dieses Programm wurde auch auf einem anderen Gerät geändert.",
  loadOther: "Diese Version laden",
  keepMine: "Meine behalten",
  passed: "Bestanden",
  notSubmitted: "Dieses Programm ist noch nicht eingesendet.",
  submitNow: "Jetzt einsenden",
  endsSoon: "Die Zeit ist fast um.",
  unsubmitted: "Das hast du noch nicht eingesendet:",
  signOutAnyway: "Trotzdem abmelden?",
  unreadComments: (count) => `Ungelesene Kommentare: ${count}`,
  punctuation: (line) =>
    `Zeile ${line} enthält ein typografisches Anführungszeichen oder einen langen Strich. Das funktioniert im Code nicht.`,
  invisible: (line) => `Zeile ${line} enthält ein unsichtbares Zeichen oder ein ungewöhnliches Leerzeichen.`,
  fixAll: (count) => `Alle korrigieren (${count})`,
};
