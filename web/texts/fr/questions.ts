import type { questionTexts } from "../en/questions.ts";
import type { Translation } from "../translated.ts";

export const questions: Translation<typeof questionTexts> = {
  list: "Questions et annonces, les plus récentes d’abord",
  none: "Aucune question",
  noneMore: "Les annonces et les réponses des organisateurs apparaîtront ici.",
  yours: "Votre question",
  toSubmission: "Ouvrir la soumission",
  waiting: "Pas encore de réponse",
  ask: "Poser une question aux organisateurs",
  private: "Les autres ne voient votre question que si les organisateurs la publient avec leur réponse.",
  sending: "Envoi",
  sent: "Votre question a été envoyée aux organisateurs.",
  queued: "Votre question est enregistrée et sera envoyée quand la connexion sera rétablie.",
  away: "Votre question n’a pas pu être envoyée. Le texte est enregistré ; réessayez quand la connexion sera rétablie.",
  closed: "Le concours est terminé.",
};
