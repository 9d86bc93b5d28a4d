import type { kindsTexts } from "../en/kinds.ts";
import type { Translation } from "../translated.ts";

export const kinds: Translation<typeof kindsTexts> = {
  answers: "Respostas",
  editor: "Editor",
  intro: (example) =>
    `Baixe as entradas e envie uma ou mais respostas, ou um zip com elas. Dê a cada resposta o nome da sua entrada, como ${example}.`,
  downloadAll: "Baixar todas as entradas",
  choose: "Escolher arquivos ou um zip",
  drop: "Solte as respostas aqui",
  input: "Entrada",
  answer: "Resposta",
  best: "Seu melhor resultado",
  chooseFor: (test) => `Escolher a resposta do teste ${test}`,
  chooseOne: "Escolher um arquivo",
  remove: (test) => `Remover a resposta do teste ${test}`,
  leftOut: (files) => `Estes arquivos não correspondem a nenhum teste e ficam de fora: ${files}`,
  unreadable: (file) =>
    `Não foi possível ler ${file}. Ele pode estar danificado, protegido por senha ou compactado de forma incomum.`,
  twice: (first, second, test) => `${first} e ${second} respondem ao mesmo teste ${test}.`,
  tooLarge: (file, limit) => `${file} excede o limite de ${limit}.`,
  tooMuch: (limit) =>
    `As respostas são grandes demais para uma submissão. Envie-as em várias partes; cada uma pode ter ${limit} compactada.`,
  none: (example) =>
    `Nenhum arquivo corresponde a um teste. Dê a cada resposta o nome da sua entrada, como ${example}.`,
  byTest: "Resultado de cada teste",
  average: "O valor é a média de todos os testes.",
  ruleOutput: (labels) =>
    `Problemas somente de saída: ${labels}. Você envia arquivos de resposta em vez de um programa.`,
  ruleCombined:
    "Em um problema somente de saída, vale a sua melhor resposta para cada teste, entre todas as submissões.",
  ruleAllAtOnce: "Em um problema somente de saída, uma mesma submissão deve acertar todos os testes.",
  ruleMax: (labels) =>
    `${labels}: cada teste vale uma parte igual dos pontos, multiplicada pelo seu valor ÷ o maior valor de qualquer participante.`,
  ruleMin: (labels) =>
    `${labels}: cada teste vale uma parte igual dos pontos, multiplicada pelo menor valor de qualquer participante ÷ o seu valor.`,
  ruleLast:
    "Em um problema de otimização, um teste que falha não dá pontos. Se você envia programas, vale o último que compila, mesmo que seja pior. Seus pontos mudam quando outros melhoram, mas não com submissões que o congelamento oculta.",
  ruleAverage: "Até os testes finais, só a média dos seus valores é comparada, para que os testes continuem secretos.",
  rankTime: "A classificação é por problemas resolvidos, depois pelo tempo de execução total e depois pela penalidade.",
  rankMemory: "A classificação é por problemas resolvidos, depois pela memória total e depois pela penalidade.",
  tieTime:
    "Empates são decididos pelo número de problemas totalmente resolvidos e depois pelo tempo de execução total.",
  tieMemory: "Empates são decididos pelo número de problemas totalmente resolvidos e depois pela memória total.",
  formulaTime:
    "O tempo de uma solução é o do seu teste mais lento. Em cada problema vale a sua solução completa mais rápida, e esses tempos são somados. Eles são calculados pelas instruções executadas, então são iguais em todas as máquinas, e nenhuma linguagem tem desconto.",
  formulaMemory:
    "A memória de uma solução é o seu pico em todos os testes. Em cada problema vale a sua solução completa mais econômica, e esses valores são somados. Eles são iguais em todas as máquinas.",
  improve: "Você pode submeter de novo um problema resolvido para melhorar, sem penalidade.",
  exact: "O valor exato de uma solução completa é público e não é arredondado.",
};
