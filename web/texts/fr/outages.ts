import type { outageTexts } from "../en/outages.ts";
import type { Translation } from "../translated.ts";

export const outages: Translation<typeof outageTexts> = {
  damaged: "Certaines données de cette machine étaient endommagées.",
  repairing:
    "Cette machine récupère des données perdues. En attendant, des soumissions et des résultats peuvent manquer.",
  damagedKept: (folder) => `Les fichiers endommagés sont conservés dans ${folder}.`,
  acceptLoss: "Continuer sans les données manquantes",
  acceptLossMore:
    "Les soumissions et résultats qu’aucune machine en marche ne possède ne compteront pas. Si possible, démarrez d’abord les autres machines ou utilisez une sauvegarde.",
  close: "Compris",
  ownDelayed: (claimed, received) =>
    `Vous avez soumis à ${claimed}, mais personne n’a pu le confirmer : l’heure retenue est ${received}. Les organisateurs peuvent accepter l’heure antérieure.`,
  ownWork: (given, used) =>
    `Votre machine a fourni ${given} d’évaluation, et vos soumissions en ont utilisé ${used}. En cas de charge, ceux qui fournissent autant qu’ils utilisent passent en premier. Les scores ne changent pas.`,
  given: "Travail fourni",
  used: "Travail utilisé",
};
