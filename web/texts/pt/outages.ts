import type { outageTexts } from "../en/outages.ts";
import type { Translation } from "../translated.ts";

export const outages: Translation<typeof outageTexts> = {
  damaged: "Alguns dados desta máquina estavam danificados.",
  repairing: "Esta máquina está recuperando dados perdidos. Até terminar, podem faltar submissões e resultados.",
  damagedKept: (folder) => `Os arquivos danificados ficam em ${folder}.`,
  acceptLoss: "Continuar sem os dados que faltam",
  acceptLossMore:
    "Submissões e resultados que nenhuma máquina ligada tiver não contarão. Se puder, inicie antes as outras máquinas ou use um backup.",
  close: "Entendi",
  ownDelayed: (claimed, received) =>
    `Você submeteu às ${claimed}, mas ninguém pôde confirmar, então vale ${received}. A organização pode aceitar o horário anterior.`,
  ownWork: (given, used) =>
    `Sua máquina contribuiu com ${given} de julgamento, e suas submissões usaram ${used}. Sob carga, quem contribui tanto quanto usa é julgado primeiro. A pontuação não muda.`,
  given: "Trabalho fornecido",
  used: "Trabalho usado",
};
