/** Standbys, the recovery key, and taking a contest over from a lost machine. */
import { counted } from "../../plural.ts";
import { translated } from "../../translated.ts";

export const standbyTexts = translated("organizer/standbys", {
  title: "If a machine fails",
  safe: "The contest survives the loss of any one machine.",
  thisMachine: "this machine",
  risk: (machine: string, remedy: string) => `The contest cannot do without ${machine}; ${remedy}.`,
  remedies: {
    alone: () => "add a standby, or print the recovery key and keep a backup",
    "older-protocol": () => "keep a backup, which can continue on another machine",
    offline: (other: string) => `bring ${other} back online, or add a standby`,
    syncing: (other: string) => `wait until ${other} has caught up`,
    majority: () => "it needs most of the organizers' machines, so keep a backup of each",
    guests: (other: string) => `no other machine serves the browsers, so let them in on ${other} too`,
    relay: (other: string) => `some machines connect only through it, so make ${other} reachable for them too`,
    address: (other: string) => `other networks can reach no other machine, so give ${other} a public address too`,
    "guests-address": (other: string) =>
      `browsers on other networks can reach no other machine, so give ${other} a public address for guests`,
  },
  states: { ready: "Ready", syncing: "Catching up", offline: "Offline" },
  add: "Add a standby",
  addMore:
    "Open dikast on a second machine, and paste this invite into its home page within an hour. Keep it secret: that machine gets all of your rights.",
  invite: "Standby invite",
  remove: "Remove",
  removeQuestion: (name: string) =>
    `${name} will no longer run this contest. It keeps the tests and the recovery key, so replace the key if it may be in the wrong hands.`,
  key: "Recovery key",
  keyOf: (name: string) => `Recovery key for ${name}`,
  keyMore: "Keep it away from this machine, and keep it secret: it opens every test, login and hidden result.",
  keyHow:
    "If this machine is lost, open dikast on another one and choose “Recover a contest”. You also need the address of a machine that is still in the contest, which its Network page shows.",
  copies: (count: number) =>
    count === 0
      ? "No other machine holds this contest yet. Browsers do not count, so a class with one laptop needs a backup."
      : `The contest can be recovered from ${counted(count, "other machine")}.`,
  replace: "Replace the key",
  replaceMore:
    "Do this if the recovery key or one of your machines may be in the wrong hands. The old key, your standbys, your trusted judges and your earlier backups will stop working for this contest. A thief still knows the tests and the logins, so reset the logins too.",
  precautions: {
    "recovery-key": "If this machine is lost, your recovery key lets another one take over.",
    backup: "Your backup can continue the contest on another machine.",
  },
  print: "Print",
  recover: "Recover a contest",
  recoverMore: "If the organizer's machine is lost, its recovery key lets this one take over.",
  from: "Address of a machine in the contest",
  takeOver: "Take over",
  takeOverAnyway: "Take over anyway",
  sageAlive: "The key works, but the organizer's machine is still running. It would lose the contest to this one.",
  takingOver: "Taking over…",
});
