import type { sandboxTexts } from "../en/sandbox.ts";
import type { Translation } from "../translated.ts";

export const sandbox: Translation<typeof sandboxTexts> = {
  downloading: (language, done, total) => `Téléchargement de ${language} : ${done} sur ${total}`,
  meanwhile: "En attendant, l’hôte exécute votre code.",
  here: "Votre code s’exécute dans ce navigateur.",
  cannotFinish: (reason) =>
    `Ce navigateur ne peut pas terminer l’exécution de façon exacte (${reason}), et l’hôte n’est pas disponible. Cela ne dit rien de votre code.`,
  tooDeep: "la récursion est trop profonde",
};
