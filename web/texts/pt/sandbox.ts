import type { sandboxTexts } from "../en/sandbox.ts";
import type { Translation } from "../translated.ts";

export const sandbox: Translation<typeof sandboxTexts> = {
  downloading: (language, done, total) => `Baixando ${language}: ${done} de ${total}`,
  meanwhile: "Enquanto isso, o anfitrião executa seu código.",
  here: "Seu código é executado neste navegador.",
  cannotFinish: (reason) =>
    `Este navegador não consegue concluir a execução com exatidão (${reason}), e o anfitrião não está disponível. Isso não diz nada sobre seu código.`,
  tooDeep: "a recursão é profunda demais",
};
