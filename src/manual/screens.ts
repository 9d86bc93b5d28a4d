/** The part of the manual that Help opens, by the reader's role and the first segment of the page's path. */

/** The manual's part for each screen. `usual` is for the screens that have none of their own. */
type Parts = { readonly usual: string } & Readonly<Record<string, string>>;

const CONTESTANT = {
  usual: "participants.md",
  problems: "participants.md#the-page",
  questions: "participants.md#the-page",
  submissions: "participants.md#finding-a-mistake",
  board: "../reference/scoring.md",
  rules: "../reference/scoring.md",
  network: "participants.md#the-network",
  account: "participants.md#guests-keep-your-password",
  practice: "practice.md",
};

const ORGANIZER = {
  usual: "running.md",
  make: "organizers.md",
  people: "people.md",
  problems: "writing-problems.md",
  submissions: "running.md#reviewing-submissions",
  jury: "running.md#reviewing-submissions",
  rejudging: "running.md#rejudging",
  board: "../reference/scoring.md",
  rules: "../reference/scoring.md",
  network: "networking.md",
  results: "running.md#finalizing",
  ceremony: "running.md#the-ceremony",
  practice: "practice.md",
  season: "clubs.md#the-seasons-standings",
};

/** The guide to a lesson, homework or an exam also covers setting it up. */
function teacherWith(guide: string): Parts {
  return { ...ORGANIZER, usual: guide, make: guide, results: "classroom.md#grades" };
}

/** The parts by role, relative to `docs/guides/`. With the last two roles, the page has no contest of its own. */
export const SCREENS: Readonly<Record<string, Parts>> = {
  contestant: CONTESTANT,
  organizer: ORGANIZER,
  teacher: teacherWith("classroom.md"),
  examiner: teacherWith("classroom.md#exams"),
  homework: teacherWith("classroom.md#homework"),
  helper: { usual: "running.md#reviewing-submissions" },
  "first-page": { usual: "../../README.md#documentation", make: "organizers.md", classes: "people.md" },
};

/** Such as `docs/guides/running.md#rejudging`. An unknown role is a contestant's. */
export function partFor(role: string, screen: string): string {
  const parts: Parts = (Object.hasOwn(SCREENS, role) ? SCREENS[role] : undefined) ?? CONTESTANT;
  const part = (Object.hasOwn(parts, screen) ? parts[screen] : undefined) ?? parts.usual;
  const { pathname, hash } = new URL(part, "file:///docs/guides/");
  return pathname.slice(1) + hash;
}
