import type { thanksTexts } from "../en/thanks.ts";
import { pluralOf } from "../plural.ts";
import type { Translation } from "../translated.ts";

const plural = pluralOf("pt");

export const thanks: Translation<typeof thanksTexts> = {
  more: "Uma página para o projetor, com estatísticas e instruções para verificar os resultados.",
  open: "Abrir a página de encerramento",
  title: "Obrigado!",
  lead: (contest) => `O julgamento de ${contest} foi feito pelas máquinas dos participantes.`,
  teams: (count) => plural(count, { one: "equipe", other: "equipes" }),
  submissions: (count) => plural(count, { one: "submissão", other: "submissões" }),
  solved: (count) => plural(count, { one: "problema resolvido", other: "problemas resolvidos" }),
  machines: (count) => plural(count, { one: "máquina juíza", other: "máquinas juízas" }),
  check: "Verificar os resultados",
  checkMore: "Com o arquivo, qualquer pessoa pode auditar a competição offline:",
  winner: "Primeiro lugar",
  moreWinners: (count) => `Outros participantes em primeiro lugar: ${count}.`,
  print: "Imprimir",
  back: "Voltar",
};
