import type { sandboxTexts } from "../en/sandbox.ts";
import type { Translation } from "../translated.ts";

export const sandbox: Translation<typeof sandboxTexts> = {
  downloading: (language, done, total) => `${language} wird heruntergeladen: ${done} von ${total}`,
  meanwhile: "Bis dahin führt der Host deinen Code aus.",
  here: "Dein Code läuft in diesem Browser.",
  cannotFinish: (reason) =>
    `Dieser Browser kann den Lauf nicht exakt beenden (${reason}), und der Host ist nicht verfügbar. Das sagt nichts über deinen Code aus.`,
  tooDeep: "die Rekursion ist zu tief für ihn",
};
