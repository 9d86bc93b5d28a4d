import type { outageTexts } from "../en/outages.ts";
import type { Translation } from "../translated.ts";

export const outages: Translation<typeof outageTexts> = {
  damaged: "Einige Daten auf diesem Rechner waren beschädigt.",
  repairing: "Dieser Rechner stellt verlorene Daten wieder her. Bis dahin können Einreichungen und Ergebnisse fehlen.",
  damagedKept: (folder) => `Die beschädigten Dateien liegen in ${folder}.`,
  acceptLoss: "Ohne die fehlenden Daten fortfahren",
  acceptLossMore:
    "Einreichungen und Ergebnisse, die kein laufender Rechner hat, zählen dann nicht. Wenn möglich, zuerst die anderen Rechner starten oder eine Sicherung verwenden.",
  close: "Verstanden",
  ownDelayed: (claimed, received) =>
    `Du hast um ${claimed} eingesendet, aber niemand konnte das bestätigen, daher gilt ${received}. Die Leitung kann die frühere Zeit anerkennen.`,
  ownWork: (given, used) =>
    `Dein Rechner hat ${given} Bewertungszeit beigetragen, deine Einsendungen haben ${used} verbraucht. Bei hoher Last kommt zuerst dran, wer so viel beiträgt wie verbraucht. Auf die Punkte hat das keinen Einfluss.`,
  given: "Geleistete Arbeit",
  used: "Genutzte Arbeit",
};
