import type { thanksTexts } from "../en/thanks.ts";
import { pluralOf } from "../plural.ts";
import type { Translation } from "../translated.ts";

const plural = pluralOf("fr");

export const thanks: Translation<typeof thanksTexts> = {
  more: "Une page pour le projecteur, avec des statistiques et la marche à suivre pour vérifier les résultats.",
  open: "Ouvrir la page de clôture",
  title: "Merci !",
  lead: (contest) => `${contest} a été évalué par les machines des participants.`,
  teams: (count) => plural(count, { one: "équipe", other: "équipes" }),
  submissions: (count) => plural(count, { one: "soumission", other: "soumissions" }),
  solved: (count) => plural(count, { one: "problème résolu", other: "problèmes résolus" }),
  machines: (count) => plural(count, { one: "machine d’évaluation", other: "machines d’évaluation" }),
  check: "Vérifier les résultats",
  checkMore: "Avec l’archive, chacun peut vérifier le concours hors ligne :",
  winner: "Première place",
  moreWinners: (count) => `Autres participants à la première place : ${count}.`,
  print: "Imprimer",
  back: "Retour",
};
