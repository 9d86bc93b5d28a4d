import type { explanationTexts } from "../en/explanations.ts";
import type { Translation } from "../translated.ts";

export const explanations: Translation<typeof explanationTexts> = {
  checker: {
    secret:
      "O verificador é secreto, por isso sua saída foi comparada com a do exemplo. Outra resposta também pode ser aceita.",
    "output-short": ({ line, expected }) => `Linha ${line}: sua saída termina, mas era esperado ${expected}.`,
    "output-long": ({ line, got }) => `Linha ${line}: sua saída deveria terminar, mas continua com ${got}.`,
    "space-differs": ({ line }) => `Linha ${line}: os espaços ou as quebras de linha diferem.`,
    "space-extra": ({ line }) => `Linha ${line}: há espaços ou quebras de linha a mais.`,
    "not-a-number": ({ line, got }) => `Linha ${line}: era esperado um número, mas veio ${got}.`,
    "number-differs": ({ line, expected, got, difference }) =>
      `Linha ${line}: era esperado ${expected}, mas veio ${got}, com diferença de ${difference}.`,
    prompt: ({ got }) =>
      `Sua resposta está certa, mas a mensagem ${got} conta como saída. Leia a entrada sem exibir mensagens.`,
    "token-differs": ({ line, expected, got }) => `Linha ${line}: era esperado ${expected}, mas veio ${got}.`,
  },
  causes: {
    "null-pointer": () => "O programa leu ou escreveu por um ponteiro nulo.",
    "bad-address": () =>
      "O programa acessou memória que não é dele (falha de segmentação). Verifique índices e ponteiros.",
    "division-by-zero": () => "O programa dividiu por zero.",
    index: ({ index, container, size }) =>
      `O índice ${index} está fora de ${container}${size === null ? "" : ` (tamanho ${size})`}.`,
    "empty-container": ({ operation }) => `${operation}() foi chamado em um contêiner vazio.`,
    overflow: ({ expression, type }) => `${expression} estoura: o resultado não cabe em ${type}.`,
    shift: ({ bits, amount }) =>
      `Um número de ${bits} bits foi deslocado em ${amount}. O valor deve ser ao menos 0 e menor que ${bits}.`,
    "missing-return": (cause) => `${cause.function} terminou sem retornar um valor.`,
    "library-check": ({ message }) => `A biblioteca padrão foi usada incorretamente: ${message}`,
    assertion: ({ condition }) => `A asserção ${condition} falhou.`,
    exception: ({ name, message }) =>
      `O programa terminou com a exceção não tratada ${name}${message === "" ? "" : `: ${message}`}`,
    panic: ({ message }) => `O programa entrou em panic: ${message}`,
    recursion: (cause) => `A recursão em ${cause.function} é infinita ou profunda demais.`,
    "stack-overflow": () => "A pilha estourou. Uma recursão é profunda demais, ou um vetor local é grande demais.",
    "exit-code": ({ exitCode }) => `O programa terminou com código ${exitCode}. Ele deve terminar com 0.`,
    crash: () => "O programa falhou ou abortou.",
    "time-limit": () => "O programa foi parado no limite de tempo.",
    "memory-limit": () => "O programa precisou de mais memória que o limite.",
    "output-limit": () => "O programa imprimiu mais que o limite.",
    "no-flush": () => "Seu programa e o interator estão ambos esperando entrada. Você fez flush da saída?",
  },
  searching: "Procurando a causa",
  notSearched: "Não foi possível repetir a execução. Tente de novo em instantes.",
  nothingFound: "Uma execução verificada não achou índice inválido nem estouro.",
  off: "Execuções verificadas e perfis estão desativados nesta competição.",
  later: "Depois disso:",
  stack: "Pilha de chamadas",
  at: (name) => `em ${name}`,
  from: (name) => `chamado de ${name}`,
  library: (name) => `em ${name} da biblioteca`,
  repeats: "repetidamente",
  profile: "Onde o tempo foi gasto",
  partialProfile: (time) => `Onde os primeiros ${time} foram gastos`,
};
