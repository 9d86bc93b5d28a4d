import type { rulesTexts } from "../en/rules.ts";
import type { Translation } from "../translated.ts";

export const rules: Translation<typeof rulesTexts> = {
  icpc: "Le classement se fait par problèmes résolus, puis par pénalité.",
  penalty: (minutes) =>
    `La pénalité d’un problème résolu est la minute de sa résolution, plus ${minutes} min par soumission rejetée auparavant.`,
  compileCosts: "Une erreur de compilation compte comme une soumission rejetée.",
  compileFree: "Une erreur de compilation n’entraîne pas de pénalité.",
  ioi: "Le classement se fait par total de points.",
  bestSubmission: "Votre meilleure soumission à chaque problème compte.",
  lastSubmission: "Votre dernière soumission à chaque problème compte, même si une précédente était meilleure.",
  lastCompiled:
    "Pour chaque problème, votre dernière soumission qui compile compte, même si une précédente était meilleure.",
  feedback: {
    verdict: "Vous voyez le verdict, mais pas le test caché qui a échoué.",
    samples: "Pendant le concours, seuls les exemples sont exécutés. Les tests cachés décident après la fin.",
  },
  bestGroups: "Votre meilleur résultat à chaque sous-tâche compte, toutes soumissions confondues.",
  noFreeze: "Le classement n’est pas gelé.",
  freeze: (minutes) => `Le classement est gelé ${minutes} min avant la fin.`,
  interval: (seconds) => `Vous devez attendre ${seconds} s entre deux soumissions.`,
  language: "Langage",
  compiler: "Compilateur et options",
  limits: "Limites",
  time: "Temps",
  memory: "Mémoire",
  source: "Taille du code",
  submissions: "Soumissions",
  unlimited: "Illimité",
  judging: "Qui évalue",
  levels: {
    solvers:
      "Les machines des organisateurs évaluent un problème jusqu’à ce que trois participants qui exécutent dikast l’aient résolu. Ensuite, celles de ceux qui l’ont résolu l’évaluent aussi. Les autres ne peuvent lire votre code que pour les problèmes qu’ils ont résolus.",
    organizers:
      "Seules les machines des organisateurs évaluent. Pendant le concours, les autres ne peuvent lire ni votre code ni les tests cachés.",
    open: "Ce concours ne garde aucun secret : les machines des autres reçoivent votre code et les tests cachés. Les consulter, c’est tricher.",
  },
  rounded:
    "Vous ne voyez que les résultats des exemples, et le temps et la mémoire sont arrondis au dixième supérieur de la limite.",
  finalTests: (labels) =>
    `Ces problèmes sont évalués sur des prétests, et les tests finaux décident après la fin : ${labels}.`,
};
