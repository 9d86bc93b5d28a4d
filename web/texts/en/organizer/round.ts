/** A public round before its start. */
import { translated } from "../../translated.ts";

export const roundTexts = translated("organizer/round", {
  lastSage: "This is the only organizer's machine that is online.",
  whileOff: "While it is off, no one can register or ask a question, and the contest cannot start.",
  offer: "To go offline, first hand the contest over to someone you trust.",
  forum: {
    title: "Post to a forum",
    more: "The entry is public. It has the invite, the problems' names, the number registered and, later, the results.",
    url: "The forum's address",
    organizer: "Organizer",
    description: "Description",
    post: "Post",
    update: "Update",
    stop: "Stop posting",
    posted: "The contest is posted, and its entry is kept current.",
    open: "Open the forum",
    failed: (reason: string) => `The entry is not up to date: ${reason}. This machine keeps trying.`,
  },
});
