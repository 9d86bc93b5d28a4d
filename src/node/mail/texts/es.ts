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
};
