import type { secrecyTexts } from "../../en/organizer/secrecy.ts";
import type { Translation } from "../../translated.ts";

export const secrecy: Translation<typeof secrecyTexts> = {
  title: "Quién puede ver las pruebas y las soluciones",
  levels: {
    solvers: {
      name: "Quienes ya resolvieron el problema",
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
  recommended: (level) => `${level} (recomendado)`,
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
    here: "Esta máquina",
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
