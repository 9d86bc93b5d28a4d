import type { disputeTexts } from "../en/disputes.ts";
import { pluralOf } from "../plural.ts";
import type { Translation } from "../translated.ts";

const plural = pluralOf("pt");

export const disputes: Translation<typeof disputeTexts> = {
  notAllowed: "Este veredito não pode ser contestado aqui. Se parecer errado, pergunte à organização.",
  open: "Contestar",
  title: "Contestar este veredito",
  more: "Uma máquina da organização ou outras máquinas sorteadas julgarão sua submissão de novo.",
  left: (count) => `Você ainda tem ${plural(count, { one: "# contestação", other: "# contestações" })}.`,
  reason: "Motivo",
  send: "Enviar contestação",
  sent: "Contestação enviada. Sua submissão será rejulgada.",
  confirmation: {
    unconfirmed: "Ainda não confirmado por uma máquina da organização.",
    confirmed: "Confirmado por uma máquina da organização.",
    corrected: "Uma máquina da organização julgou esta submissão de novo e corrigiu o veredito.",
  },
  states: {
    waiting: "Contestado: aguardando uma banca",
    hearing: "Contestado: rejulgando",
    upheld: "Contestado: veredito mantido",
    overturned: "Contestado: veredito alterado",
    undecided: "Contestado: a banca não decidiu",
  },
};
