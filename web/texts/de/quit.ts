import type { quitTexts } from "../en/quit.ts";
import type { Translation } from "../translated.ts";

export const quit: Translation<typeof quitTexts> = {
  title: "dikast beenden?",
  warning:
    "Dieser Computer trennt sich von allen seinen Wettbewerben, und seine Gäste verlieren die Verbindung. Die Uhr eines Wettbewerbs läuft weiter. Deine Wettbewerbe und Einsendungen sind gespeichert.",
  cancel: "Weiterlaufen lassen",
  confirm: "Beenden",
  stopped: "dikast wurde beendet",
  stoppedMore: "Du kannst diesen Tab schließen. Starte dikast neu, um weiterzumachen.",
};
