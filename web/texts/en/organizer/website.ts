/** Publishing a contest as a static website. */
import { counted } from "../../plural.ts";
import { translated } from "../../translated.ts";

export const websiteTexts = translated("organizer/website", {
  step: "Website",
  more: "Publish the contest as a website for any web server. Visitors can solve its problems, and their browsers do the judging.",
  notOver: "When the contest is over, you can publish it as a website.",
  title: "Publish as a website",
  problemsOnly: "Only the problems and their tests, for practice",
  problemsOnlyMore:
    "No marks, contestants' programs or announcements are published. The hidden tests become public, so wait until any late work is in.",
  noTests: (labels: string) =>
    `Visitors cannot submit to ${labels}, because the tests are not published. To publish the tests without the results, choose “Only the problems and their tests”.`,
  suspected: (place: string, words: string) =>
    `These words in ${place} may be contestants' names: ${words}. They will be published as they are.`,
  parts: {
    title: "the contest's name",
    announcements: "the announcements",
    statement: "the statement of",
    tests: "the tests of",
    solutions: "the solutions of",
    submissions: "the submissions to",
  },
  anonymous: "Replace the contestants' names with numbers",
  solutions: "Include editorials and reference solutions",
  sources: "Contestants' source code",
  sourceChoices: { accepted: "Accepted submissions", all: "All submissions", none: "None" },
  contents: "Anyone with the address will see",
  statement: "statement",
  samples: "samples (the other tests are not published)",
  tests: (count: number) => counted(count, "test"),
  editorial: "editorial",
  references: (count: number) => counted(count, "reference solution"),
  namedBoard: (count: number) =>
    `The scoreboard of ${counted(count, "team")}, with their names, members and organizations`,
  numberedBoard: (count: number) => `The scoreboard of ${counted(count, "team")}, with numbers in place of names`,
  announcements: (count: number) => counted(count, "announcement or public answer", "announcements and public answers"),
  published: (count: number) =>
    count === 0 ? "No contestant's source code" : `The source code of ${counted(count, "submission")}`,
  recognizable: "Source code can still reveal its author, for example through a nickname in a comment.",
  notFinalized: "The results are not final yet.",
  frozen: (count: number) =>
    `The scoreboard is still frozen or hidden, so the results of ${counted(count, "submission")} are left out.`,
  namedSources: (count: number) =>
    `${counted(count, "submission is", "submissions are")} left out for containing a contestant's name.`,
  noCompiler: (language: string) => `${language} cannot be judged on the website.`,
  download: "Download the website",
  writing: "Preparing the compilers can take a few minutes the first time.",
  written: (size: string) =>
    `Unpack the ZIP file (${size}), and upload its contents to a web server such as GitHub Pages.`,
});
