import type { sandboxTexts } from "../en/sandbox.ts";
import type { Translation } from "../translated.ts";

export const sandbox: Translation<typeof sandboxTexts> = {
  downloading: (language, done, total) => `Descargando ${language}: ${done} de ${total}`,
  meanwhile: "Mientras tanto, el anfitrión ejecuta tu código.",
  here: "Tu código se ejecuta en este navegador.",
  cannotFinish: (reason) =>
    `Este navegador no puede terminar la ejecución con exactitud (${reason}) y el anfitrión no está disponible. Esto no dice nada sobre tu código.`,
  tooDeep: "la recursión es demasiado profunda",
};
