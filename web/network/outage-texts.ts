/** Texts about forks, delayed submissions and judging work. */
import { humanLanguage } from "../texts/index.ts";

const en = {
  fork: "The contest's log split into two versions.",
  forkMore:
    "The machines move to one of them automatically. Submissions keep their times, but some may be judged again.",
  forkWarning: (blocks: string) =>
    `The log forked at block ${blocks}: either the organizers' machines were cut off, or a machine signed two versions. Check for excluded machines and delayed submissions.`,
  close: "Got it",
  delayed: "Delayed submissions",
  delayedCount: (count: number): string => (count === 1 ? "submission was delayed" : "submissions were delayed"),
  delayedMore:
    "These teams could not reach anyone who could confirm the time. The claimed time comes from the team's own machine and is not proof.",
  claimed: "Claimed",
  received: "Received",
  afterEnd: "after the end",
  accept: "Accept claimed time",
  acceptMore: (team: string) => `The submission of ${team} will count at the claimed time. This is logged and final.`,
  ownDelayed: (claimed: string, received: string) =>
    `You submitted at ${claimed}, but no one could confirm that time, so the submission counts at ${received}. The organizers can accept the earlier time.`,
  given: "Work given",
  used: "Work used",
  ownWork: (given: string, used: string) =>
    `Your machine has given ${given} of judging, and your submissions have used ${used}. Under load, those who give as much as they use are judged first. Scores are not affected.`,
};

const es: typeof en = {
  fork: "El registro del concurso se dividió en dos versiones.",
  forkMore:
    "Las máquinas pasan a una de ellas automáticamente. Los envíos conservan su hora, pero algunos pueden evaluarse de nuevo.",
  forkWarning: (blocks) =>
    `El registro se bifurcó en el bloque ${blocks}: las máquinas de la organización quedaron aisladas, o una máquina firmó dos versiones. Revisa las máquinas excluidas y los envíos retrasados.`,
  close: "Entendido",
  delayed: "Envíos retrasados",
  delayedCount: (count) => (count === 1 ? "envío llegó con retraso" : "envíos llegaron con retraso"),
  delayedMore:
    "Estos equipos no pudieron contactar con nadie que confirmara la hora. La hora declarada procede de la máquina del equipo y no es una prueba.",
  claimed: "Declarado",
  received: "Recibido",
  afterEnd: "después del final",
  accept: "Aceptar la hora declarada",
  acceptMore: (team) => `El envío de ${team} contará con la hora declarada. Queda registrado y es definitivo.`,
  ownDelayed: (claimed, received) =>
    `Enviaste a las ${claimed}, pero nadie pudo confirmar esa hora, así que el envío cuenta a las ${received}. La organización puede aceptar la hora anterior.`,
  given: "Trabajo aportado",
  used: "Trabajo usado",
  ownWork: (given, used) =>
    `Tu máquina ha aportado ${given} de evaluación y tus envíos han usado ${used}. Con mucha carga, se evalúa primero a quienes aportan tanto como usan. No afecta a la puntuación.`,
};

export function outageWords(): typeof en {
  return humanLanguage.value === "es" ? es : en;
}
