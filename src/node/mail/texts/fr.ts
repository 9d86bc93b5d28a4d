import type { MailTexts } from "./en.ts";

export const fr: Partial<MailTexts> = {
  greeting: (name) => `Bonjour ${name},`,
  loginSubject: (contest) => `Vos identifiants pour ${contest}`,
  login: (contest) => `Voici vos identifiants pour ${contest}. Ne les partagez pas.`,
  username: "Identifiant",
  password: "Mot de passe",
  loginLink: "Ce lien vous connecte :",
  resultSubject: (contest) => `Votre résultat pour ${contest}`,
  result: (contest) => `Le classement de ${contest} est définitif.`,
  rank: "Rang",
  rankIn: (division) => `Rang dans ${division}`,
  unofficial: "Vous avez participé hors concours et n’avez donc pas de rang.",
  solved: "Résolus",
  penalty: "Pénalité",
  points: "Points",
  resultLink: "Le classement complet :",
  declineLink: "Pour ne plus recevoir d’annonces :",
  declineQuestion: (contest) => `Voulez-vous ne plus recevoir les annonces de ${contest} ?`,
  decline: "Se désabonner",
  declined: "Vous ne recevrez plus d’annonces. Les identifiants et les résultats sont toujours envoyés.",
};
