import type { sandboxTexts } from "../en/sandbox.ts";
import type { Translation } from "../translated.ts";

export const sandbox: Translation<typeof sandboxTexts> = {
  downloading: (language, done, total) => `Téléchargement de ${language} : ${done} sur ${total}`,
  sameRandom:
    "Ici, les nombres aléatoires sont les mêmes à chaque exécution, pour qu’un programme ait toujours le même résultat. Pour en obtenir d’autres, appelez random.seed avec un nombre de votre choix.",
  noWindows:
    "Ici, les programmes ne peuvent pas ouvrir de fenêtre : turtle, tkinter et pygame sont indisponibles. Ils peuvent lire et afficher du texte.",
  meanwhile: "En attendant, l’hôte exécute votre code.",
  here: "Votre code s’exécute dans ce navigateur.",
  cannotFinish: (reason) =>
    `Ce navigateur ne peut pas terminer l’exécution de façon exacte (${reason}), et l’hôte n’est pas disponible. Cela ne dit rien de votre code.`,
  tooDeep: "la récursion est trop profonde",
};
