/** A public round before its start. */
import { translated } from "../../translated.ts";

export const roundTexts = translated("organizer/round", {
  lastSage: "This is the only organizer's machine that is online.",
  whileOff: "While it is off, no one can register or ask a question, and the contest cannot start.",
  offer: "To go offline, first hand the contest over to someone you trust.",
  replaced: "The problem is replaced. Contestants download it now, and can open it at the start.",
  editEarly: "Contestants download your change now, but cannot read it until the start.",
  schedule: {
    title: "Change start or length",
    more: "The invite and the registrations stay valid. Contestants who are offline see the change when they return.",
    later: (minutes: number) => `${minutes} minutes later`,
    start: "Start, in your time zone",
    length: "Length in minutes",
    save: "Save",
  },
  forum: {
    title: "Post to a forum",
    more: "The entry is public. It has the invite, the problems' ids, the number registered and, later, the results.",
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
