import type { printingTexts } from "../en/printing.ts";
import type { Translation } from "../translated.ts";

export const printing: Translation<typeof printingTexts> = {
  title: "Imprimir",
  more: "La organización lo imprimirá y te lo llevará.",
  what: "Qué imprimir",
  text: "Texto para imprimir",
  submission: (problem, time) => `Envío a ${problem}, ${time}`,
  tooLong: (count, limit) =>
    `El texto tiene ${count} caracteres y el límite es ${limit}. Imprímelo por partes o imprime un envío.`,
  send: "Solicitar impresión",
  sent: "Solicitud de impresión enviada.",
  waiting: "Pendiente",
  printed: "Impreso",
};
