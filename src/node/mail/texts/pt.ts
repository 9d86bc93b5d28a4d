import type { MailTexts } from "./en.ts";

export const pt: Partial<MailTexts> = {
  greeting: (name) => `Olá, ${name},`,
  loginSubject: (contest) => `Seu login para ${contest}`,
  login: (contest) => `Este é o seu login para ${contest}. Não o compartilhe.`,
  username: "Usuário",
  password: "Senha",
  loginLink: "Com este link você entra:",
  resultSubject: (contest) => `Seu resultado em ${contest}`,
  result: (contest) => `O placar de ${contest} é final.`,
  rank: "Posição",
  rankIn: (division) => `Posição em ${division}`,
  unofficial: "Você participou de forma não oficial e, por isso, não tem posição.",
  solved: "Resolvidos",
  penalty: "Penalidade",
  points: "Pontos",
  resultLink: "O placar completo:",
  declineLink: "Para não receber mais avisos:",
  declineQuestion: (contest) => `Quer deixar de receber os avisos de ${contest}?`,
  decline: "Cancelar inscrição",
  declined: "Você não receberá mais avisos. Logins e resultados continuam sendo enviados.",
};
