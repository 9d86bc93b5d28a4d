type Text = string;
type Counted = (count: number) => string;

/** A setting's label and help text. */
export interface Explained {
  readonly name: Text;
  readonly more: Text;
}

export interface SetupTexts {
  readonly title: Text;
  readonly lead: Text;
  readonly name: Text;
  readonly nameExample: Text;
  readonly kind: { readonly title: Text; readonly contest: Explained; readonly lesson: Explained };
  readonly begin: Text;
  readonly drafts: Text;
  readonly resume: Text;
  readonly folder: { readonly title: Text; readonly more: Text; readonly path: Text; readonly open: Text };
  readonly other: Text;
  readonly saved: (folder: string) => string;
  readonly problems: {
    readonly title: Text;
    readonly drop: Text;
    readonly dropMore: Text;
    readonly files: Text;
    readonly directory: Text;
    readonly sending: (percent: number) => string;
    readonly reading: Text;
    readonly added: (names: string) => string;
    readonly present: Text;
    readonly presentMore: (names: string) => string;
    readonly replace: Text;
    readonly tests: (count: number, samples: number) => string;
    readonly solutions: Counted;
    readonly interactive: Text;
    readonly scoring: Text;
    readonly time: (time: string) => string;
    readonly noTime: Text;
    readonly measured: (limit: string, slowest: string) => string;
    readonly unread: Text;
    readonly waiting: Text;
    readonly judging: Text;
    readonly judged: Text;
    readonly notJudged: (reason: string) => string;
    readonly hints: Counted;
    readonly color: (problem: string) => string;
    readonly up: (problem: string) => string;
    readonly down: (problem: string) => string;
    readonly preview: Text;
    readonly edit: Text;
    readonly style: Text;
    readonly change: Text;
    readonly changeTitle: (label: string) => string;
    readonly label: Explained;
    readonly shownName: Explained;
    readonly timeLimit: Explained;
    readonly points: Explained;
    readonly submissions: Explained;
    readonly leaveOut: Text;
    readonly leaveOutMore: Text;
    readonly beside: (names: string) => string;
    readonly takeIn: Text;
    readonly save: Text;
  };
  readonly findings: {
    readonly fix: Text;
    readonly fixAll: Counted;
    readonly fixAllMore: Text;
    readonly choose: Text;
    readonly file: Text;
    readonly alsoIn: Counted;
    readonly ofContest: Text;
  };
  readonly settings: {
    readonly title: Text;
    readonly lead: Text;
    readonly more: Text;
    /** `groups`, `keys` and `choices` translate the English texts in the table of contest settings. */
    readonly groups: Readonly<Record<string, Text>>;
    readonly hours: Text;
    readonly minutes: Text;
    readonly byHand: Text;
    readonly atTime: Text;
    readonly yes: Text;
    readonly no: Text;
    readonly needsDocker: Text;
    readonly addLanguage: Text;
    readonly addingLanguage: Text;
    readonly notAvailable: Text;
    readonly keys: Readonly<Record<string, Explained>>;
    readonly choices: Readonly<Record<string, Text>>;
  };
  readonly rehearsal: {
    readonly title: Text;
    readonly lead: Text;
    readonly participants: Text;
    readonly start: Text;
    readonly again: Text;
    readonly stop: Text;
    readonly progress: (asExpected: number, submissions: number) => string;
    readonly states: Readonly<Record<"running" | "good" | "bad" | "stopped", Text>>;
  };
  readonly opening: {
    readonly title: Text;
    readonly lead: Text;
    readonly open: Text;
    readonly needsProblems: Text;
    readonly errors: Counted;
    readonly where: Text;
    readonly near: Explained;
    readonly far: Explained;
    readonly guests: Explained;
    readonly address: Text;
    readonly port: Text;
    readonly again: (name: string) => string;
    readonly same: Text;
    readonly another: Text;
    readonly opening: Text;
  };
  readonly invite: {
    readonly title: Text;
    readonly lead: Text;
    readonly text: Text;
    readonly file: Text;
    readonly poster: Text;
    readonly line: Text;
    readonly lineExample: Text;
    readonly code: Text;
    readonly wait: Text;
    readonly valid: Text;
    readonly lasting: Text;
    readonly hours: Counted;
    readonly machines: Text;
    readonly steps: readonly [Text, Text, Text];
    readonly starts: (time: string) => string;
  };
  readonly guests: {
    readonly title: Text;
    readonly lead: Text;
    readonly open: Text;
    readonly close: Text;
    readonly closeMore: Text;
    readonly failed: (reason: string) => string;
    readonly address: Text;
    readonly token: Text;
    readonly code: Text;
    readonly large: Text;
    readonly poster: Text;
    readonly count: Counted;
    readonly also: (addresses: string) => string;
    readonly alone: Text;
    readonly others: (names: string) => string;
    readonly plain: Text;
    readonly mixed: Text;
    readonly certificate: (reason: string) => string;
    readonly steps: readonly [Text, Text, Text];
  };
}

const s = (count: number, one: string, many = `${one}s`): string => `${count} ${count === 1 ? one : many}`;

export const en: SetupTexts = {
  title: "Create a contest",
  lead: "Start with a name. All other settings have defaults, and you can change them until registration opens.",
  name: "Contest name",
  nameExample: "Spring Contest 2027",
  kind: {
    title: "What is it for?",
    contest: { name: "A contest", more: "ICPC rules: five hours, a live scoreboard and penalty time." },
    lesson: {
      name: "A class",
      more: "45 minutes, points for each test, a hidden scoreboard, and only this machine judges.",
    },
  },
  begin: "Create",
  drafts: "Your contests",
  resume: "Continue",
  folder: {
    title: "Open a folder on this machine",
    more: "The folder can contain a contest.yaml or problem packages, or be empty.",
    path: "Full path of the folder",
    open: "Open",
  },
  other: "Switch contest",
  saved: (folder) => `Saved automatically in ${folder}`,
  problems: {
    title: "Problems",
    drop: "Drop problems here",
    dropMore:
      "A folder of tests (1.in, 1.out, statement.md), packages from Kattis, ICPC, DOMjudge or Polygon, or a whole contest. You can drop several at once.",
    files: "Choose ZIP files",
    directory: "Choose a folder",
    sending: (percent) => `Uploading, ${percent}%`,
    reading: "Reading the files",
    added: (names) => `Added: ${names}`,
    present: "Replace packages?",
    presentMore: (names) =>
      `The contest already contains ${names}. The new files will replace the old ones. Order, colour and label stay the same.`,
    replace: "Replace",
    tests: (count, samples) => `${s(count, "test")}, including ${s(samples, "sample")}`,
    solutions: (count) => s(count, "reference solution"),
    interactive: "interactive",
    scoring: "partial scoring",
    time: (time) => `${time} per test`,
    noTime: "automatic time limit",
    measured: (limit, slowest) => `The slowest accepted solution takes ${slowest}. The time limit will be ${limit}.`,
    unread: "This package cannot be read.",
    waiting: "Reference solutions are in the queue",
    judging: "Judging the reference solutions",
    judged: "All solutions get the expected verdict",
    notJudged: (reason) => `The solutions could not be judged: ${reason}`,
    hints: (count) => s(count, "warning"),
    color: (problem) => `Balloon colour for ${problem}`,
    up: (problem) => `Move ${problem} up`,
    down: (problem) => `Move ${problem} down`,
    preview: "Preview",
    edit: "Edit",
    style: "Show suggestions for publishing these problems (license, validators, more solutions)",
    change: "Options",
    changeTitle: (label) => `Problem ${label}`,
    label: { name: "Label", more: "Shown on the scoreboard. Leave empty for A, B, C… in order." },
    shownName: { name: "Name", more: "Leave empty to use the name from the package." },
    timeLimit: { name: "Time limit in seconds", more: "Per test. Leave empty to use the limit from the package." },
    points: {
      name: "Points",
      more: "Points for a full solution in a scored contest. Leave empty to use the value from the package.",
    },
    submissions: { name: "Submission limit", more: "Per contestant. Leave empty to use the contest's setting." },
    leaveOut: "Remove from contest",
    leaveOutMore: "The package stays in the folder, and you can add it again.",
    beside: (names) => `Not in the contest: ${names}`,
    takeIn: "Add them",
    save: "Save",
  },
  findings: {
    fix: "Fix",
    fixAll: (count) => `Fix automatically (${count})`,
    fixAllMore: "Fixes line endings, missing time limits, duplicate colours and similar issues.",
    choose: "Choose…",
    file: "Add a file",
    alsoIn: (count) => `and in ${s(count, "more place")}`,
    ofContest: "Contest issues",
  },
  settings: {
    title: "Settings",
    lead: "Changes are saved as you make them.",
    more: "More settings",
    groups: {},
    hours: "hours",
    minutes: "minutes",
    byHand: "manually",
    atTime: "at a set time",
    yes: "yes",
    no: "no",
    needsDocker: "Only with --sandbox docker on every judging machine:",
    addLanguage: "Add",
    addingLanguage: "Downloading and building",
    notAvailable: "not available",
    keys: {},
    choices: {},
  },
  rehearsal: {
    title: "Rehearsal",
    lead: "Runs a private test contest on this machine. Simulated participants register, submit the reference solutions and judge them.",
    participants: "Participants",
    start: "Rehearse",
    again: "Rehearse again",
    stop: "Stop",
    progress: (asExpected, submissions) => `${asExpected} of ${submissions} verdicts as expected`,
    states: {
      running: "The rehearsal is running. You can keep working on this page.",
      good: "Rehearsal passed.",
      bad: "Rehearsal failed.",
      stopped: "Stopped.",
    },
  },
  opening: {
    title: "Registration",
    lead: "Participants register with this machine, using the invite that you get in the next step. The problems stay locked until the start.",
    open: "Open registration",
    needsProblems: "A contest needs at least one problem.",
    errors: (count) =>
      `${s(count, "error")} above still ${count === 1 ? "needs" : "need"} fixing. Submissions may be judged incorrectly.`,
    where: "Where are the participants?",
    near: { name: "On this network", more: "For example, the same school, office or Wi-Fi." },
    far: { name: "On other networks too", more: "Your router must forward the port to this machine." },
    guests: { name: "Turn on guest access", more: "Contestants take part from a browser, with nothing to install." },
    address: "Public address of this machine",
    port: "Port",
    again: (name) => `Registration for "${name}" was already opened from this folder.`,
    same: "Continue that contest",
    another: "Start a new contest; everyone registers again",
    opening: "Opening…",
  },
  invite: {
    title: "Invite participants",
    lead: "Anyone who has dikast and this invite can register. Their machine then helps to run the contest.",
    text: "Invite",
    file: "Save as a file",
    poster: "Print a poster",
    line: "Extra line on the poster",
    lineExample: "Room 204. Get dikast from the USB stick at the door.",
    code: "QR code of the invite",
    wait: "Preparing the invite…",
    valid: "Valid",
    lasting: "until registration closes",
    hours: (count) => `for ${s(count, "hour")}`,
    machines: "Machines with dikast",
    steps: [
      "Install dikast and run: dikast web",
      "Paste your invite, or open a photo of this QR code.",
      "Enter your name and press Join.",
    ],
    starts: (time) => `Starts ${time}`,
  },
  guests: {
    title: "Guest access",
    lead: "Guests compete in a browser, with nothing to install: on a phone, a Chromebook or a school computer. They connect to this machine.",
    open: "Turn on guest access",
    close: "Turn off guest access",
    closeMore:
      "Connected guests will switch to another host. If there is none, they cannot continue until you turn it on again.",
    failed: (reason) => `Guest access could not be turned on: ${reason}`,
    address: "Address for guests",
    token: "Entry code:",
    code: "QR code of the address for guests",
    large: "Show full screen",
    poster: "Print a poster for guests",
    count: (count) => (count === 0 ? "No guests connected" : `${s(count, "guest")} connected`),
    also: (addresses) => `This machine is also reachable at ${addresses}.`,
    alone:
      "Guests have no backup host. Start another machine with --guests, and they will switch to it if this one fails.",
    others: (names) => `If this machine fails, guests will switch to ${names}.`,
    plain:
      "The connection is not encrypted, so others on this network could read the traffic. Use --tls-cert to enable HTTPS.",
    steps: [
      "Connect to this room's network.",
      "Scan the QR code, or type the address into a browser.",
      "Sign in with your card, or enter your name and press Join.",
    ],
    mixed:
      "Some hosts use HTTPS and others do not. Browsers do not let an HTTPS page contact an HTTP host, so those guests will not switch hosts automatically. Give every host HTTPS.",
    certificate: (reason) => `Warning: ${reason}.`,
  },
};
