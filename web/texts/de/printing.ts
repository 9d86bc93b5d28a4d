import type { printingTexts } from "../en/printing.ts";
import type { Translation } from "../translated.ts";

export const printing: Translation<typeof printingTexts> = {
  title: "Drucken",
  more: "Die Leitung druckt es aus und bringt es dir.",
  what: "Was gedruckt wird",
  text: "Text zum Drucken",
  submission: (problem, time) => `Einsendung zu ${problem}, ${time}`,
  tooLong: (count, limit) =>
    `Der Text hat ${count} Zeichen, erlaubt sind ${limit}. Drucke ihn in Teilen oder drucke eine Einsendung.`,
  send: "Ausdruck anfordern",
  sent: "Druckauftrag gesendet.",
  waiting: "Ausstehend",
  printed: "Gedruckt",
};
