import type { clubTexts } from "../en/club.ts";
import type { Translation } from "../translated.ts";

export const club: Translation<typeof clubTexts> = {
  standings: "Classificação da temporada",
  title: (club) => `${club}: classificação da temporada`,
  rounds: "Suas rodadas",
  programs: "Seus programas",
  goTo: (round) => `Ir para ${round}`,
  joinWithLink: (round) => `Entre em ${round} pelo link`,
  isOver: "Esta rodada terminou.",
  rank: "Posição",
  member: "Membro",
  solved: "Resolvidos",
  points: "Pontos",
  penalty: "Penalidade",
  ratings: "Ratings",
  rating: "Rating",
  curve: "Evolução",
  ratingsMore:
    "Todos começam com 1500. A posição de uma equipe conta para seus membros, e faltar a uma rodada não custa nada.",
  noRounds: "A classificação aparece quando a primeira rodada termina.",
  unavailable: "A classificação vem da máquina da organização, e só existe nas rodadas de um clube.",
  best: (count) =>
    count === 1 ? "Conta a melhor rodada de cada membro." : `Contam as ${count} melhores rodadas de cada membro.`,
  hidden: (round) => `${round} contará quando seu placar for revelado.`,
  cut: (count) => `Só aparecem os primeiros de ${count} membros.`,
  lead: "Os membros entram com nome e senha. Se você esqueceu a sua, fale com a organização.",
};
