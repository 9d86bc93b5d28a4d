import type { loginTexts } from "../en/login.ts";
import type { Translation } from "../translated.ts";

export const login: Translation<typeof loginTexts> = {
  lead: "Connectez-vous avec les identifiants de votre carte.",
  username: "Identifiant",
  password: "Mot de passe",
  signIn: "Se connecter",
  signingIn: "Connexion…",
  without: "Participer sans identifiants",
  reset:
    "Les organisateurs ont réinitialisé vos identifiants. Connectez-vous avec le nouveau mot de passe. Vos soumissions sont conservées.",
  drafts: {
    saved: "Vos brouillons sont enregistrés et vous suivront sur tout appareil où vous vous connectez.",
    waiting:
      "Vos dernières modifications ne sont enregistrées que dans ce navigateur. Elles seront envoyées dès que l’hôte sera joignable, même après votre déconnexion.",
    refused:
      "Une partie de votre travail n’est enregistrée que dans ce navigateur, car l’hôte l’a refusée. Elle est peut-être trop volumineuse.",
  },
  conflict:
    "Ce programme a aussi été modifié sur un autre appareil. L’autre version se trouve dans les versions précédentes (l’horloge à côté d’Exécuter).",
  undelivered:
    "Des soumissions n’ont pas encore été transmises. Laissez cette page ouverte : elle les transmettra au retour de la connexion, même après votre déconnexion.",
  signedOut: "Votre session est fermée",
  signedOutMore:
    "Le concours est injoignable. Votre travail est en sécurité sur cet ordinateur, et la personne suivante ne peut pas l’ouvrir. Laissez cette page ouverte : elle l’enverra au retour de la connexion.",
  notYou: "Ce n’est pas vous ?",
  blocked: "Ce navigateur bloque les données de site",
  blockedMore: (site) =>
    `La page en a besoin pour garder votre session et votre travail. Autorisez les cookies et les données de ${site} dans les réglages, ou utilisez un autre navigateur.`,
  eviction: "Seul ce navigateur possède la clé qui vous identifie, et il peut l’effacer après une semaine sans visite.",
  dates: {
    upcoming: (time) => `Début : ${time}`,
    running: (time) => `À rendre : ${time}`,
    finished: (time) => `Terminé : ${time}`,
  },
  solved: (share) => `${share} résolus`,
  wrong: "L’identifiant ou le mot de passe est incorrect.",
  other: (name, username) => `Vous êtes connecté en tant que ${name}. Se connecter plutôt en tant que ${username} ?`,
};
