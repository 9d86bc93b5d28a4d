import type { endTexts } from "../../en/organizer/end.ts";
import type { Translation } from "../../translated.ts";

export const end: Translation<typeof endTexts> = {
  title: "Resultados",
  steps: { finalize: "Finalizar", reveal: "Revelar", files: "Exportar", thanks: "Página de cierre" },
  finalize: {
    button: "Finalizar los resultados",
    more: "Firmarás la clasificación final. Después nada podrá cambiarla. No se puede deshacer.",
    done: "Los resultados son definitivos.",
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
