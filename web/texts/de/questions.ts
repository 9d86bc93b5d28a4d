import type { questionTexts } from "../en/questions.ts";
import type { Translation } from "../translated.ts";

export const questions: Translation<typeof questionTexts> = {
  list: "Rückfragen und Ankündigungen, neueste zuerst",
  none: "Noch keine Rückfragen",
  noneMore: "Ankündigungen und Antworten der Leitung erscheinen hier.",
  yours: "Deine Frage",
  toSubmission: "Einsendung öffnen",
  waiting: "Noch nicht beantwortet",
  ask: "Die Leitung fragen",
  private: "Andere sehen deine Frage nur, wenn die Leitung sie mit ihrer Antwort veröffentlicht.",
  sending: "Wird gesendet",
  sent: "Deine Frage wurde an die Leitung gesendet.",
  queued: "Deine Frage ist gespeichert und wird gesendet, sobald die Verbindung wieder steht.",
  away: "Deine Frage konnte nicht gesendet werden. Der Text ist gespeichert; versuche es erneut, wenn die Verbindung wieder steht.",
  closed: "Der Wettbewerb ist vorbei.",
};
