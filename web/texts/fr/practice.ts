import type { practiceTexts } from "../en/practice.ts";
import type { Translation } from "../translated.ts";

export const practice: Translation<typeof practiceTexts> = {
  title: "Entraînement",
  intro: "Ce concours est archivé. Vos soumissions sont évaluées sur cette machine, sans réseau.",
  virtual: "Participation virtuelle",
  virtualMore: (duration) =>
    `Vous disposez de ${duration}. Les vraies équipes apparaissent au classement à leurs temps d’origine, et vous parmi elles.`,
  name: "Votre nom au classement",
  start: "Commencer la participation virtuelle",
  startAgain: "Recommencer",
  running: "Votre participation virtuelle est en cours. Tests, solutions et corrigés sont masqués jusqu’à sa fin.",
  finished: "Votre participation virtuelle est terminée. Le classement montre votre place parmi les vraies équipes.",
  end: "Terminer maintenant",
  endQuestion: "Terminer votre participation virtuelle ?",
  endMore: "Les soumissions suivantes seront de l’entraînement. Vous ne pourrez pas la reprendre.",
  upsolve: "Résoudre après le concours",
  upsolveMore: "Résolvez les problèmes sans chrono. Un test échoué montre son entrée et la réponse attendue.",
  solve: "Résoudre",
  solutions: "Solutions",
  editorial: "Corrigé",
  noEditorial: "Aucun corrigé n’a été publié pour ce problème.",
  noSolutions: "Aucune solution n’a été publiée pour ce problème.",
  unreachable: "Le corrigé et les solutions de référence sont sur l’ordinateur des organisateurs, qui est injoignable.",
  omitted: (count) => `Solutions plus lentes non affichées : ${count}.`,
  author: "Auteur",
  reference: "Solution de référence",
  expected: "Réponse attendue",
  loadingTest: "Nouvelle exécution de ce test…",
  truncated: "Seul le début des textes longs est affiché.",
};
