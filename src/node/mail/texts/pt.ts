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
  registerSubject: (contest) => `Confirme seu endereço para ${contest}`,
  registerLink: (contest) => `Para se inscrever em ${contest}, abra este link e escolha seu nome:`,
  registerTerms: (hours) =>
    `Ele funciona uma única vez, por ${hours} horas. Se você não o pediu, ignore esta mensagem: nenhuma conta é criada.`,
  resetSubject: (contest) => `Redefina sua senha de ${contest}`,
  resetLink: (name, contest) =>
    `Este endereço pertence a ${name} em ${contest}. Para receber uma nova senha, abra este link:`,
  otherAccounts: (count) => `Para as outras contas deste endereço (${count}), fale com os organizadores.`,
  resetTerms: (hours) =>
    `O link funciona uma única vez, por ${hours} horas. Se você não o pediu, ignore esta mensagem: sua senha continua a mesma.`,
};
