import type { nextTexts } from "../../en/organizer/next.ts";
import type { Translation } from "../../translated.ts";

export const next: Translation<typeof nextTexts> = {
  grades: "Calificaciones",
  gradesMore: "Una fila por participante con los puntos de cada problema, incluidos los resultados aún ocultos.",
  download: "Descargar las calificaciones",
  xlsx: "Descargar como hoja de cálculo",
  csv: "CSV",
  warning: (text) => `Comprueba esto antes de usar las cifras: ${text}.`,
  next: "El próximo concurso",
  nextMore: "La copia tiene los mismos ajustes y la misma lista, así que las tarjetas de acceso siguen sirviendo.",
  roundMore: "Todos conservan su nombre y su contraseña, y los resultados se suman. Tú eliges los problemas y la hora.",
  keepPeople: "Conservar a todos los participantes y sumar los resultados",
  copy: "Copiar",
  copyThis: "Copiar este concurso",
  copyTitle: (name) => `Copiar ${name}`,
  copyName: "Nombre del nuevo concurso",
  keep: "Conservar los problemas",
  copied: "La copia está guardada. La encontrarás entre los borradores de la página de inicio.",
  combine: "Combinar las clasificaciones de varios concursos",
  drop: "Suelta aquí los archivos de los concursos",
  dropMore:
    "Guarda cada archivo desde la página de resultados de su concurso. El libro de calificaciones de una clase no necesita archivos.",
  choose: "Elegir archivos",
  best: "Concursos que cuentan para cada participante",
  all: "Todos",
  bestOf: (count) => (count === 1 ? "El mejor" : `Los ${count} mejores`),
  noArchives: "No hay ningún archivo .dikast-archive entre estos archivos.",
  clear: "Empezar de nuevo",
  cut: (shown, count) => `Se muestran las primeras ${shown} de ${count} filas. La hoja de cálculo las tiene todas.`,
};
