import type { functionTexts } from "../en/functions.ts";
import type { Translation } from "../translated.ts";

export const functions: Translation<typeof functionTexts> = {
  returned: (call, value) => `${call} retornou ${value}`,
  nothing: (call) => `${call} não retornou nada`,
  stopped: (call) => `${call} não terminou`,
  uncallable: (call) => `Não foi possível chamar ${call}`,
  expected: (ending, value) => `${ending}; o esperado era ${value}`,
  "return-it": "Sua função imprime o resultado. Retorne-o com return.",
  "any-order": "A ordem não importa.",
  rejected: "O verificador rejeitou este resultado.",
  exited: "Sua função encerrou o programa. Retorne o resultado com return.",
  cycle: "O resultado tem um ciclo: um nó aponta para si mesmo ou para um nó anterior.",
  missing: "Seu código não define esta função.",
  type: (type) => `O resultado deve ser do tipo ${type}.`,
  declare: (declaration) => `Declare a função como no código inicial: ${declaration}`,
  element: (index, got, expected) => `O elemento ${index} é ${got} em vez de ${expected}.`,
  printed: "Impresso pelo seu código (não é avaliado)",
};
