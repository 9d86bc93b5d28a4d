import type { kindsTexts } from "../en/kinds.ts";
import type { Translation } from "../translated.ts";

export const kinds: Translation<typeof kindsTexts> = {
  answers: "Réponses",
  editor: "Éditeur",
  intro: (example) =>
    `Téléchargez les entrées, puis envoyez une ou plusieurs réponses, ou un zip. Nommez chaque réponse d’après son entrée, par exemple ${example}.`,
  downloadAll: "Télécharger toutes les entrées",
  choose: "Choisir des fichiers ou un zip",
  drop: "Déposez les réponses ici",
  input: "Entrée",
  answer: "Réponse",
  best: "Votre meilleur résultat",
  chooseFor: (test) => `Choisir la réponse au test ${test}`,
  chooseOne: "Choisir un fichier",
  remove: (test) => `Retirer la réponse au test ${test}`,
  leftOut: (files) => `Ces fichiers ne correspondent à aucun test et sont ignorés : ${files}`,
  unreadable: (file) =>
    `${file} est illisible. Il est peut-être endommagé, protégé par un mot de passe ou compressé de façon inhabituelle.`,
  twice: (first, second, test) => `${first} et ${second} répondent tous deux au test ${test}.`,
  tooLarge: (file, limit) => `${file} dépasse la limite de ${limit}.`,
  tooMuch: (limit) =>
    `Les réponses sont trop volumineuses pour une soumission. Soumettez-les en plusieurs parties ; chacune peut faire ${limit} une fois compressée.`,
  none: (example) =>
    `Aucun fichier ne correspond à un test. Nommez chaque réponse d’après son entrée, par exemple ${example}.`,
  byTest: "Résultat de chaque test",
  average: "La valeur est la moyenne sur tous les tests.",
  ruleOutput: (labels) =>
    `Problèmes à sortie seule : ${labels}. Vous soumettez des fichiers de réponse au lieu d’un programme.`,
  ruleCombined:
    "Dans un problème à sortie seule, votre meilleure réponse à chaque test compte, toutes soumissions confondues.",
  ruleAllAtOnce: "Dans un problème à sortie seule, une même soumission doit répondre correctement à tous les tests.",
  ruleMax: (labels) =>
    `${labels} : chaque test vaut une part égale des points, multipliée par votre valeur ÷ la plus haute valeur obtenue.`,
  ruleMin: (labels) =>
    `${labels} : chaque test vaut une part égale des points, multipliée par la plus basse valeur obtenue ÷ votre valeur.`,
  ruleLast:
    "Dans un problème d’optimisation, un test échoué ne rapporte rien. Si vous soumettez des programmes, le dernier qui compile compte, même s’il est moins bon. Vos points changent quand d’autres progressent, mais pas avec les soumissions que le gel masque.",
  ruleAverage:
    "Jusqu’aux tests finaux, seule la moyenne de vos valeurs est comparée, afin que les tests restent secrets.",
  rankTime: "Le classement se fait par problèmes résolus, puis par temps d’exécution total, puis par pénalité.",
  rankMemory: "Le classement se fait par problèmes résolus, puis par mémoire totale, puis par pénalité.",
  tieTime:
    "Les égalités sont départagées par le nombre de problèmes entièrement résolus, puis par le temps d’exécution total.",
  tieMemory:
    "Les égalités sont départagées par le nombre de problèmes entièrement résolus, puis par la mémoire totale.",
  formulaTime:
    "Le temps d’une solution est celui de son test le plus lent. Pour chaque problème, votre solution complète la plus rapide compte, et ces temps sont additionnés. Ils sont calculés à partir des instructions exécutées : ils sont donc identiques sur toutes les machines, et aucun langage n’a de réduction.",
  formulaMemory:
    "La mémoire d’une solution est son maximum sur tous les tests. Pour chaque problème, votre solution complète la plus économe compte, et ces valeurs sont additionnées. Elles sont identiques sur toutes les machines.",
  improve: "Vous pouvez soumettre à nouveau un problème résolu pour vous améliorer, sans pénalité.",
  exact: "La mesure exacte d’une solution complète est publique et n’est pas arrondie.",
};
