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
  registerSubject: (contest) => `Bestätige deine Adresse für ${contest}`,
  registerLink: (contest) => `Um dich für ${contest} zu registrieren, öffne diesen Link und wähle deinen Namen:`,
  registerTerms: (hours) =>
    `Er gilt einmal und ${hours} Stunden lang. Wenn du ihn nicht angefordert hast, ignoriere diese Nachricht: Es wird kein Konto angelegt.`,
  resetSubject: (contest) => `Neues Passwort für ${contest}`,
  resetLink: (name, contest) =>
    `Diese Adresse gehört bei ${contest} zu ${name}. Öffne diesen Link, um ein neues Passwort zu erhalten:`,
  otherAccounts: (count) => `Für weitere Konten dieser Adresse (${count}) wende dich an die Veranstalter.`,
  resetTerms: (hours) =>
    `Der Link gilt einmal und ${hours} Stunden lang. Wenn du ihn nicht angefordert hast, ignoriere diese Nachricht: Dein Passwort bleibt unverändert.`,
};
