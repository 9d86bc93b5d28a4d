import type { sandboxTexts } from "../en/sandbox.ts";
import type { Translation } from "../translated.ts";

export const sandbox: Translation<typeof sandboxTexts> = {
  downloading: (language, done, total) => `Descargando ${language}: ${done} de ${total}`,
  sameRandom:
    "Aquí los números aleatorios son iguales en cada ejecución, para que un programa dé siempre el mismo resultado. Para obtener otros, llama a random.seed con un número propio.",
  noWindows:
    "Aquí los programas no pueden abrir ventanas, así que no hay turtle, tkinter ni pygame. Pueden leer y escribir texto.",
  meanwhile: "Mientras tanto, el anfitrión ejecuta tu código.",
  here: "Tu código se ejecuta en este navegador.",
  cannotFinish: (reason) =>
    `Este navegador no puede terminar la ejecución con exactitud (${reason}) y el anfitrión no está disponible. Esto no dice nada sobre tu código.`,
  tooDeep: "la recursión es demasiado profunda",
};
