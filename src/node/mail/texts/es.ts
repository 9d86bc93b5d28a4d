import type { MailTexts } from "./en.ts";

export const es: Partial<MailTexts> = {
  greeting: (name) => `Hola, ${name}:`,
  loginSubject: (contest) => `Tus datos de acceso para ${contest}`,
  login: (contest) => `Estos son tus datos de acceso para ${contest}. No los compartas.`,
  username: "Usuario",
  password: "Contraseña",
  loginLink: "Con este enlace inicias sesión:",
  resultSubject: (contest) => `Tu resultado en ${contest}`,
  result: (contest) => `La clasificación de ${contest} es definitiva.`,
  rank: "Puesto",
  rankIn: (division) => `Puesto en ${division}`,
  unofficial: "Participaste fuera de concurso, así que no tienes puesto.",
  solved: "Resueltos",
  penalty: "Penalización",
  points: "Puntos",
  resultLink: "La clasificación completa:",
  declineLink: "Para no recibir más anuncios:",
  declineQuestion: (contest) => `¿Quieres dejar de recibir los anuncios de ${contest}?`,
  decline: "Darme de baja",
  declined: "No recibirás más anuncios. Los datos de acceso y los resultados se siguen enviando.",
  registerSubject: (contest) => `Confirma tu dirección para ${contest}`,
  registerLink: (contest) => `Para inscribirte en ${contest}, abre este enlace y elige tu nombre:`,
  registerTerms: (hours) =>
    `Sirve una sola vez, durante ${hours} horas. Si no lo pediste, ignora este mensaje: no se crea ninguna cuenta.`,
  resetSubject: (contest) => `Restablece tu contraseña de ${contest}`,
  resetLink: (name, contest) =>
    `Esta dirección pertenece a ${name} en ${contest}. Para obtener una contraseña nueva, abre este enlace:`,
  otherAccounts: (count) => `Para las demás cuentas de esta dirección (${count}), pregunta a los organizadores.`,
  resetTerms: (hours) =>
    `El enlace sirve una sola vez, durante ${hours} horas. Si no lo pediste, ignora este mensaje: tu contraseña no cambia.`,
};
