import type { clubTexts } from "../en/club.ts";
import type { Translation } from "../translated.ts";

export const club: Translation<typeof clubTexts> = {
  standings: "Classement de la saison",
  title: (club) => `${club} : classement de la saison`,
  rounds: "Vos manches",
  programs: "Vos programmes",
  goTo: (round) => `Aller à ${round}`,
  joinWithLink: (round) => `Rejoignez ${round} avec son lien`,
  isOver: "Cette manche est terminée.",
  rank: "Rang",
  member: "Membre",
  solved: "Résolus",
  points: "Points",
  penalty: "Pénalité",
  ratings: "Cotes",
  rating: "Cote",
  curve: "Évolution",
  ratingsMore:
    "Tout le monde commence à 1500. Le rang d’une équipe compte pour ses membres, et une manche manquée ne coûte rien.",
  noRounds: "Le classement apparaît à la fin de la première manche.",
  unavailable: "Le classement vient de la machine des organisateurs, et n’existe que pour les manches d’un club.",
  best: (count) =>
    count === 1
      ? "La meilleure manche de chaque membre compte."
      : `Les ${count} meilleures manches de chaque membre comptent.`,
  hidden: (round) => `${round} comptera quand son classement sera révélé.`,
  cut: (count) => `Seuls les premiers des ${count} membres sont affichés.`,
  lead: "Les membres se connectent avec leur nom et leur mot de passe. Si vous avez oublié le vôtre, demandez aux organisateurs.",
};
