/** The texts of the jury's view, which are loaded only with it. */
import { humanLanguage } from "../../texts/index.ts";

const en = {
  all: "All",
  range: (from: number, to: number, total: number) => `${from}–${to} of ${total}`,
  newer: "Newer",
  older: "Older",
  rejudge: "Rejudge",
  tests: "Tests",
  test: "Test",
  running: "Running the submission again on this machine…",
  differs: "On this machine the verdict differs from the official one.",
  compiler: "Compiler output",
  input: "Input",
  output: "Output",
  checker: "Checker message",
  truncated: "Only the beginning of long texts is shown.",
};

const es: typeof en = {
  all: "Todos",
  range: (from, to, total) => `${from}–${to} de ${total}`,
  newer: "Más recientes",
  older: "Más antiguos",
  rejudge: "Reevaluar",
  tests: "Pruebas",
  test: "Prueba",
  running: "Ejecutando el envío de nuevo en este equipo…",
  differs: "En este equipo el veredicto es distinto del oficial.",
  compiler: "Salida del compilador",
  input: "Entrada",
  output: "Salida",
  checker: "Mensaje del corrector",
  truncated: "Solo se muestra el principio de los textos largos.",
};

export function words(): typeof en {
  return { en, es }[humanLanguage.value];
}
