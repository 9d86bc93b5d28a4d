import type { disputeTexts } from "../en/disputes.ts";
import type { Translation } from "../translated.ts";

export const disputes: Translation<typeof disputeTexts> = {
  notAllowed: "Este veredicto no se puede impugnar aquí. Si te parece incorrecto, pregunta a la organización.",
  open: "Impugnar",
  title: "Impugnar este veredicto",
  more: "Una máquina de la organización o un tribunal elegido al azar evaluará de nuevo tu envío.",
  left: (count) => (count === 1 ? "Te queda 1 impugnación." : `Te quedan ${count} impugnaciones.`),
  reason: "Motivo",
  send: "Enviar impugnación",
  sent: "Impugnación enviada. Tu envío se evaluará de nuevo.",
  confirmation: {
    unconfirmed: "Aún no lo ha confirmado ninguna máquina de la organización.",
    confirmed: "Confirmado por una máquina de la organización.",
    corrected: "Una máquina de la organización evaluó de nuevo este envío y corrigió el veredicto.",
  },
  states: {
    waiting: "Impugnado: esperando un tribunal",
    hearing: "Impugnado: se está evaluando de nuevo",
    upheld: "Impugnado: veredicto confirmado",
    overturned: "Impugnado: veredicto modificado",
    undecided: "Impugnado: el tribunal no llegó a una decisión",
  },
};
