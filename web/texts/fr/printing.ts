import type { printingTexts } from "../en/printing.ts";
import type { Translation } from "../translated.ts";

export const printing: Translation<typeof printingTexts> = {
  title: "Imprimer",
  more: "Les organisateurs l’imprimeront et vous l’apporteront.",
  what: "Contenu à imprimer",
  text: "Texte à imprimer",
  submission: (problem, time) => `Soumission à ${problem}, ${time}`,
  tooLong: (count, limit) =>
    `Le texte compte ${count} caractères, pour une limite de ${limit}. Imprimez-le en plusieurs fois, ou imprimez une soumission.`,
  send: "Demander l’impression",
  sent: "Demande d’impression envoyée.",
  waiting: "En attente",
  printed: "Imprimé",
};
