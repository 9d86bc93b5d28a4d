import type { workTexts } from "../en/work.ts";
import type { Translation } from "../translated.ts";

export const work: Translation<typeof workTexts> = {
  passed: "Superado",
  notSubmitted: "Este programa aún no se ha enviado.",
  submitNow: "Enviarlo ahora",
  endsSoon: "El tiempo está a punto de terminar.",
  unsubmitted: "Tienes trabajo sin enviar:",
  signOutAnyway: "¿Cerrar sesión de todos modos?",
  unreadComments: (count) => `Comentarios sin leer: ${count}`,
  punctuation: (line) =>
    `La línea ${line} tiene una comilla tipográfica o un guion largo, que no funciona en el código.`,
  invisible: (line) => `La línea ${line} tiene un carácter invisible o un espacio especial.`,
  fixAll: (count) => `Corregir todo (${count})`,
};
