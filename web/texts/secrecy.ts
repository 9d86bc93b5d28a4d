/** The organizer's texts about secrecy. They are separate so that contestants do not load them. */
import { humanLanguage } from "./index.ts";

const en = {
  title: "Who can see tests and solutions",
  levels: {
    solvers: {
      name: "Those who have solved the problem (recommended)",
      more: "Your machine judges the first solves. After that, contestants' machines judge problems they have solved.",
    },
    organizers: {
      name: "Only the organizers",
      more: "Your machines judge everything, so they need enough cores. Choose this when there are prizes.",
    },
    all: {
      name: "Every machine",
      more: "Needs no judge of yours, but anyone who looks can find the tests and other contestants' solutions.",
    },
  },
  stayOnline: "Keep this machine, or another trusted judge, online during the contest.",
  judges: {
    title: "Trusted judges",
    more: "They hold the hidden tests and read every solution. Submissions wait while none is online.",
    states: {
      sage: "organizer",
      trusted: "trusted",
      planned: "approved",
      removed: "removed",
      candidate: "not trusted",
    },
    slots: (count: number) => `judges ${count} at a time`,
    offline: "not judging",
    trust: "Trust",
    trustAsks: (name: string) => `${name} will get the hidden tests and can read every solution.`,
    remove: "Remove",
    removeAsks: (name: string) => `${name} will stop judging. It keeps the keys that it already has.`,
    invite: "Judges' invite",
    inviteMore: "Any machine that joins with this invite becomes a trusted judge. Never give it to contestants.",
  },
  withhold: "Keep tests and solutions secret after the contest. Nobody else can then re-run the verdicts.",
};

const es: typeof en = {
  title: "Quién puede ver las pruebas y las soluciones",
  levels: {
    solvers: {
      name: "Quienes ya resolvieron el problema (recomendado)",
      more: "Tu máquina evalúa las primeras soluciones. Después, cada concursante evalúa problemas que ya resolvió.",
    },
    organizers: {
      name: "Solo la organización",
      more: "Tus máquinas lo evalúan todo y necesitan suficientes núcleos. Elige esta opción si hay premios.",
    },
    all: {
      name: "Todas las máquinas",
      more: "No necesita jueces propios, pero quien busque encontrará las pruebas y las soluciones de los demás.",
    },
  },
  stayOnline: "Mantén conectada esta máquina, u otro juez de confianza, durante el concurso.",
  judges: {
    title: "Jueces de confianza",
    more: "Tienen las pruebas ocultas y leen todas las soluciones. Los envíos esperan si no hay ninguno conectado.",
    states: {
      sage: "organización",
      trusted: "de confianza",
      planned: "aprobado",
      removed: "retirado",
      candidate: "sin aprobar",
    },
    slots: (count) => `evalúa ${count} a la vez`,
    offline: "no está evaluando",
    trust: "Aprobar",
    trustAsks: (name) => `${name} recibirá las pruebas ocultas y podrá leer todas las soluciones.`,
    remove: "Retirar",
    removeAsks: (name) => `${name} dejará de evaluar. Conserva las claves que ya tiene.`,
    invite: "Invitación para jueces",
    inviteMore: "Toda máquina que use esta invitación será juez de confianza. No la des nunca a concursantes.",
  },
  withhold: "Mantener en secreto pruebas y soluciones tras el concurso. Nadie más podrá repetir los veredictos.",
};

export function secrecyTexts(): typeof en {
  return { en, es }[humanLanguage.value];
}
