import type { outcomeTexts } from "../en/outcome.ts";
import type { Translation } from "../translated.ts";

export const outcome: Translation<typeof outcomeTexts> = {
  marked: (points) => `Deine Lehrkraft hat für diese Aufgabe ${points} Punkte gegeben. Diese Bewertung zählt.`,
  why: {
    compileError: "Dein Programm ließ sich nicht kompilieren, daher lief kein Test.",
    sample: "Dein Programm scheitert an einem Beispiel.",
    samplesOnly: "Bisher liefen nur die Beispiele. Die Punkte ergeben sich nach dem Ende aus den verdeckten Tests.",
    pretests: "Nach dem Ende laufen weitere Tests, die dieses Ergebnis ändern können.",
    passed: "Dein Programm löst diese Aufgabe.",
    hidden: "Dein Programm besteht nicht alle Tests der Jury.",
    counted: (passed, total) =>
      `Bestandene verdeckte Tests: ${passed} von ${total}. Jeder bringt denselben Anteil der Punkte.`,
  },
  next: {
    compileError: "Behebe den ersten Fehler unten und führe das Programm dann aus.",
    sample: "Behebe das zuerst und führe das Programm aus, bevor du erneut einsendest.",
    ownTests: "Probiere eigene Eingaben aus, etwa die kleinste und die größte.",
    WA: "Suche einen Fall, den die Beispiele nicht abdecken, etwa die kleinste oder größte Eingabe, und führe dein Programm damit aus.",
    TLE: "Es ist bei einem Test zu langsam. Führe es mit der größten erlaubten Eingabe aus und suche eine Endlosschleife oder ein schnelleres Verfahren.",
    MLE: "Es braucht bei einem Test zu viel Speicher. Führe es mit der größten erlaubten Eingabe aus und speichere weniger.",
    RE: "Es stürzt bei einem Test ab. Suche einen ungültigen Index oder eine Division durch null. Mit einer solchen Eingabe zeigt dir das Ausführen die Zeile.",
    OLE: "Es gibt bei einem Test zu viel aus. Suche eine Endlosschleife oder Debug-Ausgaben.",
  },
  summary: {
    title: "Dein Ergebnis",
    rank: (rank) => `Platz ${rank}`,
    solved: (solved, total) => `${solved} von ${total} gelöst`,
    undelivered:
      "Das ist nicht endgültig: Einige deiner Einsendungen sind noch nicht angekommen. Lass diese Seite offen.",
    hiddenTests: "Das ist nicht endgültig: Die verdeckten Tests sind noch nicht fertig.",
    teacher: "Deine Lehrkraft kann diese Punkte noch ändern.",
    provisional: "Das kann sich noch ändern, bis die Veranstalter die Ergebnisse abschließen.",
    claimed:
      "Eine Abgabe wurde rechtzeitig abgeschickt, kam aber erst nach dem Ende an. Ob sie zählt, ist noch nicht entschieden.",
    final: "Die Veranstalter haben dieses Ergebnis abgeschlossen.",
    practice:
      "Zum Üben öffne unten eine Aufgabe und sende wie bisher ein. Das ändert die Rangliste nicht. In einem Club sehen die Veranstalter dein Training.",
    practiceInClass:
      "Zum Üben öffne unten eine Aufgabe und sende wie bisher ein. Deine Lehrkraft entscheidet, ob späte Abgaben zählen.",
  },
};
