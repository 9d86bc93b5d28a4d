import type { kindsTexts } from "../en/kinds.ts";
import type { Translation } from "../translated.ts";

export const kinds: Translation<typeof kindsTexts> = {
  answers: "Respuestas",
  editor: "Editor",
  intro: (example) =>
    `Descarga las entradas y sube una o varias respuestas, o un zip con ellas. Nombra cada respuesta como su entrada, por ejemplo ${example}.`,
  downloadAll: "Descargar todas las entradas",
  choose: "Elegir archivos o un zip",
  drop: "Suelta aquí las respuestas",
  input: "Entrada",
  answer: "Respuesta",
  best: "Tu mejor resultado",
  chooseFor: (test) => `Elegir la respuesta del caso ${test}`,
  chooseOne: "Elegir un archivo",
  remove: (test) => `Quitar la respuesta del caso ${test}`,
  leftOut: (files) => `Estos archivos no corresponden a ningún caso y se omiten: ${files}`,
  unreadable: (file) =>
    `No se puede leer ${file}. Puede estar dañado, protegido con contraseña o comprimido de forma inusual.`,
  twice: (first, second, test) => `${first} y ${second} responden al mismo caso ${test}.`,
  tooLarge: (file, limit) => `${file} supera el límite de ${limit}.`,
  tooMuch: (limit) =>
    `Las respuestas son demasiado grandes para un envío. Envíalas en varias partes; cada una puede ocupar ${limit} comprimida.`,
  none: (example) =>
    `Ningún archivo corresponde a un caso. Nombra cada respuesta como su entrada, por ejemplo ${example}.`,
  byTest: "Resultado de cada caso",
  average: "El valor es el promedio de todos los casos.",
  ruleOutput: (labels) => `Problemas de solo salida: ${labels}. Envías archivos de respuesta en lugar de un programa.`,
  ruleCombined: "En un problema de solo salida cuenta tu mejor respuesta a cada caso, entre todos tus envíos.",
  ruleAllAtOnce: "En un problema de solo salida, un mismo envío debe responder bien a todos los casos.",
  ruleMax: (labels) =>
    `${labels}: cada caso vale una parte igual de los puntos, multiplicada por tu valor ÷ el valor más alto de cualquier participante.`,
  ruleMin: (labels) =>
    `${labels}: cada caso vale una parte igual de los puntos, multiplicada por el valor más bajo de cualquier participante ÷ tu valor.`,
  ruleLast:
    "En un problema de optimización, un caso fallido no da puntos. Si envías programas, cuenta el último que compile, aunque sea peor. Tus puntos cambian cuando otros mejoran, pero no por los envíos que oculta la congelación.",
  ruleAverage:
    "Hasta las pruebas finales solo se compara el promedio de tus valores, para que los casos sigan siendo secretos.",
  rankTime:
    "La clasificación se ordena por problemas resueltos, luego por tiempo de ejecución total y luego por penalización.",
  rankMemory: "La clasificación se ordena por problemas resueltos, luego por memoria total y luego por penalización.",
  tieTime:
    "Los empates se deciden por el número de problemas resueltos por completo y luego por el tiempo de ejecución total.",
  tieMemory: "Los empates se deciden por el número de problemas resueltos por completo y luego por la memoria total.",
  formulaTime:
    "El tiempo de una solución es el de su caso más lento. En cada problema cuenta tu solución completa más rápida, y estos tiempos se suman. Se calculan a partir de las instrucciones ejecutadas, así que son iguales en todas las máquinas, y ningún lenguaje tiene descuento.",
  formulaMemory:
    "La memoria de una solución es su máximo entre todos los casos. En cada problema cuenta tu solución completa que menos usa, y estas cifras se suman. Son iguales en todas las máquinas.",
  improve: "Puedes volver a enviar un problema resuelto para mejorar, sin penalización.",
  exact: "La cifra exacta de una solución completa es pública y no se redondea.",
};
