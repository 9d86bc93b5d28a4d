import type { backupTexts } from "../en/backup.ts";
import type { Translation } from "../translated.ts";

export const backup: Translation<typeof backupTexts> = {
  title: "Automatische Sicherung",
  more: "Hält eine Sicherung in einem Ordner aktuell, etwa auf einem USB-Stick. Geht dieser Rechner verloren, kann ein anderer damit weitermachen.",
  folder: "Ordner für die Sicherung",
  turnOn: "Einschalten",
  turnOff: "Ausschalten",
  saved: (time) => `Zuletzt gesichert: ${time}.`,
  missing: "Der Ordner der Sicherung fehlt. Bitte das Laufwerk wieder anschließen.",
  full: "Das Laufwerk der Sicherung ist voll. Es braucht Platz für zwei Sicherungen.",
  failed: (reason) => `Die Sicherung konnte nicht gespeichert werden: ${reason}.`,
  sameDisk: "Dieser Ordner liegt auf demselben Laufwerk wie die Daten und ginge mit ihm verloren.",
};
