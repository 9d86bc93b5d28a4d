import type { libraryTexts } from "../../en/organizer/library.ts";
import type { Translation } from "../../translated.ts";

export const library: Translation<typeof libraryTexts> = {
  open: "Añadir de concursos anteriores…",
  title: "Biblioteca de problemas",
  search: "Buscar por problema o concurso",
  add: "Añadir",
  addProblem: (name) => `Añadir ${name}`,
  added: "Añadido",
  nothingFound: "Ningún problema coincide con la búsqueda.",
};
