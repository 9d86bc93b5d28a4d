import type { questionTexts } from "../en/questions.ts";
import type { Translation } from "../translated.ts";

export const questions: Translation<typeof questionTexts> = {
  toSubmission: "Abrir el envío",
  list: "Aclaraciones y anuncios, los más recientes primero",
  none: "Aún no hay aclaraciones",
  noneMore: "Aquí aparecerán los anuncios y las respuestas de la organización.",
  yours: "Tu pregunta",
  waiting: "Todavía sin respuesta",
  ask: "Preguntar a la organización",
  private: "Los demás solo verán tu pregunta si la organización la publica con su respuesta.",
  sending: "Enviando",
  sent: "Tu pregunta se ha enviado a la organización.",
  queued: "Tu pregunta está guardada y se enviará cuando vuelva la conexión.",
  away: "No se pudo enviar tu pregunta. El texto está guardado; inténtalo de nuevo cuando vuelva la conexión.",
  closed: "El concurso ha terminado.",
};
