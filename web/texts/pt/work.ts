import type { workTexts } from "../en/work.ts";
import type { Translation } from "../translated.ts";

export const work: Translation<typeof workTexts> = {
  codeKept: "Seu código foi mantido.",
  openDraft: (language) => `Abrir seu rascunho de ${language}`,
  useTemplate: (language) => `Começar com o modelo de ${language}`,
  otherDevice: "Este programa também foi alterado em outro dispositivo.",
  loadOther: "Carregar essa versão",
  keepMine: "Manter esta",
  passed: "Passou",
  notSubmitted: "Este programa ainda não foi submetido.",
  submitNow: "Submeter agora",
  endsSoon: "O tempo está quase acabando.",
  unsubmitted: "Você tem trabalho não submetido:",
  signOutAnyway: "Sair mesmo assim?",
  unreadComments: (count) => `Comentários não lidos: ${count}`,
  punctuation: (line) => `A linha ${line} tem aspas curvas ou um travessão, que não funcionam no código.`,
  invisible: (line) => `A linha ${line} tem um caractere invisível ou um espaço especial.`,
  fixAll: (count) => `Corrigir tudo (${count})`,
};
