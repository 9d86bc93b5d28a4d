import type { outcomeTexts } from "../en/outcome.ts";
import type { Translation } from "../translated.ts";

export const outcome: Translation<typeof outcomeTexts> = {
  marked: (points) => `Tu docente ha dado ${points} puntos en este problema. Esa es la nota que cuenta.`,
  why: {
    compileError: "Tu programa no se pudo compilar, así que no se ejecutó ninguna prueba.",
    sample: "Tu programa falla en un ejemplo.",
    samplesOnly: "Solo se han ejecutado los ejemplos. Los puntos salen de las pruebas ocultas, tras el final.",
    pretests: "Tras el final se ejecutarán más pruebas, que pueden cambiar este resultado.",
    passed: "Tu programa resuelve este problema.",
    hidden: "Tu programa no supera todas las pruebas del jurado.",
    counted: (passed, total) =>
      `Pruebas ocultas superadas: ${passed} de ${total}. Cada una vale la misma parte de los puntos.`,
  },
  next: {
    compileError: "Corrige el primer error de abajo y vuelve a ejecutarlo.",
    sample: "Corrige eso primero y ejecútalo antes de volver a enviar.",
    ownTests: "Prueba con tus propias entradas, como la más pequeña y la más grande.",
    WA: "Busca un caso que los ejemplos no cubran, como la entrada más pequeña o la más grande, y ejecuta tu programa con él.",
    TLE: "Es demasiado lento en una prueba. Ejecútalo con la mayor entrada permitida y busca un bucle infinito o un método más rápido.",
    MLE: "Usa demasiada memoria en una prueba. Ejecútalo con la mayor entrada permitida y guarda menos datos.",
    RE: "Se interrumpe en una prueba. Busca un índice fuera de rango o una división por cero. Si encuentras una entrada así, al ejecutarlo verás la línea.",
    OLE: "Imprime demasiado en una prueba. Busca un bucle infinito o mensajes de depuración.",
  },
  summary: {
    title: "Tu resultado",
    rank: (rank) => `Puesto ${rank}`,
    solved: (solved, total) => `Resueltos: ${solved} de ${total}`,
    undelivered: "No es definitivo: algunos de tus envíos aún no han llegado. Mantén esta página abierta.",
    hiddenTests: "No es definitivo: las pruebas ocultas aún no han terminado.",
    teacher: "Tu docente aún puede cambiar estos puntos.",
    provisional: "Esto aún puede cambiar hasta que los organizadores cierren los resultados.",
    claimed: "Un envío se hizo a tiempo, pero llegó después del final. La organización aún debe decidir si cuenta.",
    final: "Los organizadores han cerrado este resultado.",
    practice:
      "Para practicar, abre un problema de abajo y envía como antes. No afecta a la clasificación. En un club, la organización ve tu práctica.",
    practiceInClass:
      "Para practicar, abre un problema de abajo y envía como antes. Tu docente decide si el trabajo tardío cuenta.",
  },
};
