/** The step that asks where the contestants are, and gets a link that reaches them. */
import { LINK_WORDS } from "../../../../src/api/views/index.ts";
import { translated } from "../../translated.ts";

export const linkTexts = translated("organizer/link", {
  where: "Where is everyone?",
  here: "On this network",
  elsewhere: "Elsewhere",
  inherited: (address: string) =>
    `This contest has your previous one's address, ${address}, so it can be reached from the internet. To keep it here, choose “On this network”.`,
  link: "Link",
  forNodes: "The same link works in a browser and with dikast join.",
  testing: "Testing the link…",
  anyway: "Show the link anyway",
  change: "Use a tunnel or a second machine",
  status: LINK_WORDS,
  machine: {
    title: "Use a second machine",
    lead: "A rented server will do, or a friend's computer whose router opens ports. Run this on it within an hour, and keep it secret:",
    command: "Command for the second machine",
    address: "The address that it shows",
    submit: "Connect",
    connected: "Connected. Its link will appear in a moment.",
  },
  tunnel: {
    title: "Use a tunnel",
    lead: "Run one of these on this machine, and leave it running:",
    address: "The tunnel's address",
    submit: "Use this address",
    remove: "Stop using it",
  },
});
