import type { boardTexts } from "../en/board.ts";
import { pluralOf } from "../plural.ts";
import type { Translation } from "../translated.ts";

const plural = pluralOf("pt");

export const board: Translation<typeof boardTexts> = {
  hiddenBoard: "O placar fica oculto até a organização revelá-lo.",
  ownResults: "Ver seus resultados",
  provisional: "Estes resultados são provisórios. Os testes finais rodam após o fim.",
  title: "Placar",
  name: "Nome",
  searchName: "Buscar nome",
  favourites: "Favoritas",
  favourite: (team) => `Favorita: ${team}`,
  wall: "Projetor",
  rank: "Posição",
  points: "Pontos",
  nobody: "Nenhum resultado.",
  first: "Primeira a resolver",
  solved: "Resolvido",
  upsolved: "após o fim",
  after: (time) => `em ${time},`,
  tries: (count) => plural(count, { one: "# tentativa", other: "# tentativas" }),
  pending: (count) => plural(count, { one: "# pendente", other: "# pendentes" }),
  legendSolved: "Resolvido após 1 tentativa rejeitada",
  legendTried: "2 tentativas rejeitadas",
  legendNoPoints: "Tentado, sem pontos",
  legendPending: "Pendente, ou oculto pelo congelamento",
  frozen: "O placar está congelado. Os resultados seguintes ficam ocultos até a organização revelá-los.",
  mayChange: "Os resultados finais podem mudar, porque chegaram dados que eles não incluem.",
  majority: {
    contestants: (confirmed: number, verdicts: number) =>
      `Uma maioria dos competidores confirmou ${confirmed} de ${verdicts} veredictos.`,
    jurors: (confirmed: number, verdicts: number) =>
      `Uma maioria dos jurados confirmou ${confirmed} de ${verdicts} veredictos.`,
    rest: "As máquinas deles repetem os demais assim que os testes forem públicos.",
    split: (count: number) =>
      `Veredictos cujas reexecuções não formaram maioria: ${count}. Isso não muda nenhum resultado nem acusa ninguém.`,
    differing: (count: number) =>
      `Veredictos em que a maioria obteve um resultado diferente do da máquina da organização: ${count}. Isso não muda nenhum resultado nem acusa ninguém.`,
  },
  leftOpen: (what: string) => `Os resultados foram finalizados com isto ainda pendente: ${what}.`,
  revised: (times: string) => `A organização revisou os resultados finais: ${times}.`,
  wasAsleep: "A máquina da organização ficou um tempo desligada ou suspensa, e as outras registraram os horários.",
  wasOutOfReach: "A máquina da organização ficou um tempo inacessível, e as outras registraram os horários.",
  dismissed: "O júri descartou esta submissão, por isso ela não conta.",
  moved: (from, to) => `A organização moveu esta submissão de ${from} para ${to}.`,
  heldOut: {
    "not-finalized":
      "Esta submissão chegou quando os resultados já eram finais. Ela contará se a organização os finalizar novamente.",
    "not-started": "Esta submissão não conta porque seu tempo ainda não havia começado.",
    "too-many": "Esta submissão não conta porque você já havia atingido o limite deste problema.",
    "old-login": "Esta submissão não conta porque foi feita com um login que havia sido redefinido.",
  },
  notFinal: "Não são finais. Última atualização:",
  final: "Estes resultados são finais. Obrigado por participar!",
  check: "Como verificá-los",
  moment: "Tempo de prova",
  at: (time) => `Em ${time}`,
  backToNow: "Voltar ao vivo",
  play: "Rever a competição",
  stop: "Parar",
  attempts: "Tentativas",
  noAttempts: "Ainda não há submissões.",
  summary: (rank, solved, minutes) =>
    `Posição ${rank} · ${plural(solved, { one: "# resolvido", other: "# resolvidos" })} · penalidade ${minutes}`,
  summaryPoints: (rank, points) => `Posição ${rank} · ${points} pontos`,
  proof: "Prova",
  penalty: "Penalidade",
  frozenSince: (time) =>
    `O placar foi congelado em ${time}. Os resultados seguintes ficam ocultos até a organização revelá-los.`,
  ghosts: {
    show: (name) => `Mostrar as equipes de ${name}`,
    place: (rank, teams) => `Com elas: ${rank}º de ${teams}`,
    ghost: "Fantasma",
  },
  teams: {
    division: "Divisão",
    category: "Categoria",
    organization: "Instituição",
    all: {
      division: "Todas as divisões",
      category: "Todas as categorias",
      organization: "Todas as instituições",
    },
    overall: "Posição geral",
    overallShort: "geral",
    noDivision: "Sem divisão",
    unofficial: "Não oficial",
    revealed: (team, problem) => `${team}: problema ${problem} (não oficial)`,
  },
  behind: "Mostrar resultados ocultos",
  behindMore: "Você está vendo os resultados ocultos. Não mostre esta tela aos competidores.",
};
