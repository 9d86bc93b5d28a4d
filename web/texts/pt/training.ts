import type { trainingTexts } from "../en/training.ts";
import type { Translation } from "../translated.ts";

export const training: Translation<typeof trainingTexts> = {
  title: (club) => `${club}: treino`,
  seen: "A organização vê o seu treino, com os seus programas.",
  seenOnNode:
    "Este computador julga na hora, mesmo offline. No próximo contato, o computador da organização recebe os seus programas e os julga de novo.",
  unavailable:
    "O treino é para os membros de um clube e vem do computador da organização. Você vira membro quando a sua primeira rodada termina.",
  search: "Buscar",
  unsolvedOnly: "Só os não resolvidos",
  progress: (solved, count) => `${solved} de ${count} resolvidos`,
  none: "Nenhum problema. Eles vêm das rodadas encerradas e das listas de treino da organização.",
  from: "Origem",
  states: {
    solved: "Resolvido em uma rodada",
    upsolved: "Resolvido no treino",
    waiting: "Aguardando o veredito",
    tried: "Tentado",
  },
  previous: "Anterior",
  next: "Próximo",
  all: "Todos os problemas",
  onTest: (test) => `no teste ${test}`,
  partial: "(parcialmente correto)",
  local: "ainda não julgado pela organização",
};
