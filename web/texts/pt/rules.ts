import type { rulesTexts } from "../en/rules.ts";
import type { Translation } from "../translated.ts";

export const rules: Translation<typeof rulesTexts> = {
  icpc: "A classificação é por problemas resolvidos e depois por penalidade.",
  penalty: (minutes) =>
    `A penalidade de um problema resolvido é o minuto em que foi resolvido, mais ${minutes} min por submissão rejeitada antes.`,
  compileCosts: "Um erro de compilação conta como submissão rejeitada.",
  compileFree: "Um erro de compilação não gera penalidade.",
  ioi: "A classificação é pelo total de pontos.",
  bestSubmission: "Vale sua melhor submissão em cada problema.",
  lastSubmission: "Vale sua última submissão em cada problema, mesmo que uma anterior seja melhor.",
  lastCompiled: "Em cada problema vale sua última submissão que compila, mesmo que uma anterior seja melhor.",
  feedback: {
    verdict: "Você vê o veredito, mas não qual teste oculto falhou.",
    samples: "Durante a competição, só os exemplos são executados. Os testes ocultos decidem após o fim.",
  },
  bestGroups: "Vale seu melhor resultado em cada subtarefa, entre todas as submissões.",
  noFreeze: "O placar não congela.",
  freeze: (minutes) => `O placar congela ${minutes} min antes do fim.`,
  interval: (seconds) => `É preciso esperar ${seconds} s entre submissões.`,
  language: "Linguagem",
  compiler: "Compilador e opções",
  limits: "Limites",
  time: "Tempo",
  memory: "Memória",
  source: "Tamanho do código",
  submissions: "Submissões",
  unlimited: "Sem limite",
  judging: "Quem julga",
  levels: {
    solvers:
      "As máquinas da organização julgam um problema até que três participantes que executam o dikast o resolvam. Depois, também julgam as de quem já o resolveu. Os outros só podem ler seu código nos problemas que já resolveram.",
    organizers:
      "Só as máquinas da organização julgam. Durante a competição, os outros não podem ler seu código nem os testes ocultos.",
    open: "Esta competição não guarda segredos: as máquinas dos outros recebem seu código e os testes ocultos. Olhá-los é trapaça.",
  },
  rounded:
    "Você vê apenas os resultados dos exemplos, e tempo e memória são arredondados para cima em décimos do limite.",
  finalTests: (labels) =>
    `Estes problemas são julgados com pré-testes, e os testes finais decidem após o fim: ${labels}.`,
};
