import type { sandboxTexts } from "../en/sandbox.ts";
import type { Translation } from "../translated.ts";

export const sandbox: Translation<typeof sandboxTexts> = {
  downloading: (language, done, total) => `${language} wird heruntergeladen: ${done} von ${total}`,
  sameRandom:
    "Zufallszahlen sind hier bei jedem Lauf gleich, damit ein Programm immer dasselbe Ergebnis bekommt. Für andere Zahlen rufe random.seed mit einer eigenen Zahl auf.",
  noWindows:
    "Programme können hier keine Fenster öffnen, deshalb gibt es turtle, tkinter und pygame nicht. Sie können Text lesen und ausgeben.",
  meanwhile: "Bis dahin führt der Host deinen Code aus.",
  here: "Dein Code läuft in diesem Browser.",
  cannotFinish: (reason) =>
    `Dieser Browser kann den Lauf nicht exakt beenden (${reason}), und der Host ist nicht verfügbar. Das sagt nichts über deinen Code aus.`,
  tooDeep: "die Rekursion ist zu tief für ihn",
};
