import type { trainingTexts } from "../en/training.ts";
import type { Translation } from "../translated.ts";

export const training: Translation<typeof trainingTexts> = {
  title: (club) => `${club} : entraînement`,
  seen: "Les organisateurs voient votre entraînement, avec vos programmes.",
  seenOnNode:
    "Cette machine évalue aussitôt, même hors ligne. Au prochain contact, la machine des organisateurs reçoit vos programmes et les évalue de nouveau.",
  unavailable:
    "L’entraînement est réservé aux membres d’un club et vient de la machine des organisateurs. Vous devenez membre à la fin de votre première manche.",
  search: "Rechercher",
  unsolvedOnly: "Non résolus seulement",
  progress: (solved, count) => `${solved} sur ${count} résolus`,
  none: "Aucun problème. Ils viennent des manches terminées et des listes d’entraînement des organisateurs.",
  from: "Origine",
  states: {
    solved: "Résolu pendant une manche",
    upsolved: "Résolu à l’entraînement",
    waiting: "En attente du verdict",
    tried: "Tenté",
  },
  previous: "Précédent",
  next: "Suivant",
  all: "Tous les problèmes",
  onTest: (test) => `au test ${test}`,
  partial: "(partiellement correct)",
  local: "pas encore évalué par les organisateurs",
};
