import type { capacityTexts } from "../../en/organizer/capacity.ts";
import type { Translation } from "../../translated.ts";

export const capacity: Translation<typeof capacityTexts> = {
  title: "Lo que necesita tu ordenador",
  teams: "Asistencia prevista",
  columns: {
    kind: "Si todos entran",
    upload: "Tu subida",
    cores: "Núcleos para evaluar",
    minutes: "Las descargas tardan",
  },
  kinds: { browsers: "con un navegador", nodes: "con dikast", relayed: "con dikast, a través de tu ordenador" },
  ofClass: (pupils, cores, mbit) =>
    `${pupils} alumnos necesitan ${cores} ${cores === 1 ? "núcleo" : "núcleos"}, y unos ${mbit} Mbit/s de subida si trabajan desde casa.`,
  untimed: (problems) =>
    `Puede que basten muchos menos núcleos: falta medir una solución aceptada en ${problems} ${problems === 1 ? "problema" : "problemas"}.`,
  more: "Es una estimación. Los núcleos son para los minutos de más carga; con menos, los veredictos tardan más. La subida solo importa si se participa por internet. Pide que entren con tiempo para las descargas.",
};
