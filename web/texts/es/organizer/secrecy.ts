import type { secrecyTexts } from "../../en/organizer/secrecy.ts";
import type { Translation } from "../../translated.ts";

export const secrecy: Translation<typeof secrecyTexts> = {
  title: "Quién puede ver las pruebas y las soluciones",
  levels: {
    solvers: {
      name: "Quienes ya resolvieron el problema",
      more: "Cuando tres concursantes que ejecutan dikast han resuelto un problema, sus máquinas lo evalúan por mayoría. Las tuyas evalúan hasta entonces y mientras el marcador está congelado, y confirman cada veredicto. En una ronda solo de navegadores, las tuyas lo evalúan todo.",
    },
    organizers: {
      name: "Solo la organización",
      more: "Tus máquinas lo evalúan todo y necesitan suficientes núcleos. Elige esta opción si hay premios.",
    },
    all: {
      name: "Todas las máquinas",
      more: "Si tres o más concursantes ejecutan dikast, evalúan sus máquinas y las tuyas confirman los veredictos. Si no, las tuyas lo evalúan todo. Quien busque encontrará las pruebas y las soluciones de los demás.",
    },
  },
  recommended: (level) => `${level} (recomendado)`,
  stayOnline: "Mantén conectada esta máquina, o una de reserva, durante el concurso.",
  known: {
    all: (label) => `Las pruebas de ${label} no son secretas.`,
    some: (label, count, total) =>
      `No todas las pruebas de ${label} son secretas: los concursantes han tenido ${count} de ${total}.`,
    how: {
      public: (contest) => `Fueron públicas en «${contest}».`,
      published: (contest) => `Se publicaron después de «${contest}».`,
      solvers: (contest) => `Las recibieron las máquinas de quienes lo resolvieron en «${contest}».`,
      practice: (list) => `Están en la lista de práctica «${list}».`,
    },
    sent: "Los miembros las han recibido para practicar.",
    except: (promise, labels) => `${promise}, salvo en ${labels}`,
  },
  distribution: {
    title: "Qué recibirán los concursantes",
    destinations: {
      contestants: "Los concursantes reciben",
      machines: "No se muestra, pero está en la máquina de cada concursante que ejecuta dikast",
      judges: "Solo los jueces reciben",
      final: "Cifrado hasta el final",
      solutions: "No se distribuye hasta que publiques las soluciones",
      organizer: "No se distribuye",
    },
    redacted: "Se quitan los comentarios y metadatos de",
  },
  exposures: {
    title: "Una versión anterior empaquetó este concurso con más de lo que necesitan los concursantes.",
    unused: (files: string) => `Archivos sin usar: ${files}.`,
    unredacted: (files: string) => `Comentarios o metadatos en: ${files}.`,
    advice:
      "Esta versión no muestra estas partes, pero desde el inicio están en el disco de quien ejecute dikast. Si revelan una solución, crea el concurso de nuevo antes de que empiece. Si ya ha empezado, dalas por conocidas. Reemplazar un problema no las retira.",
  },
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
