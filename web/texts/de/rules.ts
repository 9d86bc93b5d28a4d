import type { rulesTexts } from "../en/rules.ts";
import type { Translation } from "../translated.ts";

export const rules: Translation<typeof rulesTexts> = {
  icpc: "Die Rangfolge richtet sich nach gelösten Aufgaben, dann nach der Strafzeit.",
  penalty: (minutes) =>
    `Die Strafzeit einer gelösten Aufgabe ist die Minute der Lösung plus ${minutes} min für jeden Fehlversuch davor.`,
  compileCosts: "Ein Compilerfehler zählt als Fehlversuch.",
  compileFree: "Ein Compilerfehler kostet keine Strafzeit.",
  ioi: "Die Rangfolge richtet sich nach der Gesamtpunktzahl.",
  bestSubmission: "Bei jeder Aufgabe zählt deine beste Einsendung.",
  lastSubmission: "Bei jeder Aufgabe zählt deine letzte Einsendung, auch wenn eine frühere besser war.",
  lastCompiled: "Bei jeder Aufgabe zählt deine letzte kompilierbare Einsendung, auch wenn eine frühere besser war.",
  feedback: {
    verdict: "Du siehst das Ergebnis, aber nicht, welcher geheime Test fehlschlug.",
    samples:
      "Während des Wettbewerbs laufen Programme nur auf den Beispielen. Die geheimen Tests entscheiden nach dem Ende.",
  },
  bestGroups: "Bei jeder Teilaufgabe zählt dein bestes Ergebnis aus allen Einsendungen.",
  noFreeze: "Die Rangliste wird nicht eingefroren.",
  freeze: (minutes) => `Die Rangliste wird ${minutes} min vor dem Ende eingefroren.`,
  interval: (seconds) => `Zwischen zwei Einsendungen musst du ${seconds} s warten.`,
  language: "Sprache",
  compiler: "Compiler und Optionen",
  limits: "Limits",
  time: "Zeit",
  memory: "Speicher",
  source: "Codegröße",
  submissions: "Einsendungen",
  unlimited: "Unbegrenzt",
  judging: "Wer bewertet",
  levels: {
    solvers:
      "Die Rechner der Leitung bewerten eine Aufgabe, bis drei Teilnehmende mit eigenem dikast sie gelöst haben. Dann bewerten auch die Rechner aller, die sie gelöst haben. Andere können deinen Code nur bei Aufgaben lesen, die sie selbst gelöst haben.",
    organizers:
      "Nur die Rechner der Leitung bewerten. Andere können während des Wettbewerbs weder deinen Code noch die geheimen Testfälle lesen.",
    open: "In diesem Wettbewerb ist nichts geheim: Die Rechner der anderen erhalten deinen Code und die Testfälle. Sie anzusehen ist Betrug.",
  },
  rounded:
    "Du siehst nur die Ergebnisse der Beispiele. Zeit und Speicher werden auf ein Zehntel des Limits aufgerundet.",
  finalTests: (labels) =>
    `Diese Aufgaben werden mit Vortests bewertet; nach dem Ende entscheiden die Abschlusstests: ${labels}.`,
};
