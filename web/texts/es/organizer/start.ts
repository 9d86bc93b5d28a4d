import type { startTexts } from "../../en/organizer/start.ts";
import type { Translation } from "../../translated.ts";
import { counted } from "../../plural.ts";

export const start: Translation<typeof startTexts> = {
  registered: (guests, machines) => {
    const parts = [guests > 0 && counted(guests, "invitado"), machines > 0 && counted(machines, "máquina")].filter(
      Boolean,
    );
    return parts.length === 0 ? "Aún no se ha inscrito nadie" : `Inscripciones: ${parts.join(" y ")}`;
  },
  nobody: "Podrás empezar en cuanto se inscriba un participante.",
  needsMachine: "Este concurso necesita otras máquinas para evaluar, porque organizer_fallback está desactivado.",
  withStandby: "Tus ordenadores evalúan los envíos.",
  alone: "Esta máquina evalúa los envíos. Una máquina de reserva puede compartir ese trabajo.",
  tooFew: (count) => `Los envíos esperarán hasta que haya ${count} máquinas conectadas para evaluarlos.`,
  staysOpen: "La inscripción sigue abierta para quienes lleguen tarde.",
  closes: "La inscripción se cierra al empezar, porque la inscripción tardía está desactivada.",
  isFinal: "El inicio no se puede deshacer.",
  examStaysOpen: "Quienes lleguen tarde aún pueden iniciar sesión.",
};
