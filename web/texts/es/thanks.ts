import type { thanksTexts } from "../en/thanks.ts";
import type { Translation } from "../translated.ts";

export const thanks: Translation<typeof thanksTexts> = {
  more: "Una página para el proyector, con las cifras del concurso e instrucciones para verificar los resultados.",
  open: "Abrir la página de cierre",
  title: "¡Gracias!",
  lead: (contest) => `${contest} se evaluó en las máquinas de los participantes.`,
  teams: (count) => (count === 1 ? "equipo" : "equipos"),
  submissions: (count) => (count === 1 ? "envío" : "envíos"),
  solved: (count) => (count === 1 ? "problema resuelto" : "problemas resueltos"),
  machines: (count) => (count === 1 ? "máquina evaluadora" : "máquinas evaluadoras"),
  check: "Verifica los resultados",
  checkMore: "Cualquiera que tenga el archivo puede auditar el concurso sin conexión:",
  winner: "Primer puesto",
  moreWinners: (count) => `Otros participantes en el primer puesto: ${count}.`,
  print: "Imprimir",
  back: "Volver",
};
