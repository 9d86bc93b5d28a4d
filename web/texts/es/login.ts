import type { loginTexts } from "../en/login.ts";
import type { Translation } from "../translated.ts";

export const login: Translation<typeof loginTexts> = {
  lead: "Inicia sesión con los datos de tu tarjeta.",
  username: "Usuario",
  password: "Contraseña",
  signIn: "Iniciar sesión",
  signingIn: "Iniciando sesión…",
  without: "Participar sin usuario",
  reset: "La organización ha restablecido tu acceso. Inicia sesión con la contraseña nueva. Tus envíos se conservan.",
  drafts: {
    saved: "Tus borradores están guardados y aparecerán en cualquier dispositivo donde inicies sesión.",
    waiting:
      "Tus últimos cambios solo están guardados en este navegador. Se enviarán cuando haya conexión con el anfitrión, aunque cierres la sesión.",
    refused:
      "Parte de tu trabajo solo está guardada en este navegador porque el anfitrión no la aceptó. Puede que sea demasiado grande.",
  },
  conflict:
    "Este programa también se modificó en otro dispositivo. La otra versión está en Versiones anteriores, el reloj junto a Ejecutar.",
  undelivered:
    "Hay envíos sin entregar. Deja esta página abierta: los entregará cuando vuelva la conexión, aunque cierres la sesión.",
  signedOut: "Has cerrado la sesión",
  signedOutMore:
    "No hay conexión con el concurso. Tu trabajo está a salvo en este ordenador y la siguiente persona no puede abrirlo. Deja esta página abierta y lo enviará cuando vuelva la conexión.",
  notYou: "¿No eres tú?",
  blocked: "Este navegador bloquea los datos de sitios",
  blockedMore: (site) =>
    `La página los necesita para mantener tu sesión y guardar tu trabajo. Permite las cookies y los datos de ${site} en los ajustes del navegador, o usa otro.`,
  eviction: "Solo este navegador tiene la clave que te identifica, y puede borrarla tras una semana sin visitas.",
  dates: {
    upcoming: (time) => `Empieza: ${time}`,
    running: (time) => `Entrega: ${time}`,
    finished: (time) => `Terminó: ${time}`,
  },
  solved: (share) => `${share} resueltos`,
  wrong: "El usuario o la contraseña no son correctos.",
  other: (name, username) => `Has iniciado sesión como ${name}. ¿Quieres entrar como ${username}?`,
};
