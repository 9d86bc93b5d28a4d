/** The texts of the start button, which the dashboard and the invitation share. */
import { humanLanguage } from "../../../texts/index.ts";

const s = (count: number, one: string, many = `${one}s`): string => `${count} ${count === 1 ? one : many}`;

const en = {
  registered: (guests: number, machines: number) => {
    const parts = [guests > 0 && s(guests, "guest"), machines > 0 && s(machines, "machine")].filter(Boolean);
    return parts.length === 0 ? "Nobody has registered yet" : `${parts.join(" and ")} registered`;
  },
  nobody: "You can start as soon as one contestant has registered.",
  needsMachine: "This contest needs other machines to judge, because its organizer_fallback setting is off.",
  alone: "This machine judges the submissions. More machines can join at any time to help.",
  tooFew: (count: number) => `Submissions will wait until ${count} machines are connected to judge them.`,
  staysOpen: "Registration stays open, so latecomers can still join.",
  closes: "Registration closes at the start, because late registration is off.",
  isFinal: "The start cannot be undone.",
};

const es: typeof en = {
  registered: (guests, machines) => {
    const parts = [guests > 0 && s(guests, "invitado"), machines > 0 && s(machines, "máquina")].filter(Boolean);
    return parts.length === 0 ? "Aún no se ha inscrito nadie" : `Inscripciones: ${parts.join(" y ")}`;
  },
  nobody: "Podrás empezar en cuanto se inscriba un participante.",
  needsMachine: "Este concurso necesita otras máquinas para evaluar, porque organizer_fallback está desactivado.",
  alone: "Esta máquina evalúa los envíos. Pueden unirse más máquinas en cualquier momento para ayudar.",
  tooFew: (count) => `Los envíos esperarán hasta que haya ${count} máquinas conectadas para evaluarlos.`,
  staysOpen: "La inscripción sigue abierta para quienes lleguen tarde.",
  closes: "La inscripción se cierra al empezar, porque la inscripción tardía está desactivada.",
  isFinal: "El inicio no se puede deshacer.",
};

export function startTexts(): typeof en {
  return { en, es }[humanLanguage.value];
}
