import type { reviewTexts } from "../../en/organizer/review.ts";
import type { Translation } from "../../translated.ts";

export const review: Translation<typeof reviewTexts> = {
  canRevise: "Si llega más trabajo después, se te avisará y podrás finalizar de nuevo.",
  lateArrived: "Ha llegado trabajo que los resultados finales no incluyen.",
  times: "Horas registradas",
  finalizeMore: "Vas a firmar la clasificación final. Después solo cambiará si incluyes trabajo que llegue más tarde.",
  finalizeAgain: "Finalizar de nuevo",
  finalizeAgainMore: "La clasificación cambia para todos e indica que se ha revisado.",
  submissions: (count) => (count === 1 ? "1 envío" : `${count} envíos`),
  outage: (machine, from, until) =>
    `«${machine}» estuvo sin conexión de ${from} a ${until}. Solo las máquinas de los participantes avalan las horas de estos envíos.`,
  rejected: (machine, from, until) =>
    `«${machine}» estuvo sin conexión de ${from} a ${until}. Has rechazado las horas que registraron las máquinas de los participantes.`,
  lockedOut: (machine, isRejected) =>
    isRejected
      ? `«${machine}» está bloqueada. Has rechazado las horas que registró.`
      : `«${machine}» está bloqueada. Solo esa máquina avala las horas de estos envíos.`,
  reject: "Rechazar estas horas",
  rejectMore:
    "Estos envíos contarán desde cinco segundos antes de llegar a tus máquinas. Si eso es después del final, pasan a ser de práctica. Hazlo solo si sospechas que hubo trampas.",
  disagreement: (machine, time, isLater) =>
    `«${machine}» registró estos envíos ${time} ${isLater ? "después" : "antes"} que las máquinas de los participantes. Cuentan sus horas.`,
  correct: "Corregir su reloj",
  correctMore:
    "Estos envíos contarán con las horas que registraron las máquinas de los participantes. Hazlo solo si sabes que el reloj iba mal, porque una trampa se vería igual.",
  corrected: (machine, time, isBack) =>
    `Las horas de «${machine}» se han ${isBack ? "atrasado" : "adelantado"} ${time}.`,
  undo: "Deshacer",
};
