import type { loginTexts } from "../en/login.ts";
import type { Translation } from "../translated.ts";

export const login: Translation<typeof loginTexts> = {
  lead: "Melde dich mit den Zugangsdaten auf deiner Karte an.",
  username: "Benutzername",
  password: "Passwort",
  signIn: "Anmelden",
  signingIn: "Anmeldung läuft…",
  without: "Ohne Zugangsdaten teilnehmen",
  reset:
    "Die Jury hat deinen Zugang zurückgesetzt. Melde dich mit dem neuen Passwort an. Deine Einsendungen bleiben erhalten.",
  drafts: {
    saved: "Deine Entwürfe sind gespeichert und auf jedem Gerät da, auf dem du dich anmeldest.",
    waiting:
      "Deine letzten Änderungen sind nur in diesem Browser gespeichert. Sie werden gesendet, sobald der Host erreichbar ist, auch nach dem Abmelden.",
    refused:
      "Ein Teil deiner Arbeit ist nur in diesem Browser gespeichert, weil der Host ihn nicht angenommen hat. Vielleicht ist er zu groß.",
  },
  conflict:
    "Dieses Programm wurde auch auf einem anderen Gerät geändert. Die andere Version findest du bei den früheren Versionen (Uhr neben Ausführen).",
  undelivered:
    "Einige Einsendungen sind noch nicht zugestellt. Lass diese Seite offen: Sie stellt sie zu, sobald die Verbindung zurück ist, auch nach dem Abmelden.",
  signedOut: "Du bist abgemeldet",
  signedOutMore:
    "Der Wettbewerb ist nicht erreichbar. Deine Arbeit ist auf diesem Computer sicher, und die nächste Person kann sie nicht öffnen. Lass diese Seite offen: Sie sendet deine Arbeit, sobald die Verbindung zurück ist.",
  notYou: "Nicht du?",
  blocked: "Dieser Browser blockiert Websitedaten",
  blockedMore: (site) =>
    `Die Seite braucht sie, damit du angemeldet bleibst und deine Arbeit gespeichert wird. Erlaube in den Einstellungen Cookies und Websitedaten für ${site}, oder nimm einen anderen Browser.`,
  eviction: "Nur dieser Browser hat deinen Schlüssel, und er kann ihn nach einer Woche ohne Besuch löschen.",
  dates: {
    upcoming: (time) => `Beginn: ${time}`,
    running: (time) => `Abgabe bis ${time}`,
    finished: (time) => `Beendet: ${time}`,
  },
  solved: (share) => `${share} gelöst`,
  wrong: "Benutzername oder Passwort ist falsch.",
  other: (name, username) => `Du bist als ${name} angemeldet. Stattdessen als ${username} anmelden?`,
};
