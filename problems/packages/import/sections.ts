/**
 * Joins a statement that is kept in a file for each section, such as `description.md`, `input.md` and `output.md`.
 *
 * The *story* is the section that states the task, and a file's *stem* is its name without language and extension.
 * `tree` gives access to the files of the problem that is being imported.
 */
import { posix } from "node:path";
import { STATEMENT_BYTES_MAX } from "../bounds.ts";
import { EDITORIAL_NAME, statementFoldersIn } from "../statement-names.ts";
import type { PackageTree } from "../tree.ts";
import { statementInText } from "./readme.ts";

export interface Joined {
  readonly language: string;
  readonly type: "md" | "tex";
  /** The files that were joined. The story comes first. */
  readonly paths: readonly string[];
  readonly text: string;
  /** Documents in the statement's own folder that are not known to be sections. */
  readonly others: readonly string[];
}

/**
 * The stems of a story, in order of preference. Beside `description.md`, a `statement.tex` is usually the template that
 * includes it.
 */
const STORIES = ["description", "legend", "story", "statement", "problem", "task"];
/** The stems of the other sections, in the order in which they are shown. */
const SECTIONS = {
  input: /^input(?:[-_]?(?:format|spec))?$/,
  output: /^output(?:[-_]?(?:format|spec))?$/,
  interaction: /^interaction$/,
  constraints: /^constraints?$/,
  scoring: /^(?:scoring|subtasks?)$/,
  notes: /^(?:notes?|hints?)$/,
};
/** The stem, the optional language and the extension, as in `input.en.md`. */
const NAME = /^(.+?)(?:[-_.]([a-z]{2}))?\.(md|tex)$/;
/** A section that begins with a heading does not get another one. */
const OWN_HEADING = /^\s*(?:#{1,6} |\\(?:(?:sub)*section|InputFile|OutputFile|begin\{(?:In|Out)put\}))/;
const INCLUDES_SECTION = /\\(?:input|include)\{[^{}]{0,200}(?:in|out)put/;

interface Part {
  readonly path: string;
  readonly stem: string;
  readonly language: string;
  readonly type: Joined["type"];
}

/** At most one for each language. `primary` is the language of a file whose name states none. */
export async function joinedStatements(tree: PackageTree, primary: string): Promise<Joined[]> {
  const joined = new Map<string, Joined>();
  for (const folder of statementFoldersIn(tree)) {
    const parts = tree.list(folder).flatMap(({ name, path }): Part[] => {
      const [, stem, language = primary, type] = NAME.exec(name.toLowerCase()) ?? [];
      return stem === undefined || !tree.has(path) ? [] : [{ path, stem, language, type: type as Part["type"] }];
    });
    for (const variant of Map.groupBy(parts, ({ language, type }) => `${language} ${type}`).values()) {
      const statement = await join(tree, variant);
      if (statement !== undefined && !joined.has(statement.language)) joined.set(statement.language, statement);
    }
  }
  return [...joined.values()];
}

/** Joins the files of one language and type. Undefined unless they are a story and its separate sections. */
async function join(tree: PackageTree, parts: readonly Part[]): Promise<Joined | undefined> {
  const [story] = STORIES.flatMap((name) => parts.filter(({ stem }) => stem === name));
  if (story === undefined) return undefined;

  // Beside the tests and solutions, `notes.md` may be the jury's own.
  const hasOwnFolder = posix.dirname(story.path) !== ".";
  const sections = (Object.keys(SECTIONS) as (keyof typeof SECTIONS)[])
    .filter((section) => section !== "notes" || hasOwnFolder)
    .flatMap((section) =>
      parts.filter(({ stem }) => SECTIONS[section].test(stem)).map(({ path }) => ({ section, path })),
    );
  if (!sections.some(({ section }) => ["input", "output", "interaction"].includes(section))) return undefined;

  // A story that includes the other files, or has its own sections on input and output, is a whole statement.
  const storyText = await tree.readText(story.path, STATEMENT_BYTES_MAX);
  const isComplete = INCLUDES_SECTION.test(storyText) || statementInText(storyText) !== undefined;
  if (isComplete) return undefined;

  const { language, type } = story;
  const { wordsOf } = await import("../../statements/index.ts");
  const headings = { constraints: "Constraints", ...wordsOf(language) };
  const texts = [storyText.trim()];
  for (const { section, path } of sections) {
    const text = (await tree.readText(path, STATEMENT_BYTES_MAX)).trimEnd();
    const heading = type === "md" ? `## ${headings[section]}` : `\\section*{${headings[section]}}`;
    if (text !== "") texts.push(OWN_HEADING.test(text) ? text : `${heading}\n\n${text}`);
  }

  const paths = [story, ...sections].map(({ path }) => path);
  const others = parts.filter(
    ({ path, stem }) => !paths.includes(path) && stem !== "readme" && !EDITORIAL_NAME.test(path),
  );
  return {
    language,
    type,
    paths,
    text: `${texts.join("\n\n")}\n`,
    others: hasOwnFolder ? others.map(({ path }) => path) : [],
  };
}
