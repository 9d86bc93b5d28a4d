import type { endTexts } from "../../en/organizer/end.ts";
import type { Translation } from "../../translated.ts";

export const end: Translation<typeof endTexts> = {
  title: "Resultados",
  steps: { finalize: "Finalizar", reveal: "Revelar", files: "Exportar", thanks: "Página de cierre" },
  finalize: {
    open: "Antes de finalizar los resultados:",
    nothing: "Todos los envíos están evaluados y todas las preguntas respondidas.",
    button: "Finalizar los resultados",
    more: "Firmarás la clasificación final. Después nada podrá cambiarla. No se puede deshacer.",
    done: "Los resultados son definitivos.",
  },
  blockers: {
    heardAt: (time) => `La revisión empieza a las ${time}.`,
    tooOld: "Un concurso anterior a dikast 0.5.0 no puede omitir esto.",
    running: {
      text: () => "El concurso sigue en marcha.",
      button: "Terminar el concurso",
      more: "El concurso termina en cinco segundos.",
    },
    "extra-time": {
      text: (count) =>
        count === 1 ? "A 1 equipo le queda tiempo extra." : `A ${count} equipos les queda tiempo extra.`,
      button: "Terminar el tiempo extra",
      more: "Todo el tiempo extra termina en cinco segundos.",
    },
    delivering: { text: () => "Aún se están registrando envíos u órdenes de una interrupción." },
    unjudged: {
      text: (count) => (count === 1 ? "1 envío espera su veredicto." : `${count} envíos esperan su veredicto.`),
      button: "Descartar sin veredicto",
      more: "Estos envíos no contarán. No se puede deshacer, así que hazlo solo si ninguna máquina puede evaluarlos.",
    },
    "judge-errors": {
      text: (count) => (count === 1 ? "1 envío no se pudo evaluar." : `${count} envíos no se pudieron evaluar.`),
      button: "Descartar",
      more: "Estos envíos no contarán. No se puede deshacer.",
    },
    questions: {
      text: (count) => (count === 1 ? "1 pregunta no tiene respuesta." : `${count} preguntas no tienen respuesta.`),
      button: "Responder «No comment»",
      more: "Cada equipo recibe esta respuesta en privado.",
    },
    rejudgings: {
      text: (count) => (count === 1 ? "1 reevaluación no ha terminado." : `${count} reevaluaciones no han terminado.`),
      button: "Cancelar la reevaluación",
      more: "Se mantienen los veredictos anteriores.",
    },
    "new-verdicts": {
      text: (count) => (count === 1 ? "Falta revisar 1 reevaluación." : `Falta revisar ${count} reevaluaciones.`),
      button: "Aplicar los nuevos veredictos",
      more: "Los nuevos veredictos sustituyen a los anteriores.",
    },
    disputes: {
      text: (count) => (count === 1 ? "Queda 1 impugnación abierta." : `Quedan ${count} impugnaciones abiertas.`),
      button: "Cerrar sin revisión",
      more: "Los veredictos se mantienen y no se pueden volver a impugnar.",
    },
    "final-tests-due": {
      text: () => "Las pruebas finales no han empezado.",
      button: "Iniciar las pruebas finales",
      more: "Después no se podrá prolongar el concurso.",
    },
    "final-test-errors": {
      text: (count) =>
        count === 1
          ? "1 envío quedó sin veredicto en las pruebas finales."
          : `${count} envíos quedaron sin veredicto en las pruebas finales.`,
      button: "Contar las pruebas preliminares",
      more: "Cada envío recibe su resultado de las pruebas preliminares, o cero puntos en un problema de optimización. Para decidir otra cosa, revísalo y cambia tú el resultado.",
    },
    "final-tests-running": {
      text: () => "Las pruebas finales están en marcha.",
      button: "Detener las pruebas finales",
      more: "Se aplican los resultados obtenidos. Los demás envíos se reintentarán más tarde, salvo que los decidas antes.",
    },
  },
  reveal: {
    moreHidden: "La ceremonia revela los resultados concursante a concursante, del último puesto al primero.",
    hidden: "La clasificación sigue oculta.",
    more: "La ceremonia revela los resultados ocultos por la congelación, equipo por equipo, del último puesto al primero.",
    open: "Abrir la ceremonia",
    lifted: "Todos los resultados son públicos.",
    frozen: "Los equipos aún ven la clasificación congelada.",
  },
  files: {
    more: "Conserva al menos el archivo del concurso: lo contiene todo.",
    noBackup:
      "Hasta que muestres la clasificación, los veredictos del archivo están cifrados y solo este ordenador puede leer sus notas. Para guardarlas en otro sitio, descarga las notas o una copia de seguridad desde la página de inicio.",
    kinds: {
      html: { name: "Clasificación (HTML)", about: "para publicar o imprimir" },
      csv: { name: "Clasificación (CSV)", about: "para hojas de cálculo" },
      tsv: { name: "Clasificación (TSV)", about: "para herramientas del ICPC" },
      json: { name: "Clasificación (JSON)", about: "para scripts" },
      submissions: { name: "Todos los envíos", about: "ZIP, una carpeta por problema y equipo" },
      archive: { name: "Archivo del concurso", about: "todo el concurso en un archivo que cualquiera puede auditar" },
      feed: { name: "Flujo de eventos", about: "NDJSON, para el resolver del ICPC" },
    },
    save: (name) => `Descargar: ${name}`,
    frozen: "Este archivo muestra la clasificación congelada. Descárgalo de nuevo después de descongelarla.",
    missing: (count) =>
      `Falta el código de ${count === 1 ? "1 envío" : `${count} envíos`}: no está en ninguna máquina de la organización.`,
    uncollected: (count) => `Aún se está recopilando el código de ${count === 1 ? "1 envío" : `${count} envíos`}.`,
  },
  ceremony: {
    rehearsal: "El concurso sigue en marcha. Esto es un ensayo con los resultados actuales.",
    noFreeze:
      "La clasificación no se congeló, así que la ceremonia solo presenta los equipos del último puesto al primero.",
    medals: "Número de medallas",
    gold: "Oro",
    silver: "Plata",
    bronze: "Bronce",
    first: "Incluir premios al primero en resolver",
    photos: "Fotos de los equipos",
    photosMore: "Pon a cada archivo el nombre de su equipo (Team Rocket.jpg). Las fotos se quedan en este navegador.",
    photosKnown: (count) =>
      count === 1 ? "1 foto corresponde a un equipo." : `${count} fotos corresponden a equipos.`,
    photosUnknown: (names) => `Ningún equipo coincide: ${names}`,
    begin: "Empezar",
    resume: "Continuar",
    again: "Empezar de nuevo",
    stopped: (step, total) => `Te detuviste en el paso ${step} de ${total}.`,
    screens: "Para usar un proyector, abre esta página en otra ventana. Las dos se mantienen sincronizadas.",
    keys: {
      next: "paso siguiente",
      back: "paso anterior",
      full: "pantalla completa",
      leave: "salir; puedes continuar después",
    },
    space: "Espacio",
    backStep: "Atrás",
    nextStep: "Siguiente",
    fullScreen: "Pantalla completa",
    leave: "Salir",
    over: "Clasificación final",
    unfreeze: "Publicar los resultados",
    rank: (rank) => `Puesto ${rank}`,
    winner: "Ganador",
    medal: { gold: "Medalla de oro", silver: "Medalla de plata", bronze: "Medalla de bronce" },
    firstTo: (labels) => `Primero en resolver ${labels}`,
    moved: (team, problem, rank) => `${team}, problema ${problem}: resuelto, ahora puesto ${rank}`,
    scored: (team, problem, points, rank) => `${team}, problema ${problem}: ${points} puntos, ahora puesto ${rank}`,
    stays: (team, problem) => `${team}, problema ${problem}: no resuelto`,
  },
};
