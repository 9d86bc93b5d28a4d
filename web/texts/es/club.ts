import type { clubTexts } from "../en/club.ts";
import type { Translation } from "../translated.ts";

export const club: Translation<typeof clubTexts> = {
  standings: "Clasificación de la temporada",
  title: (club) => `${club}: clasificación de la temporada`,
  rounds: "Tus rondas",
  programs: "Tus programas",
  goTo: (round) => `Ir a ${round}`,
  joinWithLink: (round) => `Únete a ${round} con su enlace`,
  isOver: "Esta ronda ha terminado.",
  rank: "Puesto",
  member: "Miembro",
  solved: "Resueltos",
  points: "Puntos",
  penalty: "Penaliz.",
  ratings: "Ratings",
  rating: "Rating",
  curve: "Evolución",
  ratingsMore:
    "Todos empiezan con 1500. El puesto de un equipo cuenta para sus miembros, y faltar a una ronda no resta.",
  noRounds: "La clasificación aparece cuando termina la primera ronda.",
  unavailable: "La clasificación viene de la máquina de la organización, y solo existe en las rondas de un club.",
  best: (count) =>
    count === 1 ? "Cuenta la mejor ronda de cada miembro." : `Cuentan las ${count} mejores rondas de cada miembro.`,
  hidden: (round) => `${round} contará cuando se revele su clasificación.`,
  cut: (count) => `Solo se muestran los primeros de ${count} miembros.`,
  lead: "Los miembros entran con su nombre y contraseña. Si has olvidado la tuya, pregunta a la organización.",
};
