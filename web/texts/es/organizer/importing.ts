import type { importTexts } from "../../en/organizer/importing.ts";
import type { Translation } from "../../translated.ts";

export const importing: Translation<typeof importTexts> = {
  title: "Revisa antes de añadir",
  more: "Aún no se ha guardado nada. Compara los casos, los puntos y los límites con el original.",
  leftOut: "Estos problemas no se pueden importar:",
  unused: (names) => `No pertenece a ningún problema: ${names}`,
  add: (count) => (count === 1 ? "Añadir el problema" : `Añadir ${count} problemas`),
};
