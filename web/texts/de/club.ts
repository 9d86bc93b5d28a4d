import type { clubTexts } from "../en/club.ts";
import type { Translation } from "../translated.ts";

export const club: Translation<typeof clubTexts> = {
  standings: "Saisonwertung",
  title: (club) => `${club}: Saisonwertung`,
  rounds: "Deine Runden",
  programs: "Deine Programme",
  goTo: (round) => `Weiter zu ${round}`,
  joinWithLink: (round) => `Tritt ${round} über den Link bei`,
  isOver: "Diese Runde ist vorbei.",
  rank: "Platz",
  member: "Mitglied",
  solved: "Gelöst",
  points: "Punkte",
  penalty: "Strafzeit",
  ratings: "Ratings",
  rating: "Rating",
  curve: "Verlauf",
  ratingsMore:
    "Alle beginnen bei 1500. Der Platz eines Teams zählt für seine Mitglieder, und eine verpasste Runde kostet nichts.",
  noRounds: "Die Wertung erscheint nach der ersten Runde.",
  unavailable: "Die Wertung kommt vom Rechner der Veranstalter, und es gibt sie nur für die Runden eines Clubs.",
  best: (count) =>
    count === 1 ? "Die beste Runde jedes Mitglieds zählt." : `Die besten ${count} Runden jedes Mitglieds zählen.`,
  hidden: (round) => `${round} zählt, sobald die Rangliste aufgedeckt ist.`,
  cut: (count) => `Von ${count} Mitgliedern werden nur die besten gezeigt.`,
  lead: "Mitglieder melden sich mit Name und Passwort an. Wenn du deines vergessen hast, frage die Veranstalter.",
};
