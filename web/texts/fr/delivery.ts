import type { deliveryTexts } from "../en/delivery.ts";
import type { Translation } from "../translated.ts";

export const delivery: Translation<typeof deliveryTexts> = {
  onlyHere: "Une partie de votre travail n’existe que dans ce navigateur. Gardez cette page ouverte jusqu’à son envoi.",
  noReload: "Ne rechargez pas cette page.",
  save: "Enregistrer dans un fichier",
  saved:
    "Remettez ce fichier à votre enseignant ou aux organisateurs. Si vous modifiez votre code, enregistrez-le à nouveau.",
};
