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
  registerSubject: (contest) => `Confirmez votre adresse pour ${contest}`,
  registerLink: (contest) => `Pour vous inscrire à ${contest}, ouvrez ce lien et choisissez votre nom :`,
  registerTerms: (hours) =>
    `Il fonctionne une seule fois, pendant ${hours} heures. Si vous ne l’avez pas demandé, ignorez ce message : aucun compte n’est créé.`,
  resetSubject: (contest) => `Nouveau mot de passe pour ${contest}`,
  resetLink: (name, contest) =>
    `Cette adresse appartient à ${name} dans ${contest}. Pour obtenir un nouveau mot de passe, ouvrez ce lien :`,
  otherAccounts: (count) => `Pour les autres comptes de cette adresse (${count}), contactez les organisateurs.`,
  resetTerms: (hours) =>
    `Le lien fonctionne une seule fois, pendant ${hours} heures. Si vous ne l’avez pas demandé, ignorez ce message : votre mot de passe reste le même.`,
};
