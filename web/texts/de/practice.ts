import type { practiceTexts } from "../en/practice.ts";
import type { Translation } from "../translated.ts";

export const practice: Translation<typeof practiceTexts> = {
  title: "Übung",
  intro: "Dies ist ein archivierter Wettbewerb. Deine Einsendungen werden ohne Netzwerk auf diesem Rechner bewertet.",
  virtual: "Virtuelle Teilnahme",
  virtualMore: (duration) =>
    `Du hast ${duration} Zeit. Die echten Teams erscheinen zu ihren ursprünglichen Zeiten in der Rangliste, und du mitten unter ihnen.`,
  name: "Dein Name in der Rangliste",
  start: "Virtuelle Teilnahme starten",
  startAgain: "Neu starten",
  running: "Deine virtuelle Teilnahme läuft. Testfälle, Lösungen und Besprechungen sind bis zu ihrem Ende verborgen.",
  finished: "Deine virtuelle Teilnahme ist vorbei. Die Rangliste zeigt deinen Platz unter den echten Teams.",
  end: "Jetzt beenden",
  endQuestion: "Virtuelle Teilnahme beenden?",
  endMore: "Spätere Einsendungen gelten als Übung. Du kannst sie nicht fortsetzen.",
  upsolve: "Nachlösen",
  upsolveMore: "Löse die Aufgaben ohne Uhr. Ein fehlgeschlagener Test zeigt seine Eingabe und die erwartete Antwort.",
  solve: "Lösen",
  solutions: "Lösungen",
  editorial: "Lösungsbesprechung",
  noEditorial: "Die Jury hat zu dieser Aufgabe keine Besprechung veröffentlicht.",
  noSolutions: "Die Jury hat zu dieser Aufgabe keine Lösungen veröffentlicht.",
  unreachable:
    "Die Besprechung und die Musterlösungen liegen auf dem Rechner der Veranstalter, der nicht erreichbar ist.",
  omitted: (count) => `Langsamere Lösungen, die nicht aufgeführt sind: ${count}.`,
  author: "Von",
  reference: "Musterlösung",
  expected: "Erwartete Antwort",
  loadingTest: "Dieser Test wird erneut ausgeführt…",
  truncated: "Von langen Texten wird nur der Anfang gezeigt.",
};
