import type { deliveryTexts } from "../en/delivery.ts";
import type { Translation } from "../translated.ts";

export const delivery: Translation<typeof deliveryTexts> = {
  onlyHere: "Parte de tu trabajo solo existe en este navegador. Mantén esta página abierta hasta que se haya enviado.",
  noReload: "No recargues esta página.",
  save: "Guardar como archivo",
  saved: "Entrega este archivo a tu docente o a los organizadores. Si cambias tu código, vuelve a guardarlo.",
};
