import type { disputeTexts } from "../en/disputes.ts";
import { pluralOf } from "../plural.ts";
import type { Translation } from "../translated.ts";

const plural = pluralOf("fr");

export const disputes: Translation<typeof disputeTexts> = {
  notAllowed: "Ce verdict ne peut pas être contesté ici. S’il vous semble faux, demandez aux organisateurs.",
  open: "Contester",
  title: "Contester ce verdict",
  more: "Une machine des organisateurs ou d’autres machines tirées au sort réévalueront votre soumission.",
  left: (count) => `Il vous reste ${plural(count, { one: "# contestation", other: "# contestations" })}.`,
  reason: "Motif",
  send: "Envoyer la contestation",
  sent: "Contestation envoyée. Votre soumission sera réévaluée.",
  confirmation: {
    unconfirmed: "Pas encore confirmé par une machine des organisateurs.",
    confirmed: "Confirmé par une machine des organisateurs.",
    corrected: "Une machine des organisateurs a réévalué cette soumission et corrigé le verdict.",
  },
  states: {
    waiting: "Contesté : en attente d’un panel",
    hearing: "Contesté : réévaluation en cours",
    upheld: "Contesté : verdict confirmé",
    overturned: "Contesté : verdict modifié",
    undecided: "Contesté : le panel n’a pas tranché",
  },
};
