/** The texts of upsolving and virtual participation, which are loaded only with those views. */
import { humanLanguage } from "../texts/index.ts";

const en = {
  title: "Practice",
  intro: "This is an archived contest. Your submissions are judged on this machine, without a network.",
  virtual: "Virtual participation",
  virtualMore: (duration: string) =>
    `You get ${duration}. The real teams appear on the scoreboard at their original times, with your row among them.`,
  name: "Your name on the scoreboard",
  start: "Start virtual participation",
  startAgain: "Start again",
  running: "Your virtual participation is running. Tests, solutions and editorials are hidden until it ends.",
  finished: "Your virtual participation is over. The scoreboard shows your place among the real teams.",
  end: "End now",
  endQuestion: "End your virtual participation?",
  endMore: "Later submissions count as practice. You cannot resume it.",
  upsolve: "Upsolving",
  upsolveMore: "Solve the problems without a clock. A failed test shows its input and the expected answer.",
  solve: "Solve",
  solutions: "Solutions",
  editorial: "Editorial",
  noEditorial: "The organizer did not publish an editorial for this problem.",
  noSolutions: "The organizer did not publish any solutions to this problem.",
  author: "Author",
  reference: "Reference solution",
  input: "Input",
  expected: "Expected answer",
  checker: "Checker message",
  loadingTest: "Running this test again…",
  truncated: "Only the beginning of long texts is shown.",
};

const es: typeof en = {
  title: "Práctica",
  intro: "Este es un concurso archivado. Tus envíos se evalúan en esta máquina, sin red.",
  virtual: "Participación virtual",
  virtualMore: (duration) =>
    `Tienes ${duration}. Los equipos reales aparecen en la clasificación en sus tiempos originales, con tu fila entre ellos.`,
  name: "Tu nombre en la clasificación",
  start: "Iniciar participación virtual",
  startAgain: "Empezar de nuevo",
  running:
    "Tu participación virtual está en curso. Las pruebas, soluciones y editoriales están ocultas hasta que termine.",
  finished: "Tu participación virtual ha terminado. La clasificación muestra tu puesto entre los equipos reales.",
  end: "Terminar ahora",
  endQuestion: "¿Terminar tu participación virtual?",
  endMore: "Los envíos posteriores cuentan como práctica. No podrás reanudarla.",
  upsolve: "Resolver después del concurso",
  upsolveMore: "Resuelve los problemas sin reloj. Una prueba fallida muestra su entrada y la respuesta esperada.",
  solve: "Resolver",
  solutions: "Soluciones",
  editorial: "Editorial",
  noEditorial: "La organización no publicó una editorial para este problema.",
  noSolutions: "La organización no publicó soluciones de este problema.",
  author: "Autor",
  reference: "Solución de referencia",
  input: "Entrada",
  expected: "Respuesta esperada",
  checker: "Mensaje del verificador",
  loadingTest: "Ejecutando esta prueba de nuevo…",
  truncated: "Solo se muestra el principio de los textos largos.",
};

export function words(): typeof en {
  return { en, es }[humanLanguage.value];
}
