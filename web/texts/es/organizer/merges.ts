import type { mergeTexts } from "../../en/organizer/merges.ts";
import type { Translation } from "../../translated.ts";

export const merges: Translation<typeof mergeTexts> = {
  title: "Fusionado tras un corte de red",
  summary: (from, until, submissions, commands) =>
    `El concurso funcionó en dos partes entre ${from} y ${until}. Envíos fusionados: ${submissions}. Órdenes fusionadas: ${commands}.`,
  waiting: (count) => `Órdenes que esperan veredictos: ${count}.`,
  noAction: "No hace falta hacer nada.",
  review: "Revisar el envío",
  findings: {
    "during-pause": "Se envió durante una pausa que el equipo no podía conocer. Cuenta.",
    "after-end": "Se envió tras un final adelantado que el equipo no podía conocer. Cuenta.",
    "old-login": "Se envió con un acceso que se había restablecido. Cuenta.",
    "over-limit": "El equipo tiene más envíos de este problema de los que permite el límite. Cuentan.",
    "not-frozen": "Este veredicto no se cifró, aunque la clasificación estaba congelada.",
    "old-tests": "Se evaluó con casos que se habían reemplazado. Conviene reevaluarlo.",
    "after-finalization": "Llegó cuando los resultados ya eran definitivos. Se conserva como práctica.",
    "started-twice": "El equipo pulsó Empezar en ambas partes. Cuenta el primer inicio.",
    "command-failed": "Esta orden no se pudo aplicar.",
    "command-held": "Esta orden viene de una máquina retirada. Confírmala o descártala en el resumen.",
    "both-moved-end":
      "Ambas partes movieron el final del concurso, y se aplican los dos cambios. Revisa la hora de finalización.",
  },
  cutOff: (reachable, members) => `Esta máquina solo alcanza ${reachable} de las ${members} máquinas del concurso.`,
  doubts: {
    silent: (name) => `La máquina de la organización «${name}» no responde.`,
    ahead: (name) => `«${name}» tiene envíos u órdenes que aún no han llegado aquí.`,
    removed: (name) => `La máquina retirada «${name}» puede tener envíos u órdenes que no han llegado aquí.`,
    restored:
      "Se sustituyó una máquina que se perdió, y a esta puede faltarle lo más reciente. Vuelve a conectar las demás máquinas y abre el concurso una vez en cada navegador que se usó.",
    newStandby: "Esta máquina se unió como reserva, y ninguna otra ha confirmado aún que sus datos estén completos.",
    copied:
      "Una máquina de la organización continuó con datos copiados o incompletos, y a esta puede faltarle lo más reciente. Vuelve a conectar las demás máquinas y abre el concurso una vez en cada navegador que se usó.",
    council: (count) =>
      `Máquinas que llevaban el registro del concurso, no responden y pueden haber aceptado más envíos: ${count}.`,
    held: (count) => `Órdenes de una máquina retirada por confirmar o descartar: ${count}.`,
    merging: "Esta máquina aún está uniendo las dos partes del concurso tras un corte.",
  },
  losses: {
    "final-tests":
      "Si el concurso se prolongó en otra máquina, las pruebas finales lo terminarán antes y podrían revelarse.",
    unfreeze: "Si el concurso se prolongó en otra máquina, los equipos que aún compiten verán los resultados ocultos.",
    finalize: "No contarán los envíos ni las órdenes que se aceptaron en otras máquinas.",
    "publish-keys": "Los equipos que aún compiten en otra parte recibirán las pruebas y todos los programas.",
  },
  cannotBeUndone: "Esto no se puede deshacer",
  continueAnyway: "Continuar de todos modos",
  finalizeAnyway: "Finalizar de todos modos",
};
