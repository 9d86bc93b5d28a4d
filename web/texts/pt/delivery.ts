import type { deliveryTexts } from "../en/delivery.ts";
import type { Translation } from "../translated.ts";

export const delivery: Translation<typeof deliveryTexts> = {
  onlyHere: "Parte do seu trabalho existe apenas neste navegador. Mantenha esta página aberta até que seja enviada.",
  noReload: "Não recarregue esta página.",
  save: "Salvar como arquivo",
  saved: "Entregue este arquivo ao seu professor ou aos organizadores. Se mudar o código, salve-o de novo.",
};
