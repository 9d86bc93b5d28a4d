/** The organizer's choices about secrecy. */
import { translated } from "../../translated.ts";

export const secrecyTexts = translated("organizer/secrecy", {
  title: "Who can see tests and solutions",
  levels: {
    solvers: {
      name: "Those who have solved the problem",
      more: "Your machine judges the first solves. After that, contestants' machines judge problems they have solved.",
    },
    organizers: {
      name: "Only the organizers",
      more: "Your machines judge everything, so they need enough cores. Choose this when there are prizes.",
    },
    all: {
      name: "Every machine",
      more: "Needs no judge of yours, but anyone who looks can find the tests and other contestants' solutions.",
    },
  },
  recommended: (level: string) => `${level} (recommended)`,
  stayOnline: "Keep this machine, or another trusted judge, online during the contest.",
  judges: {
    title: "Trusted judges",
    more: "They hold the hidden tests and read every solution. Submissions wait while none is online.",
    states: {
      sage: "organizer",
      trusted: "trusted",
      planned: "approved",
      removed: "removed",
      candidate: "not trusted",
    },
    slots: (count: number) => `judges ${count} at a time`,
    here: "This machine",
    offline: "not judging",
    trust: "Trust",
    trustAsks: (name: string) => `${name} will get the hidden tests and can read every solution.`,
    remove: "Remove",
    removeAsks: (name: string) => `${name} will stop judging. It keeps the keys that it already has.`,
    invite: "Judges' invite",
    inviteMore: "Any machine that joins with this invite becomes a trusted judge. Never give it to contestants.",
  },
  withhold: "Keep tests and solutions secret after the contest. Nobody else can then re-run the verdicts.",
});
