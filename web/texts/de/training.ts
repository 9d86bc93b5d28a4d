import type { trainingTexts } from "../en/training.ts";
import type { Translation } from "../translated.ts";

export const training: Translation<typeof trainingTexts> = {
  title: (club) => `${club}: Training`,
  seen: "Die Veranstalter sehen dein Training, mit deinen Programmen.",
  seenOnNode:
    "Dieser Rechner bewertet sofort, auch offline. Beim nächsten Kontakt erhält der Rechner der Veranstalter deine Programme und bewertet sie erneut.",
  unavailable:
    "Das Training ist für die Mitglieder eines Clubs und kommt vom Rechner der Veranstalter. Mitglied wirst du am Ende deiner ersten Runde.",
  search: "Suchen",
  unsolvedOnly: "Nur ungelöste",
  progress: (solved, count) => `${solved} von ${count} gelöst`,
  none: "Keine Aufgaben. Sie kommen aus beendeten Runden und aus den Übungslisten der Veranstalter.",
  from: "Aus",
  states: {
    solved: "In einer Runde gelöst",
    upsolved: "Im Training gelöst",
    waiting: "Wartet auf die Bewertung",
    tried: "Versucht",
  },
  previous: "Zurück",
  next: "Weiter",
  all: "Alle Aufgaben",
  onTest: (test) => `bei Test ${test}`,
  partial: "(teilweise richtig)",
  local: "von den Veranstaltern noch nicht bewertet",
};
