/** The texts of the rejudging views, which are loaded only with them. */
import { humanLanguage } from "../../texts/index.ts";

const en = {
  title: "Rejudging",
  lead: "Rejudging runs at a lower priority than new submissions. The old verdicts count until you review the changes and apply them.",
  all: "All",
  verdict: "Current verdict",
  reasonExample: "test 7 was wrong",
  start: (count: number) => (count === 1 ? "Rejudge 1 submission" : `Rejudge ${count} submissions`),
  nothing: "No submissions match.",
  none: "No rejudgings yet.",
  columns: { what: "Selection", state: "Status", changes: "Changes", before: "Before", after: "After" },
  everything: "All submissions",
  one: "One submission",
  back: "All rejudgings",
  states: {
    judging: "In progress",
    judged: "Ready for review",
    applied: "Applied",
    cancelled: "Cancelled",
  },
  progress: (judged: number, total: number) => `${judged} of ${total} judged`,
  summary: (changed: number, total: number) =>
    changed === 0 ? `None of the ${total} verdicts changed.` : `${changed} of ${total} verdicts changed.`,
  gained: (count: number) => (count === 1 ? "1 team moves up" : `${count} teams move up`),
  lost: (count: number) => (count === 1 ? "1 team moves down" : `${count} teams move down`),
  apply: "Apply",
  applyMore: (changed: number) =>
    `This changes ${changed === 1 ? "1 verdict" : `${changed} verdicts`} and updates the scoreboard. This cannot be undone.`,
  finish: "Done",
  cancel: "Keep the old verdicts",
  cancelMore: "The new verdicts will be discarded. You can start another rejudging later.",
  scoreboard: "Scoreboard",
  noRows: "The scoreboard does not change.",
  offBoard: "unranked",
  standing: (rank: string, solved: number, minutes: number) => `rank ${rank}: ${solved} solved, ${minutes} min`,
  standingPoints: (rank: string, points: string) => `rank ${rank}: ${points} points`,
  matrix: "Verdicts before and after",
  matrixCell: (before: string, after: string, count: number) => `${before} to ${after}: ${count}`,
  verdicts: "Changed verdicts",
  filtered: "Show all",
  failed: (count: number) =>
    count === 1
      ? "1 submission could not be rejudged and keeps its old verdict."
      : `${count} submissions could not be rejudged and keep their old verdicts.`,
  sources: "Source",
  compare: "Compare source code",
  left: "Left",
  right: "Right",
  choose: "Choose a submission",
};

const es: typeof en = {
  title: "Reevaluación",
  lead: "La reevaluación tiene menos prioridad que los envíos nuevos. Los veredictos anteriores cuentan hasta que revises los cambios y los apliques.",
  all: "Todos",
  verdict: "Veredicto actual",
  reasonExample: "el caso 7 estaba mal",
  start: (count) => (count === 1 ? "Reevaluar 1 envío" : `Reevaluar ${count} envíos`),
  nothing: "Ningún envío coincide.",
  none: "Aún no hay reevaluaciones.",
  columns: { what: "Selección", state: "Estado", changes: "Cambios", before: "Antes", after: "Después" },
  everything: "Todos los envíos",
  one: "Un envío",
  back: "Todas las reevaluaciones",
  states: { judging: "En curso", judged: "Lista para revisar", applied: "Aplicada", cancelled: "Cancelada" },
  progress: (judged, total) => `${judged} de ${total} evaluados`,
  summary: (changed, total) =>
    changed === 0
      ? `Los ${total} veredictos quedan como están.`
      : `${changed === 1 ? "Cambia" : "Cambian"} ${changed} de ${total} veredictos.`,
  gained: (count) => (count === 1 ? "1 equipo sube" : `${count} equipos suben`),
  lost: (count) => (count === 1 ? "1 equipo baja" : `${count} equipos bajan`),
  apply: "Aplicar",
  applyMore: (changed) =>
    `Se ${changed === 1 ? "cambiará 1 veredicto" : `cambiarán ${changed} veredictos`} y se actualizará la clasificación. No se puede deshacer.`,
  finish: "Listo",
  cancel: "Conservar los veredictos anteriores",
  cancelMore: "Los veredictos nuevos se descartarán. Puedes iniciar otra reevaluación después.",
  scoreboard: "Clasificación",
  noRows: "La clasificación no cambia.",
  offBoard: "sin puesto",
  standing: (rank, solved, minutes) => `puesto ${rank}: ${solved} resueltos, ${minutes} min`,
  standingPoints: (rank, points) => `puesto ${rank}: ${points} puntos`,
  matrix: "Veredictos antes y después",
  matrixCell: (before, after, count) => `${before} a ${after}: ${count}`,
  verdicts: "Veredictos modificados",
  filtered: "Mostrar todos",
  failed: (count) =>
    count === 1
      ? "1 envío no se pudo reevaluar y conserva su veredicto."
      : `${count} envíos no se pudieron reevaluar y conservan su veredicto.`,
  sources: "Código",
  compare: "Comparar código",
  left: "Izquierda",
  right: "Derecha",
  choose: "Elige un envío",
};

export function rejudgingWords(): typeof en {
  return { en, es }[humanLanguage.value];
}
