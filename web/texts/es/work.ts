import type { workTexts } from "../en/work.ts";
import type { Translation } from "../translated.ts";

export const work: Translation<typeof workTexts> = {
  codeKept: "Tu código se ha conservado.",
  openDraft: (language) => `Abrir tu borrador de ${language}`,
  useTemplate: (language) => `Empezar con la plantilla de ${language}`,
  otherDevice: "Este programa también se ha modificado en otro dispositivo.",
  loadOther: "Cargar esa versión",
  keepMine: "Conservar esta",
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
