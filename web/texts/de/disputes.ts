import type { disputeTexts } from "../en/disputes.ts";
import { pluralOf } from "../plural.ts";
import type { Translation } from "../translated.ts";

const plural = pluralOf("de");

export const disputes: Translation<typeof disputeTexts> = {
  notAllowed: "Gegen dieses Ergebnis ist hier kein Einspruch möglich. Frag die Leitung, wenn es dir falsch erscheint.",
  open: "Einspruch",
  title: "Einspruch gegen dieses Ergebnis",
  more: "Zufällig gewählte andere Rechner bewerten deine Einsendung neu. Ihr Ergebnis ist endgültig.",
  left: (count) => `Du hast noch ${plural(count, { one: "# Einspruch", other: "# Einsprüche" })}.`,
  reason: "Begründung",
  send: "Einspruch senden",
  sent: "Einspruch gesendet. Deine Einsendung wird neu bewertet.",
  states: {
    waiting: "Einspruch: wartet auf ein Gremium",
    hearing: "Einspruch: wird neu bewertet",
    upheld: "Einspruch: Ergebnis bestätigt",
    overturned: "Einspruch: Ergebnis geändert",
    undecided: "Einspruch: keine Entscheidung",
  },
};
