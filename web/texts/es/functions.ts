import type { functionTexts } from "../en/functions.ts";
import type { Translation } from "../translated.ts";

export const functions: Translation<typeof functionTexts> = {
  returned: (call, value) => `${call} devolvió ${value}`,
  nothing: (call) => `${call} no devolvió nada`,
  stopped: (call) => `${call} no terminó`,
  uncallable: (call) => `No se pudo llamar a ${call}`,
  expected: (ending, value) => `${ending}; se esperaba ${value}`,
  "return-it": "Tu función imprime su resultado. Devuélvelo con return.",
  "any-order": "El orden no importa.",
  rejected: "El verificador rechazó este resultado.",
  exited: "Tu función terminó el programa. Devuelve el resultado con return.",
  cycle: "El resultado tiene un ciclo: un nodo apunta a sí mismo o a un nodo anterior.",
  missing: "Tu código no define esta función.",
  type: (type) => `El resultado debe ser de tipo ${type}.`,
  declare: (declaration) => `Declara la función como en el código inicial: ${declaration}`,
  element: (index, got, expected) => `El elemento ${index} es ${got} en lugar de ${expected}.`,
  printed: "Texto impreso (no se evalúa)",
};
