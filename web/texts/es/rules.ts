import type { rulesTexts } from "../en/rules.ts";
import type { Translation } from "../translated.ts";

export const rules: Translation<typeof rulesTexts> = {
  icpc: "La clasificación se ordena por problemas resueltos y después por penalización.",
  penalty: (minutes: number) =>
    `La penalización de un problema resuelto es el minuto en que se resolvió, más ${minutes} min por cada envío rechazado anterior.`,
  compileCosts: "Un error de compilación cuenta como envío rechazado.",
  compileFree: "Un error de compilación no penaliza.",
  ioi: "La clasificación se ordena por puntos totales.",
  bestSubmission: "Cuenta tu mejor envío de cada problema.",
  lastSubmission: "Cuenta tu último envío de cada problema, aunque uno anterior fuera mejor.",
  lastCompiled: "En cada problema cuenta tu último envío que compile, aunque uno anterior fuera mejor.",
  feedback: {
    verdict: "Ves el veredicto, pero no qué caso oculto falló.",
    samples: "Durante el concurso solo se ejecutan los ejemplos. Los casos ocultos deciden al terminar.",
  },
  bestGroups: "Cuenta tu mejor resultado en cada subtarea, entre todos tus envíos.",
  noFreeze: "La clasificación no se congela.",
  freeze: (minutes: number) => `La clasificación se congela ${minutes} min antes del final.`,
  interval: (seconds: number) => `Debes esperar ${seconds} s entre envíos.`,
  language: "Lenguaje",
  compiler: "Compilador y opciones",
  limits: "Límites",
  time: "Tiempo",
  memory: "Memoria",
  source: "Tamaño del código",
  submissions: "Envíos",
  unlimited: "Sin límite",
  judging: "Quién evalúa",
  levels: {
    solvers:
      "Las máquinas de la organización evalúan un problema hasta que lo resuelven tres concursantes que ejecutan dikast. Después lo evalúan también las de quienes ya lo resolvieron. Los demás solo pueden leer tu código de los problemas que ya resolvieron.",
    organizers:
      "Solo evalúan las máquinas de la organización. Durante el concurso, los demás no pueden leer tu código ni las pruebas ocultas.",
    open: "Este concurso no guarda secretos: las máquinas de los demás reciben tu código y las pruebas ocultas. Mirarlos es hacer trampa.",
  },
  rounded:
    "Solo ves los resultados de los ejemplos, y el tiempo y la memoria se redondean hacia arriba a décimas del límite.",
  finalTests: (labels) =>
    `Estos problemas se evalúan con pruebas previas, y las pruebas finales deciden al terminar: ${labels}.`,
};
