import type { sandboxTexts } from "../en/sandbox.ts";
import type { Translation } from "../translated.ts";

export const sandbox: Translation<typeof sandboxTexts> = {
  downloading: (language, done, total) => `Baixando ${language}: ${done} de ${total}`,
  sameRandom:
    "Aqui os números aleatórios são iguais em toda execução, para que um programa tenha sempre o mesmo resultado. Para obter outros, chame random.seed com um número seu.",
  noWindows:
    "Aqui os programas não podem abrir janelas, então não há turtle, tkinter nem pygame. Eles podem ler e imprimir texto.",
  meanwhile: "Enquanto isso, o anfitrião executa seu código.",
  here: "Seu código é executado neste navegador.",
  cannotFinish: (reason) =>
    `Este navegador não consegue concluir a execução com exatidão (${reason}), e o anfitrião não está disponível. Isso não diz nada sobre seu código.`,
  tooDeep: "a recursão é profunda demais",
};
