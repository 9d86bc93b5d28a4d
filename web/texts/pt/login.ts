import type { loginTexts } from "../en/login.ts";
import type { Translation } from "../translated.ts";

export const login: Translation<typeof loginTexts> = {
  lead: "Entre com os dados do seu cartão.",
  username: "Usuário",
  password: "Senha",
  signIn: "Entrar",
  signingIn: "Entrando…",
  without: "Participar sem usuário",
  reset: "A organização redefiniu seu acesso. Entre com a nova senha. Suas submissões foram mantidas.",
  drafts: {
    saved: "Seus rascunhos estão salvos e aparecerão em qualquer dispositivo em que você entrar.",
    waiting:
      "Suas últimas alterações estão salvas só neste navegador. Elas serão enviadas quando o anfitrião estiver acessível, mesmo depois de você sair.",
    refused:
      "Parte do seu trabalho está salva só neste navegador, porque o anfitrião não a aceitou. Talvez seja grande demais.",
  },
  conflict:
    "Este programa também foi alterado em outro dispositivo. A outra versão está em Versões anteriores, o relógio ao lado de Executar.",
  undelivered:
    "Algumas submissões ainda não foram entregues. Deixe esta página aberta: ela as entrega quando a conexão voltar, mesmo depois de você sair.",
  signedOut: "Você saiu",
  signedOutMore:
    "Não há conexão com a competição. Seu trabalho está seguro neste computador, e a próxima pessoa não pode abri-lo. Deixe esta página aberta, e ela o enviará quando a conexão voltar.",
  notYou: "Não é você?",
  blocked: "Este navegador bloqueia dados de sites",
  blockedMore: (site) =>
    `A página precisa deles para manter sua sessão e salvar seu trabalho. Permita cookies e dados de ${site} nas configurações, ou use outro navegador.`,
  eviction: "Só este navegador tem a chave que identifica você, e ele pode apagá-la após uma semana sem visitas.",
  dates: {
    upcoming: (time) => `Começa: ${time}`,
    running: (time) => `Prazo: ${time}`,
    finished: (time) => `Terminou: ${time}`,
  },
  solved: (share) => `${share} resolvidos`,
  wrong: "O usuário ou a senha está errado.",
  other: (name, username) => `Você entrou como ${name}. Entrar como ${username}?`,
};
