/** The organizer's choices about secrecy. */
import { translated } from "../../translated.ts";

export const secrecyTexts = translated("organizer/secrecy", {
  title: "Who can see tests and solutions",
  levels: {
    solvers: {
      name: "Those who have solved the problem",
      more: "Once three contestants who run dikast have solved a problem, their machines judge it by majority. Yours judge until then and during the freeze, and confirm every verdict. In a round of browsers, yours judge everything.",
    },
    organizers: {
      name: "Only the organizers",
      more: "Your machines judge everything, so they need enough cores. Choose this when there are prizes.",
    },
    all: {
      name: "Every machine",
      more: "If three or more contestants run dikast, their machines judge, and yours confirm the verdicts. Otherwise yours judge everything. Anyone who looks can find the tests and other contestants' solutions.",
    },
  },
  recommended: (level: string) => `${level} (recommended)`,
  stayOnline: "Keep this machine, or a standby, online during the contest.",
  distribution: {
    title: "What contestants will receive",
    destinations: {
      contestants: "Contestants receive",
      machines: "Not shown, but on the machine of every contestant who runs dikast",
      judges: "Only judges receive",
      final: "Encrypted until the end",
      solutions: "Stays behind until you publish the solutions",
      organizer: "Stays behind",
    },
    redacted: "Comments and metadata are removed from",
  },
  known: {
    all: (label: string) => `The tests of ${label} are not secret.`,
    some: (label: string, count: number, total: number) =>
      `The tests of ${label} are not all secret: contestants have had ${count} of ${total}.`,
    how: {
      public: (contest: string) => `They were public in “${contest}”.`,
      published: (contest: string) => `They were published after “${contest}”.`,
      solvers: (contest: string) => `Solvers' machines received them in “${contest}”.`,
      practice: (list: string) => `They are on the practice list “${list}”.`,
    },
    sent: "Members have received them for practice.",
    except: (promise: string, labels: string) => `${promise}, except for ${labels}`,
  },
  exposures: {
    title: "An earlier version packed this contest with more than contestants need.",
    unused: (files: string) => `Unused files: ${files}.`,
    unredacted: (files: string) => `Comments or metadata in: ${files}.`,
    advice:
      "This version does not show these parts, but from the start they are on the disk of everyone who runs dikast. If they give a solution away, create the contest again before it starts. If it has started, treat them as known. Replacing a problem does not take them back.",
  },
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
