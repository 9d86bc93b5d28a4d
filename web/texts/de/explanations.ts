import type { explanationTexts } from "../en/explanations.ts";
import type { Translation } from "../translated.ts";

export const explanations: Translation<typeof explanationTexts> = {
  checker: {
    secret:
      "Der Checker ist geheim, daher wurde deine Ausgabe mit der Beispielausgabe verglichen. Eine andere Antwort kann auch richtig sein.",
    "output-short": ({ line, expected }) => `Zeile ${line}: Deine Ausgabe endet, erwartet wurde aber ${expected}.`,
    "output-long": ({ line, got }) => `Zeile ${line}: Deine Ausgabe sollte enden, geht aber mit ${got} weiter.`,
    "space-differs": ({ line }) => `Zeile ${line}: Leerzeichen oder Zeilenumbrüche weichen ab.`,
    "space-extra": ({ line }) => `Zeile ${line}: Zu viele Leerzeichen oder Zeilenumbrüche.`,
    "not-a-number": ({ line, got }) => `Zeile ${line}: Erwartet wurde eine Zahl, ausgegeben ${got}.`,
    "number-differs": ({ line, expected, got, difference }) =>
      `Zeile ${line}: Erwartet wurde ${expected}, ausgegeben ${got}. Die Abweichung ist ${difference}.`,
    prompt: ({ got }) =>
      `Deine Antwort stimmt, aber die Eingabeaufforderung ${got} zählt zur Ausgabe. Lies die Eingabe ohne Aufforderung.`,
    "token-differs": ({ line, expected, got }) => `Zeile ${line}: Erwartet wurde ${expected}, ausgegeben ${got}.`,
  },
  causes: {
    "null-pointer": () => "Das Programm hat über einen Nullzeiger gelesen oder geschrieben.",
    "bad-address": () =>
      "Das Programm hat auf fremden Speicher zugegriffen (Segmentation Fault). Prüfe Indizes und Zeiger.",
    "division-by-zero": () => "Das Programm hat durch null geteilt.",
    index: ({ index, container, size }) =>
      `Index ${index} liegt außerhalb von ${container}${size === null ? "" : ` (Größe ${size})`}.`,
    "empty-container": ({ operation }) => `${operation}() wurde auf einem leeren Container aufgerufen.`,
    overflow: ({ expression, type }) => `${expression} läuft über: Das Ergebnis passt nicht in ${type}.`,
    shift: ({ bits, amount }) =>
      `Eine ${bits}-Bit-Zahl wurde um ${amount} verschoben. Erlaubt ist ab 0 und unter ${bits}.`,
    "missing-return": (cause) => `${cause.function} endete ohne Rückgabewert.`,
    "library-check": ({ message }) => `Die Standardbibliothek wurde falsch benutzt: ${message}`,
    assertion: ({ condition }) => `Die Assertion ${condition} ist fehlgeschlagen.`,
    exception: ({ name, message }) =>
      `Das Programm endete mit der nicht abgefangenen Ausnahme ${name}${message === "" ? "" : `: ${message}`}`,
    panic: ({ message }) => `Das Programm endete mit einer Panic: ${message}`,
    recursion: (cause) => `Die Rekursion in ${cause.function} ist endlos oder zu tief.`,
    "stack-overflow": () => "Stapelüberlauf. Eine Rekursion ist zu tief oder ein lokales Array zu groß.",
    "exit-code": ({ exitCode }) => `Das Programm endete mit Exit-Code ${exitCode}. Es muss mit 0 enden.`,
    crash: () => "Das Programm ist abgestürzt oder wurde abgebrochen.",
    "time-limit": () => "Das Programm wurde am Zeitlimit gestoppt.",
    "memory-limit": () => "Das Programm brauchte mehr Speicher als erlaubt.",
    "output-limit": () => "Das Programm hat mehr ausgegeben als erlaubt.",
    "no-flush": () => "Dein Programm und der Interaktor warten beide auf Eingabe. Hast du die Ausgabe geleert (flush)?",
  },
  searching: "Ursache wird gesucht",
  notSearched: "Der Lauf ließ sich nicht wiederholen. Versuche es gleich noch einmal.",
  nothingFound: "Ein geprüfter Lauf fand keinen falschen Index und keinen Überlauf.",
  off: "Geprüfte Läufe und Profile sind in diesem Wettbewerb abgeschaltet.",
  later: "Danach:",
  stack: "Aufrufstapel",
  at: (name) => `in ${name}`,
  from: (name) => `aufgerufen von ${name}`,
  library: (name) => `in der Bibliotheksfunktion ${name}`,
  repeats: "wiederholt",
  profile: "Wofür die Zeit gebraucht wurde",
  partialProfile: (time) => `Wofür die ersten ${time} gebraucht wurden`,
};
