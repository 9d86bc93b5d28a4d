import type { functionTexts } from "../en/functions.ts";
import type { Translation } from "../translated.ts";

export const functions: Translation<typeof functionTexts> = {
  returned: (call, value) => `${call} a renvoyé ${value}`,
  nothing: (call) => `${call} n’a rien renvoyé`,
  stopped: (call) => `${call} n’a pas abouti`,
  uncallable: (call) => `Impossible d’appeler ${call}`,
  expected: (ending, value) => `${ending} ; résultat attendu : ${value}`,
  "return-it": "La fonction affiche son résultat. Elle doit le renvoyer avec return.",
  "any-order": "L’ordre n’a pas d’importance.",
  rejected: "Le vérificateur a refusé ce résultat.",
  exited: "La fonction a quitté le programme. Elle doit renvoyer son résultat.",
  cycle: "Le résultat contient un cycle : un nœud pointe vers lui-même ou vers un nœud précédent.",
  missing: "Le code ne définit pas cette fonction.",
  type: (type) => `Le résultat doit être de type ${type}.`,
  declare: (declaration) => `La fonction doit être déclarée comme dans le code de départ : ${declaration}`,
  element: (index, got, expected) => `L’élément ${index} vaut ${got} au lieu de ${expected}.`,
  printed: "Affiché par le code (non évalué)",
};
