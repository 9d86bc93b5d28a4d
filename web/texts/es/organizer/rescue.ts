import type { rescueTexts } from "../../en/organizer/rescue.ts";
import type { Translation } from "../../translated.ts";

export const rescue: Translation<typeof rescueTexts> = {
  unheard: "sin señales desde antes del final",
  importWork: "Importar trabajo guardado",
  tooLarge: "Este archivo es demasiado grande para ser el trabajo de un alumno.",
  imported: (names, submissions, drafts) => `${names}. Envíos importados: ${submissions}. Borradores: ${drafts}.`,
  testsChanged: "pruebas cambiadas",
  testsChangedMore: "Las pruebas cambiaron después de poner esta nota. Los intentos muestran lo que obtienen ahora.",
  keepMark: "Mantener esta nota",
  draft: "borrador",
  draftTitle: (time) => `Último borrador, sin enviar (${time})`,
  lateDraft: (time) => `Llegó tras el final (${time}). Solo el navegador del alumno afirma que se escribió a tiempo.`,
  judgingDraft: "Ejecutando las pruebas con este borrador…",
  draftPoints: (points) => `Este borrador obtendría ${points} puntos.`,
  countDraft: "Contar este borrador",
  notImported: (file, reason) => `${file}: ${reason}`,
};
