import type { boardTexts } from "../en/board.ts";
import { pluralOf } from "../plural.ts";
import type { Translation } from "../translated.ts";

const plural = pluralOf("de");

export const board: Translation<typeof boardTexts> = {
  hiddenBoard: "Die Rangliste ist verborgen, bis die Leitung sie freigibt.",
  ownResults: "Eigene Ergebnisse ansehen",
  provisional: "Diese Ergebnisse sind vorläufig. Die Abschlusstests laufen nach dem Ende.",
  title: "Rangliste",
  name: "Name",
  searchName: "Namen suchen",
  favourites: "Favoriten",
  favourite: (team) => `Favorit: ${team}`,
  wall: "Beamer",
  rank: "Platz",
  points: "Punkte",
  nobody: "Keine Treffer.",
  first: "Zuerst gelöst",
  solved: "Gelöst",
  upsolved: "nachgelöst",
  after: (time) => `bei ${time},`,
  tries: (count) => plural(count, { one: "# Versuch", other: "# Versuche" }),
  pending: (count) => `${count} ausstehend`,
  legendSolved: "Nach 1 Fehlversuch gelöst",
  legendTried: "2 Fehlversuche",
  legendNoPoints: "Versucht, keine Punkte",
  legendPending: "Ausstehend oder eingefroren",
  frozen: "Die Rangliste ist eingefroren. Spätere Ergebnisse bleiben verborgen, bis die Leitung sie freigibt.",
  mayChange: "Die endgültigen Ergebnisse können sich noch ändern, weil Daten eingetroffen sind, die darin fehlen.",
  majority: {
    contestants: (confirmed: number, verdicts: number) =>
      `Eine Mehrheit der Teilnehmenden hat ${confirmed} von ${verdicts} Urteilen bestätigt.`,
    jurors: (confirmed: number, verdicts: number) =>
      `Eine Mehrheit der Juroren hat ${confirmed} von ${verdicts} Urteilen bestätigt.`,
    rest: "Ihre Rechner prüfen die übrigen nach, sobald die Tests öffentlich sind.",
    split: (count: number) =>
      `Urteile, bei denen die Wiederholungen keine Mehrheit ergaben: ${count}. Das ändert kein Ergebnis und beschuldigt niemanden.`,
    differing: (count: number) =>
      `Urteile, bei denen die Mehrheit ein anderes Ergebnis hatte als der Rechner der Veranstalter: ${count}. Das ändert kein Ergebnis und beschuldigt niemanden.`,
  },
  leftOpen: (what: string) => `Als die Ergebnisse endgültig wurden, war dies noch offen: ${what}.`,
  revised: (times: string) => `Die Veranstalter haben die endgültigen Ergebnisse überarbeitet: ${times}.`,
  wasAsleep:
    "Der Rechner der Veranstalter war zeitweise aus oder im Ruhezustand. Die anderen Rechner haben die Zeiten erfasst.",
  wasOutOfReach:
    "Der Rechner der Veranstalter war zeitweise nicht erreichbar. Die anderen Rechner haben die Zeiten erfasst.",
  dismissed: "Die Jury hat diese Einsendung verworfen. Sie zählt nicht.",
  moved: (from, to) => `Die Veranstalter haben diese Einsendung von ${from} auf ${to} verschoben.`,
  heldOut: {
    "not-finalized":
      "Diese Einsendung kam an, als die Ergebnisse schon endgültig waren. Sie zählt, wenn die Veranstalter sie erneut abschließen.",
    "not-started": "Diese Einsendung zählt nicht, weil die Bearbeitungszeit noch nicht begonnen hatte.",
    "too-many": "Diese Einsendung zählt nicht, weil das Limit für diese Aufgabe erreicht war.",
    "old-login": "Diese Einsendung zählt nicht, weil der verwendete Zugang zurückgesetzt worden war.",
  },
  notFinal: "Nicht endgültig. Letzte Aktualisierung:",
  final: "Diese Ergebnisse sind endgültig. Danke für die Teilnahme!",
  check: "So lassen sie sich prüfen",
  moment: "Wettbewerbszeit",
  at: (time) => `Bei ${time}`,
  backToNow: "Zurück zu live",
  play: "Wettbewerb abspielen",
  stop: "Stopp",
  attempts: "Versuche",
  noAttempts: "Noch nichts eingesendet.",
  summary: (rank, solved, minutes) => `Platz ${rank} · ${solved} gelöst · Strafzeit ${minutes}`,
  summaryPoints: (rank, points) => `Platz ${rank} · ${points} Punkte`,
  proof: "Nachweis",
  penalty: "Strafzeit",
  frozenSince: (time) =>
    `Die Rangliste wurde bei ${time} eingefroren. Spätere Ergebnisse bleiben verborgen, bis die Leitung sie freigibt.`,
  ghosts: {
    show: (name) => `Teams von ${name} anzeigen`,
    place: (rank, teams) => `Mit ihnen: Platz ${rank} von ${teams}`,
    ghost: "Geisterteam",
  },
  teams: {
    division: "Division",
    category: "Kategorie",
    organization: "Einrichtung",
    all: {
      division: "Alle Divisionen",
      category: "Alle Kategorien",
      organization: "Alle Einrichtungen",
    },
    overall: "Gesamtplatz",
    overallShort: "gesamt",
    noDivision: "Ohne Division",
    unofficial: "Außer Konkurrenz",
    revealed: (team, problem) => `${team}: Aufgabe ${problem} (außer Konkurrenz)`,
  },
  behind: "Verborgene Ergebnisse zeigen",
  behindMore: "Du siehst die verborgenen Ergebnisse. Zeige diesen Bildschirm nicht den Teilnehmenden.",
};
