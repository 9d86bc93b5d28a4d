import type { explanationTexts } from "../en/explanations.ts";
import type { Translation } from "../translated.ts";

export const explanations: Translation<typeof explanationTexts> = {
  checker: {
    secret:
      "El corrector es secreto, así que tu salida se comparó con la del ejemplo. Otra respuesta también podría ser correcta.",
    "output-short": ({ line, expected }) => `Línea ${line}: tu salida termina, pero se esperaba ${expected}.`,
    "output-long": ({ line, got }) => `Línea ${line}: tu salida debería terminar, pero sigue con ${got}.`,
    "space-differs": ({ line }) => `Línea ${line}: los espacios o los saltos de línea no coinciden.`,
    "space-extra": ({ line }) => `Línea ${line}: sobran espacios o saltos de línea.`,
    "not-a-number": ({ line, got }) => `Línea ${line}: se esperaba un número y se obtuvo ${got}.`,
    "number-differs": ({ line, expected, got, difference }) =>
      `Línea ${line}: se esperaba ${expected} y se obtuvo ${got}, con una diferencia de ${difference}.`,
    prompt: ({ got }) =>
      `Tu respuesta es correcta, pero el mensaje ${got} cuenta como salida. Lee la entrada sin mostrar ningún mensaje.`,
    "token-differs": ({ line, expected, got }) => `Línea ${line}: se esperaba ${expected} y se obtuvo ${got}.`,
  },
  causes: {
    "null-pointer": () => "El programa leyó o escribió a través de un puntero nulo.",
    "bad-address": () => "El programa accedió a memoria ajena (violación de segmento). Revisa índices y punteros.",
    "division-by-zero": () => "El programa dividió entre cero.",
    index: ({ index, container, size }) =>
      `El índice ${index} está fuera de ${container}${size === null ? "" : ` (tamaño ${size})`}.`,
    "empty-container": ({ operation }) => `Se llamó a ${operation}() con un contenedor vacío.`,
    overflow: ({ expression, type }) => `${expression} desborda: el resultado no cabe en ${type}.`,
    shift: ({ bits, amount }) =>
      `Un número de ${bits} bits se desplazó ${amount}. El valor debe ser al menos 0 y menor que ${bits}.`,
    "missing-return": (cause) => `${cause.function} terminó sin devolver un valor.`,
    "library-check": ({ message }) => `La biblioteca estándar se usó incorrectamente: ${message}`,
    assertion: ({ condition }) => `Falló la aserción ${condition}.`,
    exception: ({ name, message }) =>
      `El programa terminó con la excepción no capturada ${name}${message === "" ? "" : `: ${message}`}`,
    panic: ({ message }) => `El programa terminó con un panic: ${message}`,
    recursion: (cause) => `La recursión en ${cause.function} es infinita o demasiado profunda.`,
    "stack-overflow": () =>
      "La pila se desbordó. Una recursión es demasiado profunda o un arreglo local es demasiado grande.",
    "exit-code": ({ exitCode }) => `El programa terminó con código ${exitCode}. Debe terminar con 0.`,
    crash: () => "El programa falló o abortó.",
    "time-limit": () => "El programa se detuvo en el límite de tiempo.",
    "memory-limit": () => "El programa necesitó más memoria de la permitida.",
    "output-limit": () => "El programa imprimió más de lo permitido.",
    "no-flush": () => "Tu programa y el interactor esperan entrada. ¿Vaciaste la salida (flush)?",
  },
  searching: "Buscando la causa",
  notSearched: "No se pudo repetir la ejecución. Inténtalo en un momento.",
  nothingFound: "Una ejecución comprobada no encontró índices inválidos ni desbordamientos.",
  off: "Las ejecuciones comprobadas y los perfiles están desactivados en este concurso.",
  later: "Después:",
  stack: "Pila de llamadas",
  at: (name) => `en ${name}`,
  from: (name) => `llamado desde ${name}`,
  library: (name) => `en ${name} de la biblioteca`,
  repeats: "repetidamente",
  profile: "En qué se fue el tiempo",
  partialProfile: (time) => `En qué se fueron los primeros ${time}`,
};
