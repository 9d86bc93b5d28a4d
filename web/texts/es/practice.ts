import type { practiceTexts } from "../en/practice.ts";
import type { Translation } from "../translated.ts";

export const practice: Translation<typeof practiceTexts> = {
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
  unreachable:
    "La editorial y las soluciones de referencia están en el ordenador de la organización, que no está disponible.",
  omitted: (count) => `Soluciones más lentas que no se muestran: ${count}.`,
  author: "Autor",
  reference: "Solución de referencia",
  expected: "Respuesta esperada",
  loadingTest: "Ejecutando esta prueba de nuevo…",
  truncated: "Solo se muestra el principio de los textos largos.",
};
