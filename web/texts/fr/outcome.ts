import type { outcomeTexts } from "../en/outcome.ts";
import type { Translation } from "../translated.ts";

export const outcome: Translation<typeof outcomeTexts> = {
  marked: (points) => `Votre enseignant a donné ${points} points pour ce problème. C’est cette note qui compte.`,
  why: {
    compileError: "Votre programme n’a pas pu être compilé : aucun test n’a été exécuté.",
    sample: "Votre programme échoue sur un exemple.",
    samplesOnly: "Seuls les exemples ont été exécutés. Les points viennent des tests cachés, après la fin.",
    pretests: "D’autres tests seront exécutés après la fin et peuvent changer ce résultat.",
    passed: "Votre programme résout ce problème.",
    hidden: "Votre programme ne réussit pas tous les tests du jury.",
    counted: (passed, total) => `Tests cachés réussis : ${passed} sur ${total}. Chacun vaut la même part des points.`,
  },
  next: {
    compileError: "Corrigez la première erreur ci-dessous, puis exécutez le programme.",
    sample: "Corrigez cela d’abord, et exécutez le programme avant de soumettre à nouveau.",
    ownTests: "Essayez vos propres entrées, par exemple la plus petite et la plus grande.",
    WA: "Cherchez un cas que les exemples ne couvrent pas, comme la plus petite ou la plus grande entrée, et exécutez-y votre programme.",
    TLE: "Il est trop lent sur un test. Exécutez-le sur la plus grande entrée permise, et cherchez une boucle infinie ou une méthode plus rapide.",
    MLE: "Il utilise trop de mémoire sur un test. Exécutez-le sur la plus grande entrée permise, et stockez moins de données.",
    RE: "Il plante sur un test. Cherchez un indice hors limites ou une division par zéro. Avec une telle entrée, l’exécution montre la ligne.",
    OLE: "Il affiche trop de texte sur un test. Cherchez une boucle infinie ou des messages de débogage.",
  },
  summary: {
    title: "Votre résultat",
    rank: (rank) => `Rang ${rank}`,
    solved: (solved, total) => `Résolus : ${solved} sur ${total}`,
    undelivered:
      "Ce n’est pas définitif : certaines de vos soumissions ne sont pas encore arrivées. Gardez cette page ouverte.",
    hiddenTests: "Ce n’est pas définitif : les tests cachés ne sont pas terminés.",
    teacher: "Votre enseignant peut encore modifier ces points.",
    provisional: "Cela peut encore changer jusqu’à ce que les organisateurs valident les résultats.",
    claimed:
      "Une soumission a été envoyée à temps, mais est arrivée après la fin. Les organisateurs doivent encore décider si elle compte.",
    final: "Les organisateurs ont validé ce résultat.",
    practice:
      "Pour vous entraîner, ouvrez un problème ci-dessous et soumettez comme avant. Cela ne change pas le classement. Dans un club, les organisateurs voient votre entraînement.",
    practiceInClass:
      "Pour vous entraîner, ouvrez un problème ci-dessous et soumettez comme avant. Votre enseignant décide si le travail en retard compte.",
  },
};
