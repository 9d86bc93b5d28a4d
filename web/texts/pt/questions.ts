import type { questionTexts } from "../en/questions.ts";
import type { Translation } from "../translated.ts";

export const questions: Translation<typeof questionTexts> = {
  list: "Dúvidas e avisos, os mais recentes primeiro",
  none: "Nenhuma dúvida ainda",
  noneMore: "Os avisos e as respostas da organização aparecerão aqui.",
  yours: "Sua pergunta",
  toSubmission: "Abrir a submissão",
  waiting: "Ainda sem resposta",
  ask: "Perguntar à organização",
  private: "Os outros só veem sua pergunta se a organização a publicar com a resposta.",
  sending: "Enviando",
  sent: "Sua pergunta foi enviada à organização.",
  queued: "Sua pergunta está salva e será enviada quando a conexão voltar.",
  away: "Sua pergunta não pôde ser enviada. O texto está salvo; tente de novo quando a conexão voltar.",
  closed: "A competição terminou.",
};
