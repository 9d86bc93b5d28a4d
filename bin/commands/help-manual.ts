/**
 * `dikast help TOPIC` and `dikast help --search WORDS`: the manual in a terminal.
 *
 * A *topic* is the word by which a page is asked for, such as `networking`.
 */
import type { Command } from "commander";
import { loadManual, type Manual, type Page, replaceLinks, sectionText, targetOf } from "../../src/manual/index.ts";
import { forTerminal, isTerminal, print } from "../support/output.ts";

const SUGGESTIONS_MAX = 3;

const CODE_BLOCK = /(^ *```[\s\S]*?^ *```)/m;
/** A line break inside a paragraph or a list item. The next line is not a heading, a table's row or another item. */
const SOFT_BREAK = /(?<=^[^#|\n].*)\n *(?![\s#|]|- |\d+\. )(?=\S)/gm;
/** What begins a list item or a table's row. The lines that continue it are indented by as much. */
const MARKER = /^ *(?:[-|] |\d+\. )?/;

/** `isTaken` is true for a word that `dikast help` already understands, such as a command. */
export function registerManualHelp(program: Command, isTaken: (word: string) => boolean): void {
  const command = program.command("help <words...>").option("--search").allowUnknownOption().showHelpAfterError(false);
  command.action(async (args: readonly string[], { search }: { readonly search?: boolean }) => {
    const words = args.filter((word) => search === true || !word.startsWith("-"));
    const needsCommands = search === true || /^(?:reference\/)?cli$/i.test(words[0] ?? "");
    const reader = new Reader(await loadManual("everyone", { needsCommands }), isTaken);
    const query = words.join(" ");

    if (search === true) {
      const matches = reader.search(query, "stdout");
      const nothing = "Nothing was found. `dikast help manual` lists the guides.";
      return print(matches.length === 0 ? forTerminal(nothing) : matches.join("\n\n"));
    }
    const text = query === "manual" ? reader.contents() : reader.read(words);
    if (text !== undefined) return print(text);

    const whole = new Reader(await loadManual("everyone"), isTaken);
    const suggestions = whole.search(query, "stderr").slice(0, SUGGESTIONS_MAX);
    const advice = suggestions.length === 0 ? [] : ["The manual mentions it here:", ...suggestions];
    const lists = "`dikast help --all` lists the commands, and `dikast help manual` the guides.";
    const error = `error: there is no command or guide called ${JSON.stringify(query)}`;
    command.error([error, ...advice, forTerminal(lists, undefined, "stderr")].join("\n\n"));
  });
}

/** The sources have line breaks of their own, so paragraphs are joined first. Code stays as it is, for copying. */
function reflowed(markdown: string): string {
  if (!isTerminal()) return markdown;
  const parts = markdown.split(CODE_BLOCK).map((part, index) => {
    const isCode = index % 2 === 1;
    return isCode ? part : part.replaceAll(SOFT_BREAK, " ").replaceAll(/.+/g, wrapped);
  });
  return parts.join("");
}

function wrapped(line: string): string {
  return forTerminal(line, MARKER.exec(line)?.[0].length);
}

/** Turns the manual's contents, pages and search results into text for the terminal. */
class Reader {
  readonly #manual: Manual;
  /** The pages by every name: `guides/mail`, and `mail` too if no command or earlier page has that name. */
  readonly #pages = new Map<string, Page>();
  /** The shortest name of each file. */
  readonly #topics = new Map<string, string>();

  constructor(manual: Manual, isTaken: (word: string) => boolean) {
    this.#manual = manual;
    for (const page of manual.pages.values()) {
      const fullName = page.file.replaceAll(/^docs\/|\.md$/g, "").toLowerCase();
      const shortName = fullName.replace(/.*\//, "");
      const topic = isTaken(shortName) || this.#pages.has(shortName) ? fullName : shortName;
      this.#pages.set(fullName, page).set(topic, page);
      this.#topics.set(page.file, topic);
    }
  }

  contents(): string {
    const chapters = this.#manual.contents.map(({ title, pages }) => {
      const rows = pages.map(({ file, title: name }) => `  ${(this.#topics.get(file) ?? "").padEnd(22)}${name}`);
      return [`${title}:`, ...rows].join("\n");
    });
    const usage = `Read a page with \`dikast help networking\`, or search with \`dikast help --search WORDS\`.
For the manual with its pictures, run \`dikast web\` and press Help.`;
    return [...chapters, forTerminal(usage)].join("\n\n");
  }

  /** The first word names a page or a guide's chapter, such as `exams`. Any others name one of its sections. */
  read([topic = "", ...heading]: readonly string[]): string | undefined {
    const page = this.#pages.get(topic.toLowerCase());
    if (page === undefined) {
      const guide = this.#guideWith(topic.toLowerCase());
      return guide === undefined ? undefined : this.read([guide, ...(heading.length === 0 ? [topic] : heading)]);
    }
    const markdown = heading.length === 0 ? page.markdown : sectionText(page, heading.join("-").toLowerCase());
    if (markdown === undefined) return undefined;

    // A terminal cannot follow links, so a link to another page becomes the command that shows it.
    const withCommands = replaceLinks(markdown, (text, href, isPicture) => {
      if (isPicture) return `(Picture: ${text})`;
      const target = targetOf(page.file, href);
      if (target === undefined) return `${text} (${href})`;
      return this.#topics.has(target.file) ? `${text} (${this.#commandFor(target.file, target.anchor)})` : text;
    });
    return reflowed(withCommands.trim());
  }

  search(query: string, stream: "stdout" | "stderr"): readonly string[] {
    return this.#manual.search(query).map(({ page, section, excerpt }) => {
      const command = this.#commandFor(page.file, section.level === 1 ? undefined : section.anchor);
      const match = forTerminal(`${section.heading}\n  ${excerpt}`, undefined, stream);
      return `${match}\n  ${command}`;
    });
  }

  /** The topic of the guide that has this chapter. */
  #guideWith(chapter: string): string | undefined {
    const guides = [...this.#manual.pages.values()].filter(({ file }) => file.startsWith("docs/guides/"));
    const guide = guides.find(({ sections }) =>
      sections.some(({ level, anchor }) => level === 2 && anchor === chapter),
    );
    return guide === undefined ? undefined : this.#topics.get(guide.file);
  }

  #commandFor(file: string, anchor: string | undefined): string {
    return ["dikast help", this.#topics.get(file), anchor ?? []].flat().join(" ");
  }
}
