import type { trainingTexts } from "../en/training.ts";
import type { Translation } from "../translated.ts";

export const training: Translation<typeof trainingTexts> = {
  title: (club) => `${club}: práctica`,
  seen: "La organización ve tu práctica, con tus programas.",
  seenOnNode:
    "Este equipo evalúa al instante, incluso sin conexión. En el próximo contacto, el equipo de la organización recibe tus programas y los evalúa de nuevo.",
  unavailable:
    "La práctica es para los miembros de un club y viene del equipo de la organización. Serás miembro cuando termine tu primera ronda.",
  search: "Buscar",
  unsolvedOnly: "Solo sin resolver",
  progress: (solved, count) => `${solved} de ${count} resueltos`,
  none: "No hay problemas. Vienen de las rondas terminadas y de las listas de práctica de la organización.",
  from: "Origen",
  states: {
    solved: "Resuelto en una ronda",
    upsolved: "Resuelto en la práctica",
    waiting: "Esperando el veredicto",
    tried: "Intentado",
  },
  previous: "Anterior",
  next: "Siguiente",
  all: "Todos los problemas",
  onTest: (test) => `en la prueba ${test}`,
  partial: "(parcialmente correcto)",
  local: "la organización aún no lo ha evaluado",
};
