import type { standbyTexts } from "../../en/organizer/standbys.ts";
import type { Translation } from "../../translated.ts";

export const standbys: Translation<typeof standbyTexts> = {
  title: "Si falla una máquina",
  mainMachine: "Máquina principal",
  ifStopped: {
    stunLearns:
      "El servidor conoce la dirección IP de cada navegador y máquina, y cuándo se conectan. No ve nombres, problemas ni programas.",
    stunOffer:
      "Los navegadores y las máquinas de casas distintas necesitan un servidor STUN para encontrarse, y este concurso no tiene ninguno. Cloudflare ofrece uno gratuito (stun.cloudflare.com:3478).",
    sentence: (outcome, exception) => `Si esta máquina se detuviera ahora, ${outcome}${exception}.`,
    outcomes: {
      "taken-over": (standby) => `${standby} tomaría el relevo`,
      judged: () => "las demás seguirían evaluando, y la finalización la esperaría",
      "partly-judged": () =>
        "los nodos seguirían evaluándose entre sí en los problemas que tres ya han resuelto, y los demás veredictos la esperarían",
      recorded: () => "los envíos conservarían su hora, y sus veredictos la esperarían",
      halted: () => "los envíos esperarían en los dispositivos de los concursantes, sin hora ni veredicto",
      "no-start": () => "nadie podría unirse, y el concurso no podría empezar",
      "no-resuming": () => "no se podría reanudar el concurso",
      "no-results": () => "no se podrían finalizar los resultados",
    },
    cutOff: {
      guests: ", pero los navegadores quedarían aislados",
      "some-guests": ", pero algunos navegadores quedarían aislados",
      nodes: ", pero algunos nodos quedarían aislados",
      both: ", pero algunos navegadores y nodos quedarían aislados",
    },
    untested: {
      guests: "Aún no se ha comprobado si los navegadores llegan a otra máquina.",
      "some-guests": "Para algunos navegadores aún no se ha comprobado.",
    },
  },
  secondPaths: {
    reasons: {
      "no-webrtc":
        "su navegador no tiene WebRTC. Ayudaría otro navegador, o un segundo ordenador con un enlace que puedan abrir.",
      refused: "las otras máquinas están llenas o no responden. Ayudaría otro ordenador.",
      routers:
        "los routers que hay hasta las otras máquinas no dejan pasar ninguna conexión. Ayudaría un segundo ordenador con un enlace que puedan abrir.",
      "no-udp":
        "ningún servidor STUN les responde. Puede que su red bloquee UDP, o que el puerto UDP del servidor esté cerrado. Ayudaría abrir UDP, o un segundo ordenador con un enlace público.",
      "no-stun": "el concurso no tiene un servidor STUN para su red. Ayudaría elegir uno.",
      "no-machine": "ninguna otra máquina admite navegadores. Ayudaría un segundo ordenador.",
    },
    without: (count, reason) => `${count} no ${count === 1 ? "puede" : "pueden"}, porque ${reason}`,
    count: (withSecondPath, guests) =>
      `Personas que pueden seguir enviando a través de otra máquina: ${withSecondPath} de ${guests}.`,
  },
  poster: (address) => `Si esa dirección deja de funcionar, abre ${address} y entra con tu contraseña.`,
  step: "Un segundo ordenador",
  stepMore:
    "Una máquina de reserva toma el relevo si esta se detiene, y comparte la evaluación cuando hay mucha carga. Basta el portátil de alguien de confianza, incluso en su casa.",
  risk: (machine, remedy) =>
    machine === null ? `Por seguridad: ${remedy}.` : `El concurso no puede seguir sin ${machine}; ${remedy}.`,
  remedies: {
    alone: () => "añade una de reserva, o imprime la clave de recuperación y guarda una copia de seguridad",
    offline: (other) => `vuelve a conectar ${other} o añade una máquina de reserva`,
    syncing: (other) => `espera a que ${other} se ponga al día`,
    majority: () => "necesita la mayoría de las máquinas organizadoras, así que guarda una copia de cada una",
    guests: (other) => `ninguna otra atiende a los navegadores, así que admítelos también en ${other}`,
    relay: (other) => `algunas máquinas solo se conectan a través de ella, así que haz que lleguen también a ${other}`,
    address: (other) =>
      `desde otras redes no se llega a ninguna otra, así que da también una dirección pública a ${other}`,
    "guests-address": (other) =>
      `los navegadores de otras redes no llegan a ninguna otra, así que da a ${other} una dirección pública para invitados`,
    "guests-path": (other) => `comprueba que el cortafuegos de ${other} deja a los invitados abrir su enlace`,
  },
  states: { ready: "Lista", syncing: "Poniéndose al día", offline: "Sin conexión" },
  add: "Añadir una máquina de reserva",
  addSecond: "Añadir un segundo ordenador",
  addAnother: "Añadir otro ordenador",
  addMore:
    "Abre dikast en otra máquina y pega esta invitación en su página de inicio antes de una hora. Mantenla en secreto: esa máquina obtiene todos tus permisos.",
  invite: "Invitación para la máquina de reserva",
  useStun: "Usar el servidor STUN de Cloudflare",
  usesStun: (servers) => `Este concurso usa el servidor STUN ${servers}.`,
  stopStun: "Dejar de usarlo",
  remove: "Quitar",
  removeQuestion: (name) =>
    `${name} dejará de gestionar este concurso. Conserva las pruebas y las claves que ya tiene.`,
  key: "Clave de recuperación",
  showKey: "Mostrar la clave de recuperación",
  keyPurpose:
    "Con esta clave, otro ordenador puede continuar el concurso si pierdes el tuyo. Sustitúyela para dejar fuera a un ladrón.",
  lacksKey: "Esta máquina no tiene ninguna clave de recuperación del concurso.",
  keyOf: (name) => `Clave de recuperación de ${name}`,
  keyMore: "Guárdala lejos de esta máquina y en secreto: abre todas las pruebas, los accesos y los resultados ocultos.",
  keyHow:
    "Si pierdes esta máquina, abre dikast en otra y elige «Recuperar un concurso». También necesitas la dirección de una máquina que siga en el concurso, que aparece en su página Red.",
  copies: (count) =>
    count === 0
      ? "Ninguna otra máquina tiene aún este concurso. Los navegadores no cuentan, así que una clase con un solo portátil necesita una copia de seguridad."
      : `Máquinas desde las que se puede recuperar el concurso: ${count}.`,
  print: "Imprimir",
  recover: "Recuperar un concurso",
  recoverMore: "Si se pierde la máquina del organizador, su clave de recuperación permite que esta tome el relevo.",
  from: "Dirección de una máquina del concurso",
  takeOver: "Tomar el relevo",
  takeOverAnyway: "Tomar el control de todos modos",
  sageAlive: "La clave funciona, pero la máquina de la organización sigue en marcha. Perdería el control del concurso.",
  replace: "Sustituir la clave de recuperación",
  replaceMore:
    "Hazlo si la clave de recuperación o una de tus máquinas puede estar en malas manos. La clave anterior, tus máquinas de reserva, tus jueces de confianza y tus copias anteriores dejarán de servir para este concurso. Un ladrón aún conoce las pruebas. Puedes restablecer las contraseñas en el paso siguiente.",
  knowsLogins: (count) =>
    `Un ladrón también conoce las contraseñas de este concurso (${count}). Al restablecerlas, nadie podrá entrar hasta que repartas las nuevas.`,
  resetLogins: "Restablecer todas las contraseñas",
  loginsAreReset: "Se han restablecido todas las contraseñas. Imprime las tarjetas nuevas en Invitar.",
  precautions: {
    "recovery-key": "Si se pierde esta máquina, tu clave de recuperación permite que otra tome el control.",
    backup: "Tu copia de seguridad puede continuar el concurso en otra máquina.",
  },
  takingOver: "Tomando el relevo…",
};
