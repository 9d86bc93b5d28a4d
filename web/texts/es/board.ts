import type { boardTexts } from "../en/board.ts";
import type { Translation } from "../translated.ts";

export const board: Translation<typeof boardTexts> = {
  hiddenBoard: "La clasificación está oculta hasta que la organización la publique.",
  ownResults: "Ver tus resultados",
  provisional: "Estos resultados son provisionales. Las pruebas finales se ejecutan al terminar el concurso.",
  title: "Clasificación",
  name: "Nombre",
  searchName: "Buscar un nombre",
  favourites: "Favoritos",
  favourite: (team) => `Favorito: ${team}`,
  wall: "Proyector",
  rank: "Puesto",
  points: "Puntos",

  nobody: "No hay coincidencias.",
  first: "Primero en resolverlo",
  solved: "Resuelto",
  upsolved: "tras el final",
  after: (time) => `en ${time},`,
  tries: (count) => (count === 1 ? "1 intento" : `${count} intentos`),
  pending: (count) => `${count} sin resultado`,
  legendSolved: "Resuelto tras 1 intento fallido",
  legendTried: "2 intentos fallidos",
  legendNoPoints: "Intentado, sin puntos",
  legendPending: "Pendiente u oculto por la congelación",
  frozen:
    "La clasificación está congelada. Los resultados posteriores quedan ocultos hasta que la organización los revele.",
  mayChange: "Los resultados definitivos pueden cambiar, porque han llegado datos que no incluyen.",
  majority: {
    contestants: (confirmed: number, verdicts: number) =>
      `Una mayoría de concursantes ha confirmado ${confirmed} de ${verdicts} veredictos.`,
    jurors: (confirmed: number, verdicts: number) =>
      `Una mayoría de los jueces ha confirmado ${confirmed} de ${verdicts} veredictos.`,
    rest: "Sus máquinas repiten el resto cuando los casos de prueba son públicos.",
    split: (count: number) =>
      `Veredictos cuyas repeticiones no alcanzaron una mayoría: ${count}. Esto no cambia ningún resultado ni acusa a nadie.`,
    differing: (count: number) =>
      `Veredictos en los que la mayoría obtuvo otro resultado que la máquina de la organización: ${count}. Esto no cambia ningún resultado ni acusa a nadie.`,
  },
  leftOpen: (what: string) => `Los resultados se declararon definitivos con esto aún pendiente: ${what}.`,
  revised: (times: string) => `La organización ha revisado los resultados definitivos: ${times}.`,
  wasAsleep: "La máquina de la organización estuvo un tiempo apagada o suspendida, y las demás registraron las horas.",
  wasOutOfReach: "La máquina de la organización estuvo un tiempo inaccesible, y las demás registraron las horas.",
  dismissed: "El jurado descartó este envío, así que no cuenta.",
  moved: (from, to) => `La organización movió este envío de las ${from} a las ${to}.`,
  heldOut: {
    "not-finalized":
      "Este envío llegó cuando los resultados ya eran definitivos. Contará si la organización vuelve a cerrarlos.",
    "not-started": "Este envío no cuenta porque tu tiempo aún no había empezado.",
    "too-many": "Este envío no cuenta porque ya habías alcanzado el límite de este problema.",
    "old-login": "Este envío no cuenta porque se hizo con un acceso que se había restablecido.",
  },
  notFinal: "No son definitivos. Última actualización:",
  final: "Estos resultados son definitivos. ¡Gracias por participar!",
  check: "Cómo verificarlos",
  behind: "Mostrar sin congelar",
  behindMore: "Estás viendo la clasificación sin congelar. No dejes que los participantes vean esta pantalla.",
  moment: "Tiempo de concurso",
  at: (time) => `En ${time}`,
  backToNow: "Volver al directo",
  play: "Reproducir el concurso",
  stop: "Detener",
  attempts: "Intentos",
  noAttempts: "Aún no hay envíos.",
  summary: (rank, solved, minutes) => `Puesto ${rank} · ${solved} resueltos · penalización ${minutes}`,
  summaryPoints: (rank, points) => `Puesto ${rank} · ${points} puntos`,
  proof: "Comprobante",
  penalty: "Penaliz.",
  frozenSince: (time) =>
    `La clasificación se congeló en ${time}. Los resultados posteriores quedan ocultos hasta que la organización los revele.`,
  ghosts: {
    show: (name) => `Mostrar los equipos de ${name}`,
    place: (rank, teams) => `Con ellos: puesto ${rank} de ${teams}`,
    ghost: "Fantasma",
  },
  teams: {
    division: "División",
    category: "Categoría",
    organization: "Organización",
    all: {
      division: "Todas las divisiones",
      category: "Todas las categorías",
      organization: "Todas las organizaciones",
    },
    overall: "Puesto general",
    overallShort: "general",
    noDivision: "Sin división",
    unofficial: "No oficial",
    revealed: (team, problem) => `${team}: problema ${problem} (no oficial)`,
  },
};
