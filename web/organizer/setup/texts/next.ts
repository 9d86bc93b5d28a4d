/** The texts of grades, of copying a contest, and of combining standings. */
import { humanLanguage } from "../../../texts/index.ts";

const en = {
  grades: "Grades",
  gradesMore: "A row for each contestant with the points for each problem, including results that are still hidden.",
  download: "Download grades",
  xlsx: "Download as a spreadsheet",
  csv: "CSV",
  warning: (text: string) => `The figures may still change: ${text}.`,
  next: "The next contest",
  nextMore: "A copy has the same settings and the same roster, so printed login cards keep working.",
  copy: "Copy",
  copyThis: "Copy this contest",
  copyTitle: (name: string) => `Copy ${name}`,
  copyName: "Name of the new contest",
  keep: "Keep the problems",
  copied:
    "The copy is saved. When this contest is over, stop dikast, run dikast web again and find it under Create a contest.",
  combine: "Combine the standings of several contests",
  drop: "Drop contest archives here",
  dropMore: "Save each archive from the Results page of its contest. Contestants are matched by name.",
  choose: "Choose archives",
  best: "Contests that count for each contestant",
  all: "All",
  bestOf: (count: number) => (count === 1 ? "The best one" : `The best ${count}`),
  noArchives: "There is no .dikast-archive file among these files.",
  clear: "Start again",
  cut: (shown: number, count: number) =>
    `The first ${shown} of ${count} rows are shown. The spreadsheet has all of them.`,
};

const es: typeof en = {
  grades: "Calificaciones",
  gradesMore: "Una fila por participante con los puntos de cada problema, incluidos los resultados aún ocultos.",
  download: "Descargar las calificaciones",
  xlsx: "Descargar como hoja de cálculo",
  csv: "CSV",
  warning: (text) => `Las cifras aún pueden cambiar: ${text}.`,
  next: "El próximo concurso",
  nextMore: "La copia tiene los mismos ajustes y la misma lista, así que las tarjetas de acceso siguen sirviendo.",
  copy: "Copiar",
  copyThis: "Copiar este concurso",
  copyTitle: (name) => `Copiar ${name}`,
  copyName: "Nombre del nuevo concurso",
  keep: "Conservar los problemas",
  copied:
    "La copia está guardada. Cuando acabe este concurso, detén dikast, ejecuta dikast web y búscala en Crear un concurso.",
  combine: "Combinar las clasificaciones de varios concursos",
  drop: "Suelta aquí los archivos de los concursos",
  dropMore:
    "Guarda cada archivo desde la página de resultados de su concurso. Los participantes se emparejan por nombre.",
  choose: "Elegir archivos",
  best: "Concursos que cuentan para cada participante",
  all: "Todos",
  bestOf: (count) => (count === 1 ? "El mejor" : `Los ${count} mejores`),
  noArchives: "No hay ningún archivo .dikast-archive entre estos archivos.",
  clear: "Empezar de nuevo",
  cut: (shown, count) => `Se muestran las primeras ${shown} de ${count} filas. La hoja de cálculo las tiene todas.`,
};

export function nextTexts(): typeof en {
  return { en, es }[humanLanguage.value];
}
