import type { outcomeTexts } from "../en/outcome.ts";
import type { Translation } from "../translated.ts";

export const outcome: Translation<typeof outcomeTexts> = {
  marked: (points) => `O professor deu ${points} pontos neste problema. É essa nota que conta.`,
  why: {
    compileError: "O seu programa não pôde ser compilado, então nenhum teste foi executado.",
    sample: "O seu programa falha em um exemplo.",
    samplesOnly: "Apenas os exemplos foram executados. Os pontos vêm dos testes ocultos, após o fim.",
    pretests: "Mais testes serão executados após o fim e podem mudar este resultado.",
    passed: "O seu programa resolve este problema.",
    hidden: "O seu programa não passa em todos os testes dos juízes.",
    counted: (passed, total) =>
      `Testes ocultos corretos: ${passed} de ${total}. Cada um vale a mesma parte dos pontos.`,
  },
  next: {
    compileError: "Corrija o primeiro erro abaixo e execute o programa.",
    sample: "Corrija isso primeiro e execute o programa antes de enviar de novo.",
    ownTests: "Experimente as suas próprias entradas, como a menor e a maior.",
    WA: "Procure um caso que os exemplos não cobrem, como a menor ou a maior entrada, e execute o programa com ele.",
    TLE: "Ele é lento demais em um teste. Execute-o com a maior entrada permitida e procure um laço infinito ou um método mais rápido.",
    MLE: "Ele usa memória demais em um teste. Execute-o com a maior entrada permitida e guarde menos dados.",
    RE: "Ele é interrompido em um teste. Procure um índice fora do intervalo ou uma divisão por zero. Com uma entrada assim, a execução mostra a linha.",
    OLE: "Ele imprime demais em um teste. Procure um laço infinito ou mensagens de depuração.",
  },
  summary: {
    title: "O seu resultado",
    rank: (rank) => `Posição ${rank}`,
    solved: (solved, total) => `Resolvidos: ${solved} de ${total}`,
    undelivered: "Não é definitivo: algumas das suas submissões ainda não chegaram. Mantenha esta página aberta.",
    hiddenTests: "Não é definitivo: os testes ocultos ainda não terminaram.",
    teacher: "O professor ainda pode mudar estes pontos.",
    provisional: "Isto ainda pode mudar até que os organizadores finalizem os resultados.",
    claimed:
      "Uma submissão foi enviada a tempo, mas chegou depois do fim. A organização ainda vai decidir se ela conta.",
    final: "Os organizadores finalizaram este resultado.",
    practice:
      "Para praticar, abra um problema abaixo e envie como antes. Isso não afeta o placar. Em um clube, a organização vê o seu treino.",
    practiceInClass:
      "Para praticar, abra um problema abaixo e envie como antes. O professor decide se o trabalho atrasado conta.",
  },
};
