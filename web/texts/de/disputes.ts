import type { disputeTexts } from "../en/disputes.ts";
import { pluralOf } from "../plural.ts";
import type { Translation } from "../translated.ts";

const plural = pluralOf("de");

export const disputes: Translation<typeof disputeTexts> = {
  notAllowed: "Gegen dieses Ergebnis ist hier kein Einspruch möglich. Frag die Leitung, wenn es dir falsch erscheint.",
  open: "Einspruch",
  title: "Einspruch gegen dieses Ergebnis",
  more: "Ein Rechner der Leitung oder zufällig gewählte andere Rechner bewerten deine Einsendung neu.",
  left: (count) => `Du hast noch ${plural(count, { one: "# Einspruch", other: "# Einsprüche" })}.`,
  reason: "Begründung",
  send: "Einspruch senden",
  sent: "Einspruch gesendet. Deine Einsendung wird neu bewertet.",
  confirmation: {
    unconfirmed: "Bisher von keinem Rechner der Leitung bestätigt.",
    confirmed: "Von einem Rechner der Leitung bestätigt.",
    corrected: "Ein Rechner der Leitung hat diese Einsendung neu bewertet und das Ergebnis korrigiert.",
  },
  states: {
    waiting: "Einspruch: wartet auf ein Gremium",
    hearing: "Einspruch: wird neu bewertet",
    upheld: "Einspruch: Ergebnis bestätigt",
    overturned: "Einspruch: Ergebnis geändert",
    undecided: "Einspruch: keine Entscheidung",
  },
};
