import type { libraryTexts } from "../../en/organizer/library.ts";
import type { Translation } from "../../translated.ts";

export const library: Translation<typeof libraryTexts> = {
  title: "Biblioteca de problemas",
  add: "Añadir",
  added: "Añadido",
  nothingFound: "Ningún problema coincide con la búsqueda.",
  search: "Buscar por nombre o tema",
  groups: {
    earlier: "Tus problemas anteriores",
    exercises: "Ejercicios para principiantes (en inglés)",
    examples: "Problemas de concurso (en inglés)",
  },
  read: "Leer",
  more: (count) => `${count} más. Búscalos por nombre o tema.`,
  difficulties: { easy: "Fácil", medium: "Medio", hard: "Difícil" },
  uses: { planned: (contest) => `${contest} (previsto)`, list: (list) => `${list} (práctica)` },
  moreUses: (count) => `${count} más`,
  knownTests: "Pruebas no secretas",
};
