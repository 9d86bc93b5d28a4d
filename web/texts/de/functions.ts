import type { functionTexts } from "../en/functions.ts";
import type { Translation } from "../translated.ts";

export const functions: Translation<typeof functionTexts> = {
  returned: (call, value) => `${call} gab ${value} zurück`,
  nothing: (call) => `${call} gab nichts zurück`,
  stopped: (call) => `${call} kehrte nicht zurück`,
  uncallable: (call) => `${call} konnte nicht aufgerufen werden`,
  expected: (ending, value) => `${ending}; erwartet war ${value}`,
  "return-it": "Deine Funktion gibt ihr Ergebnis aus. Gib es stattdessen mit return zurück.",
  "any-order": "Die Reihenfolge spielt keine Rolle.",
  rejected: "Der Checker hat dieses Ergebnis abgelehnt.",
  exited: "Deine Funktion hat das Programm beendet. Gib stattdessen das Ergebnis zurück.",
  cycle: "Das Ergebnis enthält einen Zyklus: Ein Knoten verweist auf sich selbst oder auf einen früheren Knoten.",
  missing: "Dein Code definiert diese Funktion nicht.",
  type: (type) => `Das Ergebnis muss den Typ ${type} haben.`,
  declare: (declaration) => `Deklariere die Funktion wie im Startcode: ${declaration}`,
  element: (index, got, expected) => `Element ${index} ist ${got} statt ${expected}.`,
  printed: "Ausgabe deines Codes (wird nicht bewertet)",
};
