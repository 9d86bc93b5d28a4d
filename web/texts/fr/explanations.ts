import type { explanationTexts } from "../en/explanations.ts";
import type { Translation } from "../translated.ts";

export const explanations: Translation<typeof explanationTexts> = {
  checker: {
    secret:
      "Le vérificateur est secret : votre sortie a été comparée à celle de l’exemple. Une autre réponse peut aussi être acceptée.",
    "output-short": ({ line, expected }) => `Ligne ${line} : votre sortie s’arrête, mais ${expected} était attendu.`,
    "output-long": ({ line, got }) => `Ligne ${line} : votre sortie devrait s’arrêter, mais continue par ${got}.`,
    "space-differs": ({ line }) => `Ligne ${line} : les espaces ou les retours à la ligne diffèrent.`,
    "space-extra": ({ line }) => `Ligne ${line} : il y a trop d’espaces ou de retours à la ligne.`,
    "not-a-number": ({ line, got }) => `Ligne ${line} : nombre attendu, ${got} obtenu.`,
    "number-differs": ({ line, expected, got, difference }) =>
      `Ligne ${line} : ${expected} attendu, ${got} obtenu, soit un écart de ${difference}.`,
    prompt: ({ got }) =>
      `Votre réponse est juste, mais l’invite ${got} fait partie de la sortie. Lisez l’entrée sans afficher d’invite.`,
    "token-differs": ({ line, expected, got }) => `Ligne ${line} : ${expected} attendu, ${got} obtenu.`,
  },
  causes: {
    "null-pointer": () => "Le programme a lu ou écrit via un pointeur nul.",
    "bad-address": () =>
      "Le programme a accédé à une mémoire qui n’est pas la sienne (erreur de segmentation). Vérifiez les indices et les pointeurs.",
    "division-by-zero": () => "Le programme a divisé par zéro.",
    index: ({ index, container, size }) =>
      `L’indice ${index} est hors de ${container}${size === null ? "" : ` (taille ${size})`}.`,
    "empty-container": ({ operation }) => `${operation}() a été appelé sur un conteneur vide.`,
    overflow: ({ expression, type }) => `${expression} déborde : le résultat ne tient pas dans ${type}.`,
    shift: ({ bits, amount }) =>
      `Un nombre de ${bits} bits a été décalé de ${amount}. Le décalage doit être positif ou nul, et inférieur à ${bits}.`,
    "missing-return": (cause) => `${cause.function} s’est terminée sans renvoyer de valeur.`,
    "library-check": ({ message }) => `La bibliothèque standard a été mal utilisée : ${message}`,
    assertion: ({ condition }) => `L’assertion ${condition} a échoué.`,
    exception: ({ name, message }) =>
      `Le programme s’est terminé sur l’exception non interceptée ${name}${message === "" ? "" : `: ${message}`}`,
    panic: ({ message }) => `Le programme a paniqué : ${message}`,
    recursion: (cause) => `La récursion dans ${cause.function} est infinie ou trop profonde.`,
    "stack-overflow": () => "La pile a débordé. Une récursion est trop profonde, ou un tableau local trop grand.",
    "exit-code": ({ exitCode }) => `Le programme s’est terminé avec le code ${exitCode}. Il doit se terminer avec 0.`,
    crash: () => "Le programme a planté ou s’est interrompu.",
    "time-limit": () => "Le programme a été arrêté à la limite de temps.",
    "memory-limit": () => "Le programme a dépassé la limite de mémoire.",
    "output-limit": () => "Le programme a dépassé la limite de sortie.",
    "no-flush": () =>
      "Votre programme et l’interacteur attendent tous deux une entrée. Avez-vous vidé la sortie (flush) ?",
  },
  searching: "Recherche de la cause",
  notSearched: "L’exécution n’a pas pu être répétée. Réessayez dans un instant.",
  nothingFound: "Une exécution contrôlée n’a trouvé ni mauvais indice ni débordement.",
  off: "Les exécutions contrôlées et les profils sont désactivés dans ce concours.",
  later: "Ensuite :",
  stack: "Pile d’appels",
  at: (name) => `dans ${name}`,
  from: (name) => `appelé depuis ${name}`,
  library: (name) => `dans ${name} de la bibliothèque`,
  repeats: "plusieurs fois",
  profile: "Où est passé le temps",
  partialProfile: (time) => `Où sont passées les premières ${time}`,
};
