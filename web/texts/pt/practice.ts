import type { practiceTexts } from "../en/practice.ts";
import type { Translation } from "../translated.ts";

export const practice: Translation<typeof practiceTexts> = {
  title: "Treino",
  intro: "Esta é uma competição arquivada. Suas submissões são julgadas nesta máquina, sem rede.",
  virtual: "Participação virtual",
  virtualMore: (duration) =>
    `Você tem ${duration}. As equipes reais aparecem no placar nos tempos originais, com você entre elas.`,
  name: "Seu nome no placar",
  start: "Começar a participação virtual",
  startAgain: "Recomeçar",
  running: "Sua participação virtual está em andamento. Testes, soluções e editoriais ficam ocultos até o fim dela.",
  finished: "Sua participação virtual terminou. O placar mostra sua posição entre as equipes reais.",
  end: "Encerrar agora",
  endQuestion: "Encerrar sua participação virtual?",
  endMore: "As próximas submissões contam como treino. Não é possível retomá-la.",
  upsolve: "Upsolving",
  upsolveMore: "Resolva os problemas sem relógio. Um teste que falhou mostra a entrada e a resposta esperada.",
  solve: "Resolver",
  solutions: "Soluções",
  editorial: "Editorial",
  noEditorial: "A organização não publicou um editorial para este problema.",
  noSolutions: "A organização não publicou soluções para este problema.",
  unreachable: "O editorial e as soluções de referência estão no computador da organização, que está inacessível.",
  omitted: (count) => `Soluções mais lentas não listadas: ${count}.`,
  author: "Autor",
  reference: "Solução de referência",
  expected: "Resposta esperada",
  loadingTest: "Executando este teste de novo…",
  truncated: "Só o início dos textos longos é mostrado.",
};
