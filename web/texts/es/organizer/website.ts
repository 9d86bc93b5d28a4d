import type { websiteTexts } from "../../en/organizer/website.ts";
import { counted } from "../../plural.ts";
import type { Translation } from "../../translated.ts";

export const website: Translation<typeof websiteTexts> = {
  step: "Sitio web",
  more: "Publica el concurso como un sitio para cualquier servidor web. Los visitantes pueden resolver sus problemas, y sus navegadores los evalúan.",
  notOver: "Cuando termine el concurso, podrás publicarlo como sitio web.",
  title: "Publicar como sitio web",
  problemsOnly: "Solo los problemas y sus casos, para practicar",
  problemsOnlyMore:
    "No se publican notas, programas de participantes ni anuncios. Los casos ocultos se hacen públicos, así que espera a las entregas tardías.",
  noTests: (labels) =>
    `Los visitantes no pueden enviar a ${labels} porque los casos no se publican. Para publicarlos sin los resultados, elige «Solo los problemas y sus casos».`,
  suspected: (place, words) =>
    `Estas palabras en ${place} pueden ser nombres de participantes: ${words}. Se publicarán tal cual.`,
  parts: {
    title: "el nombre del concurso",
    announcements: "los anuncios",
    statement: "el enunciado de",
    tests: "los casos de",
    solutions: "las soluciones de",
    submissions: "los envíos a",
  },
  anonymous: "Sustituir los nombres de los concursantes por números",
  solutions: "Incluir editoriales y soluciones de referencia",
  sources: "Código de los concursantes",
  sourceChoices: { accepted: "Envíos aceptados", all: "Todos los envíos", none: "Ninguno" },
  contents: "Cualquiera que tenga la dirección verá",
  statement: "enunciado",
  samples: "ejemplos (los demás casos no se publican)",
  tests: (count) => counted(count, "caso de prueba", "casos de prueba"),
  editorial: "editorial",
  references: (count) => counted(count, "solución de referencia", "soluciones de referencia"),
  namedBoard: (count) => `La clasificación de ${counted(count, "equipo")}, con sus nombres, miembros y organizaciones`,
  numberedBoard: (count) => `La clasificación de ${counted(count, "equipo")}, con números en lugar de nombres`,
  announcements: (count) => counted(count, "anuncio o respuesta pública", "anuncios y respuestas públicas"),
  published: (count) => (count === 0 ? "Ningún código de los concursantes" : `El código de ${counted(count, "envío")}`),
  recognizable: "El código aún puede revelar a su autor, por ejemplo por un apodo en un comentario.",
  notFinalized: "Los resultados todavía no son definitivos.",
  frozen: (count) =>
    `La clasificación sigue congelada u oculta, así que se omiten los resultados de ${counted(count, "envío")}.`,
  namedSources: (count) =>
    `${counted(count, "envío se omite", "envíos se omiten")} por contener el nombre de un concursante.`,
  noCompiler: (language) => `${language} no se puede evaluar en el sitio web.`,
  download: "Descargar el sitio web",
  writing: "La primera vez, preparar los compiladores puede tardar unos minutos.",
  written: (size) => `Descomprime el archivo ZIP (${size}) y sube su contenido a un servidor web como GitHub Pages.`,
};
