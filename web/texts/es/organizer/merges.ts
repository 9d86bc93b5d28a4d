import type { mergeTexts } from "../../en/organizer/merges.ts";
import { pluralOf } from "../../plural.ts";
import type { Translation } from "../../translated.ts";

const plural = pluralOf("es");

export const merges: Translation<typeof mergeTexts> = {
  title: "Fusionado tras un corte de red",
  summary: (from, until, submissions, commands) =>
    `El concurso funcionó en dos partes entre ${from} y ${until}. Envíos fusionados: ${submissions}. Órdenes fusionadas: ${commands}.`,
  waiting: (count) => `Órdenes que esperan veredictos: ${count}.`,
  noAction: "No hace falta hacer nada.",
  count: (count) =>
    plural(count, { one: "resultado de un corte por revisar", other: "resultados de un corte por revisar" }),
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
    "both-moved-end":
      "Ambas partes movieron el final del concurso, y se aplican los dos cambios. Revisa la hora de finalización.",
  },
  cutOff: (reachable, members) =>
    `Esta máquina solo alcanza ${reachable} de las ${members} máquinas del concurso. Si las demás siguen funcionando, no contará lo que hayan aceptado desde el corte.`,
  unheardResume: (time) =>
    `Los equipos que estaban sin conexión cuando reanudaste el concurso siguieron en pausa ${time} más.`,
  giveTimeBack: "Devolver el tiempo",
  giveTimeBackMore:
    "Esto prolonga el concurso para todos los equipos, incluidos los que pudieron competir mientras tanto.",
  finalizeAnyway: "Finalizar de todos modos",
};
