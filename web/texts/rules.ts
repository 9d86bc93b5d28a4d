/** The texts of the Rules view, which load with it. */
import { humanLanguage } from "./index.ts";

const en = {
  icpc: "Teams are ranked by problems solved, then by penalty time.",
  penalty: (minutes: number) =>
    `A solved problem's penalty is the minute it was solved, plus ${minutes} min for each rejected submission before it.`,
  compileCosts: "A compilation error counts as a rejected submission.",
  compileFree: "A compilation error costs no penalty.",
  ioi: "Teams are ranked by total points.",
  bestSubmission: "Your best submission to each problem counts.",
  bestGroups: "Your best result in each subtask counts, over all submissions.",
  noFreeze: "The scoreboard does not freeze.",
  freeze: (minutes: number) => `The scoreboard freezes ${minutes} min before the end.`,
  interval: (seconds: number) => `You must wait ${seconds} s between submissions.`,
  language: "Language",
  compiler: "Compiler and flags",
  limits: "Limits",
  time: "Time",
  memory: "Memory",
  source: "Code size",
  submissions: "Submissions",
  unlimited: "Unlimited",
  judging: "Who judges",
  levels: {
    solvers:
      "The organizers' machines judge the first solves of a problem. After that, machines whose owners have solved it judge too. Other contestants can read your code only for problems that they have solved.",
    organizers:
      "Only the organizers' machines judge. Other contestants cannot read your code or the hidden tests during the contest.",
    open: "This contest keeps nothing secret: other contestants' machines receive your code and the hidden tests. Looking at them is cheating.",
  },
  rounded: "You see the results of the samples only, and time and memory are rounded up to a tenth of the limit.",
  finalTests: (labels: string) =>
    `These problems are judged on pretests, and final tests decide after the end: ${labels}.`,
};

const es: typeof en = {
  icpc: "Los equipos se ordenan por problemas resueltos y después por penalización.",
  penalty: (minutes: number) =>
    `La penalización de un problema resuelto es el minuto en que se resolvió, más ${minutes} min por cada envío rechazado anterior.`,
  compileCosts: "Un error de compilación cuenta como envío rechazado.",
  compileFree: "Un error de compilación no penaliza.",
  ioi: "Los equipos se ordenan por puntos totales.",
  bestSubmission: "Cuenta tu mejor envío de cada problema.",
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
      "Las máquinas de la organización evalúan las primeras soluciones de cada problema. Después evalúan también las de quienes ya lo resolvieron. Los demás solo pueden leer tu código de los problemas que ya resolvieron.",
    organizers:
      "Solo evalúan las máquinas de la organización. Durante el concurso, los demás no pueden leer tu código ni las pruebas ocultas.",
    open: "Este concurso no guarda secretos: las máquinas de los demás reciben tu código y las pruebas ocultas. Mirarlos es hacer trampa.",
  },
  rounded:
    "Solo ves los resultados de los ejemplos, y el tiempo y la memoria se redondean hacia arriba a décimas del límite.",
  finalTests: (labels) =>
    `Estos problemas se evalúan con pruebas previas, y las pruebas finales deciden al terminar: ${labels}.`,
};

export function rulesTexts(): typeof en {
  return humanLanguage.value === "es" ? es : en;
}
