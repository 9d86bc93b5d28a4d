/** What the organizer reads after a fork was repaired, and before finalizing while cut off. */
import type { MergeFinding } from "../../../../sessions/index.ts";
import { counted } from "../../plural.ts";
import { translated } from "../../translated.ts";

const findings: Readonly<Record<MergeFinding["type"], string>> = {
  "during-pause": "This was submitted during a pause that the team could not know about. It counts.",
  "after-end": "This was submitted after an earlier end that the team could not know about. It counts.",
  "old-login": "This was submitted with a login that had been reset. It counts.",
  "over-limit": "The team has more submissions for this problem than the limit allows. They count.",
  "not-frozen": "This verdict was not encrypted, although the scoreboard was frozen.",
  "old-tests": "This was judged with tests that had been replaced. Consider rejudging it.",
  "after-finalization": "This arrived after the results were final. It is kept as practice.",
  "started-twice": "The team pressed Start on both sides. The first start counts.",
  "command-failed": "This command could not be applied.",
  "command-held": "A removed machine gave this command. Confirm or discard it on the overview.",
  "both-moved-end": "Both sides moved the end of the contest, and both changes apply. Check the end time.",
};

export const mergeTexts = translated("organizer/merges", {
  title: "Merged after a network outage",
  summary: (from: string, until: string, submissions: number, commands: number) =>
    `The contest ran in two parts between ${from} and ${until}. The merge added ${counted(submissions, "submission")} and kept ${counted(commands, "command")} from that time.`,
  waiting: (count: number) => `${counted(count, "command is", "commands are")} still waiting for verdicts.`,
  noAction: "No action needed.",
  review: "Review submission",
  findings,
  cutOff: (reachable: number, members: number) =>
    members === 1
      ? "This machine cannot reach the contest's only other machine."
      : `This machine can reach ${reachable === 0 ? "none" : `only ${reachable}`} of the contest's ${members} machines.`,
  doubts: {
    silent: (name: string) => `The organizer's machine “${name}” does not answer.`,
    ahead: (name: string) => `“${name}” has submissions or commands that have not arrived here yet.`,
    removed: (name: string) =>
      `The removed machine “${name}” may have submissions or commands that have not arrived here.`,
    restored:
      "The contest was taken over from a lost machine, and this one may lack its latest work. Reconnect the other machines, and open the contest once in every browser that was used.",
    newStandby: "This machine joined as a standby, and no other machine has confirmed yet that its data is complete.",
    copied:
      "An organizer's machine continued from copied or incomplete data, and this one may lack the latest work. Reconnect the other machines, and open the contest once in every browser that was used.",
    council: (count: number) =>
      `${counted(count, "machine")} that kept the contest's log cannot be reached, and may have accepted more submissions.`,
    held: (count: number) => `${counted(count, "command")} of a removed machine must be confirmed or discarded.`,
    merging: "This machine is still merging the two parts of the contest after an outage.",
  },
  losses: {
    "final-tests": "If the contest was extended elsewhere, the final tests will end it early and may be revealed.",
    unfreeze: "If the contest was extended elsewhere, teams that still compete will see the hidden results.",
    finalize: "Submissions and commands that were accepted elsewhere will not count.",
    "publish-keys": "Teams that still compete elsewhere will get the tests and everyone's programs.",
  },
  cannotBeUndone: "This cannot be undone",
  continueAnyway: "Continue anyway",
  finalizeAnyway: "Finalize anyway",
});
