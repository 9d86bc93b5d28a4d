import type { thanksTexts } from "../en/thanks.ts";
import { pluralOf } from "../plural.ts";
import type { Translation } from "../translated.ts";

const plural = pluralOf("de");

export const thanks: Translation<typeof thanksTexts> = {
  more: "Eine Seite für den Beamer, mit Statistiken und einer Anleitung zum Prüfen der Ergebnisse.",
  open: "Abschlussseite öffnen",
  title: "Vielen Dank!",
  lead: (contest) => `${contest} wurde von den Rechnern der Teilnehmenden bewertet.`,
  teams: (count) => plural(count, { one: "Team", other: "Teams" }),
  submissions: (count) => plural(count, { one: "Einsendung", other: "Einsendungen" }),
  solved: (count) => plural(count, { one: "gelöste Aufgabe", other: "gelöste Aufgaben" }),
  machines: (count) => plural(count, { one: "bewertender Rechner", other: "bewertende Rechner" }),
  check: "Ergebnisse prüfen",
  checkMore: "Mit dem Archiv kann jeder den Wettbewerb offline prüfen:",
  winner: "Erster Platz",
  moreWinners: (count) => `Weitere auf dem ersten Platz: ${count}.`,
  print: "Drucken",
  back: "Zurück",
};
