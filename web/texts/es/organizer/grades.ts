import type { gradeTexts } from "../../en/organizer/grades.ts";
import { pluralOf } from "../../plural.ts";
import type { Translation } from "../../translated.ts";

const plural = pluralOf("es");

export const grades: Translation<typeof gradeTexts> = {
  mayChange: "Estos resultados aún pueden cambiar:",
  settled: "No queda nada pendiente que pueda cambiar estos resultados.",
  running: "El concurso sigue en marcha.",
  unjudged: (count) =>
    `${plural(count, { one: "Aún se está evaluando # envío", other: "Aún se están evaluando # envíos" })}.`,
  judgeErrors: (count) =>
    `${plural(count, { one: "No se pudo evaluar # envío", other: "No se pudieron evaluar # envíos" })}.`,
  retry: "Evaluar de nuevo",
  delayed: (count) =>
    `${plural(count, { one: "# envío llegó", other: "# envíos llegaron" })} tarde por un problema de conexión.`,
  acceptTimes: (count) => (count === 1 ? "Aceptar la hora declarada" : "Aceptar las horas declaradas"),
  judgeHere: "Evaluar aquí y descargar",
  keepVerdicts: (count) => (count === 1 ? "Mantener el veredicto" : "Mantener los veredictos"),
  keepMore:
    "Los veredictos impugnados contarán tal como están, decida lo que decida el panel. Queda registrado como una corrección, que puedes quitar.",
  keepByHand: "Este veredicto no tiene puntos fijos. Pulsa Revisar y corrígelo.",
  keptReason: "La organización confirmó este veredicto.",
  review: "Revisar",
  disputes: (count) =>
    `${plural(count, { one: "Queda # impugnación", other: "Quedan # impugnaciones" })} por resolver.`,
  rejudging: (judged, count) => `Hay una reevaluación en curso: van ${judged} de ${count} envíos.`,
  unapplied: (count) =>
    `La reevaluación de ${plural(count, { one: "# envío", other: "# envíos" })} ha terminado, pero todavía no cuenta.`,
  apply: "Aplicar",
  replaced: (count, problem) =>
    `Problema ${problem}: ${plural(count, { one: "# veredicto procede", other: "# veredictos proceden" })} de casos que has reemplazado.`,
  staleLateWork: (count: number, problem: string) =>
    `Problema ${problem}: hay envíos tardíos (${count}) que no se pueden evaluar con los casos actuales. Pon una nota.`,
  weights: "Pesos",
  weightsMore: "Los puntos y su máximo se multiplican por el peso. Con 0, el trabajo se muestra, pero no cuenta.",
  wholeWeight: "Toda la tarea, en el libro de notas",
  weight: (weight: number) => `peso ${weight}`,
  changeProblems: "Cambiar los problemas",
  changeProblemsMore:
    "Se vuelve al borrador. Los accesos y sus tarjetas siguen valiendo. Las invitaciones, el código de entrada, los equipos de reserva, los enlaces de ayudantes, la dirección pública, los pesos, las exenciones y la regla de entregas tardías se deben configurar de nuevo.",
  withdraw: "Retirar",
  withdrawMore: "El problema dejará de contar en la clasificación y en las notas. Puedes restablecerlo.",
  restore: "Restablecer",
  endsForGood:
    "El concurso terminará en cinco segundos. Los casos ocultos empiezan en un minuto, y después no se podrá reabrir para todos.",
  sitting: "Todavía hay un examen aplazado en curso.",
  laterSitting: "Examen aplazado",
  laterSittingMore:
    "El examen se abre ahora solo para esta persona, con las mismas reglas. El resultado va a la misma columna del libro de notas.",
  noLaterSitting: "Después, nadie podrá hacer el examen más tarde.",
  tooOldToRejudge: "Un concurso de dikast 0.5.0 o anterior no puede reevaluar los envíos tardíos.",
  rejudge: "Reevaluar y aplicar",
  finalTests: (problem) => `Problema ${problem}: las pruebas finales no han terminado.`,
  runFinalTests: "Ejecutarlas ahora",
  downloaded: "El archivo muestra los resultados actuales. La lista de arriba indica qué puede cambiarlos aún.",
  finalizeAnyway: "Los veredictos y las horas que aparecen en Notas se quedarán como están.",
  publishesNow: "Esto también publica los casos ocultos y los programas de todos para todos los concursantes.",
  publishesLater:
    "Cuando se revele la clasificación, los casos ocultos y los programas de todos se publicarán para todos los concursantes.",
  staysSecret: "Los casos ocultos y los programas siguen siendo secretos.",
  reveal: "Mostrar la clasificación",
  revealMore: "Todos verán los puntos de todos. No se puede deshacer.",
  other: "Clasificación, exportaciones y cierre",
};
