import type { workTexts } from "../en/work.ts";
import type { Translation } from "../translated.ts";

export const work: Translation<typeof workTexts> = {
  codeKept: "Votre code a été conservé.",
  openDraft: (language) => `Ouvrir votre brouillon ${language}`,
  useTemplate: (language) => `Partir du modèle ${language}`,
  otherDevice: "Ce programme a aussi été modifié sur un autre appareil.",
  loadOther: "Charger cette version",
  keepMine: "Garder celle-ci",
  passed: "Réussi",
  notSubmitted: "Ce programme n’a pas encore été soumis.",
  submitNow: "Le soumettre maintenant",
  endsSoon: "Le temps est presque écoulé.",
  unsubmitted: "Vous avez du travail non soumis :",
  signOutAnyway: "Se déconnecter quand même ?",
  unreadComments: (count) => `Commentaires non lus : ${count}`,
  punctuation: (line) =>
    `La ligne ${line} contient un guillemet typographique ou un tiret long, qui ne fonctionne pas dans le code.`,
  invisible: (line) => `La ligne ${line} contient un caractère invisible ou une espace spéciale.`,
  fixAll: (count) => `Tout corriger (${count})`,
};
