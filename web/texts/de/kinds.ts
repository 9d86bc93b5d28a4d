import type { kindsTexts } from "../en/kinds.ts";
import type { Translation } from "../translated.ts";

export const kinds: Translation<typeof kindsTexts> = {
  answers: "Antworten",
  editor: "Editor",
  intro: (example) =>
    `Lade die Eingaben herunter und lade eine oder mehrere Antworten oder ein Zip-Archiv hoch. Benenne jede Antwort nach ihrer Eingabe, etwa ${example}.`,
  downloadAll: "Alle Eingaben herunterladen",
  choose: "Dateien oder Zip wählen",
  drop: "Antworten hier ablegen",
  input: "Eingabe",
  answer: "Antwort",
  best: "Dein Bestwert",
  chooseFor: (test) => `Antwort für Test ${test} wählen`,
  chooseOne: "Datei wählen",
  remove: (test) => `Antwort für Test ${test} entfernen`,
  leftOut: (files) => `Diese Dateien gehören zu keinem Test und werden ausgelassen: ${files}`,
  unreadable: (file) =>
    `${file} ist nicht lesbar. Die Datei ist vielleicht beschädigt, passwortgeschützt oder ungewöhnlich komprimiert.`,
  twice: (first, second, test) => `${first} und ${second} beantworten beide Test ${test}.`,
  tooLarge: (file, limit) => `${file} überschreitet das Limit von ${limit}.`,
  tooMuch: (limit) =>
    `Die Antworten sind zu groß für eine Einsendung. Sende sie in mehreren Teilen ein; jeder darf komprimiert ${limit} groß sein.`,
  none: (example) => `Keine Datei gehört zu einem Test. Benenne jede Antwort nach ihrer Eingabe, etwa ${example}.`,
  byTest: "Ergebnis je Test",
  average: "Der Wert ist der Durchschnitt über alle Tests.",
  ruleOutput: (labels) => `Aufgaben nur mit Ausgabe: ${labels}. Du sendest Antwortdateien statt eines Programms ein.`,
  ruleCombined: "Bei solchen Aufgaben zählt für jeden Test deine beste Antwort aus allen Einsendungen.",
  ruleAllAtOnce: "Bei solchen Aufgaben muss eine Einsendung alle Tests richtig beantworten.",
  ruleMax: (labels) =>
    `${labels}: Jeder Test bringt einen gleichen Anteil der Punkte, multipliziert mit deinem Wert ÷ dem höchsten Wert aller Teilnehmenden.`,
  ruleMin: (labels) =>
    `${labels}: Jeder Test bringt einen gleichen Anteil der Punkte, multipliziert mit dem niedrigsten Wert aller Teilnehmenden ÷ deinem Wert.`,
  ruleLast:
    "Bei Optimierungsaufgaben bringt ein nicht bestandener Test nichts. Von deinen Programmen zählt das letzte, das kompiliert, auch wenn es schlechter ist. Deine Punkte ändern sich, wenn andere besser werden, aber nicht durch Einsendungen, die die eingefrorene Rangliste verbirgt.",
  ruleAverage:
    "Bis zu den Abschlusstests wird nur der Durchschnitt deiner Werte verglichen, damit die Tests geheim bleiben.",
  rankTime: "Die Rangfolge richtet sich nach gelösten Aufgaben, dann nach der Gesamtlaufzeit, dann nach der Strafzeit.",
  rankMemory:
    "Die Rangfolge richtet sich nach gelösten Aufgaben, dann nach dem Gesamtspeicher, dann nach der Strafzeit.",
  tieTime: "Bei Gleichstand entscheidet die Zahl der vollständig gelösten Aufgaben, dann die Gesamtlaufzeit.",
  tieMemory: "Bei Gleichstand entscheidet die Zahl der vollständig gelösten Aufgaben, dann der Gesamtspeicher.",
  formulaTime:
    "Die Laufzeit einer Lösung ist die ihres langsamsten Tests. Je Aufgabe zählt deine schnellste vollständige Lösung, und diese Zeiten werden addiert. Sie ergeben sich aus den ausgeführten Befehlen, sind also auf jedem Rechner gleich, und keine Sprache erhält einen Rabatt.",
  formulaMemory:
    "Der Speicher einer Lösung ist ihr Höchstwert über alle Tests. Je Aufgabe zählt deine sparsamste vollständige Lösung, und diese Werte werden addiert. Sie sind auf jedem Rechner gleich.",
  improve: "Du kannst eine gelöste Aufgabe ohne Strafzeit erneut einsenden, um dich zu verbessern.",
  exact: "Der genaue Wert einer vollständigen Lösung ist öffentlich und wird nicht gerundet.",
};
