import type { quitTexts } from "../en/quit.ts";
import type { Translation } from "../translated.ts";

export const quit: Translation<typeof quitTexts> = {
  title: "Quitter dikast ?",
  warning:
    "Cet ordinateur se déconnecte de tous ses concours, et ses invités perdent leur connexion. Le chronomètre d’un concours continue. Vos concours et vos soumissions sont enregistrés.",
  cancel: "Continuer",
  confirm: "Quitter",
  stopped: "dikast est arrêté",
  stoppedMore: "Vous pouvez fermer cet onglet. Pour continuer, relancez dikast.",
};
