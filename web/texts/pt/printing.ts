import type { printingTexts } from "../en/printing.ts";
import type { Translation } from "../translated.ts";

export const printing: Translation<typeof printingTexts> = {
  title: "Imprimir",
  more: "A organização vai imprimir e levar até você.",
  what: "O que imprimir",
  text: "Texto a imprimir",
  submission: (problem, time) => `Submissão a ${problem}, ${time}`,
  tooLong: (count, limit) =>
    `O texto tem ${count} caracteres, e o limite é ${limit}. Imprima-o em partes ou imprima uma submissão.`,
  send: "Pedir impressão",
  sent: "Pedido de impressão enviado.",
  waiting: "Pendente",
  printed: "Impresso",
};
