import type { MailTexts } from "./en.ts";

export const de: Partial<MailTexts> = {
  greeting: (name) => `Hallo ${name},`,
  loginSubject: (contest) => `Deine Zugangsdaten für ${contest}`,
  login: (contest) => `Das sind deine Zugangsdaten für ${contest}. Gib sie nicht weiter.`,
  username: "Benutzername",
  password: "Passwort",
  loginLink: "Mit diesem Link meldest du dich an:",
  resultSubject: (contest) => `Dein Ergebnis bei ${contest}`,
  result: (contest) => `Die Rangliste von ${contest} ist endgültig.`,
  rank: "Platz",
  rankIn: (division) => `Platz in ${division}`,
  unofficial: "Du hast außer Konkurrenz teilgenommen und hast daher keinen Platz.",
  solved: "Gelöst",
  penalty: "Strafzeit",
  points: "Punkte",
  resultLink: "Die ganze Rangliste:",
  declineLink: "Wenn du keine Ankündigungen mehr erhalten möchtest:",
  declineQuestion: (contest) => `Möchtest du die Ankündigungen von ${contest} abbestellen?`,
  decline: "Abbestellen",
  declined: "Du erhältst keine Ankündigungen mehr. Zugangsdaten und Ergebnisse werden weiterhin gesendet.",
};
