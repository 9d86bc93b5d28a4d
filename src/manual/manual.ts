/** Reads the manual's pages from the clone or the package, which have them at the same paths. */
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { ifMissing } from "../../system/files/index.ts";
import { COMMANDS_PAGE, missingCommands } from "./commands.ts";
import { type Page, parsePage, replaceLinks, sectionText, targetOf } from "./page.ts";
import { type Match, SearchIndex } from "./search.ts";

export type Audience = "everyone" | "contestants";

export interface Chapter {
  readonly title: string;
  readonly pages: readonly Page[];
}

export interface Manual {
  /** By file. The first is the front page. */
  readonly pages: ReadonlyMap<string, Page>;
  readonly contents: readonly Chapter[];
  /** The files of the pictures that these pages show. */
  readonly pictures: ReadonlySet<string>;
  search(query: string): readonly Match[];
}

const ROOT = fileURLToPath(new URL("../../", import.meta.url));

const CONTENTS = "docs/contents.md";

/** What guests get. An anchor selects one section of a page. */
const CONTESTANTS_PART = [
  "docs/guides/participants.md",
  "docs/guides/troubleshooting.md#competing",
  "docs/reference/languages.md",
  "docs/reference/scoring.md",
  "docs/guides/practice.md",
  "docs/guides/terminal.md",
  "docs/guides/installation.md",
  "docs/tutorials/compete.md",
];

/**
 * Reads one page at a time, so that a running contest is not held up. Without `needsCommands`, a clone saves the
 * seconds that it takes to generate the command reference.
 */
export async function loadManual(audience: Audience, { needsCommands = true } = {}): Promise<Manual> {
  const pages = new Map<string, Page>();
  const index = new SearchIndex();
  for (const part of audience === "everyone" ? await allFiles() : CONTESTANTS_PART) {
    const page = await readPart(part, needsCommands && part === COMMANDS_PAGE ? await missingCommands() : "");
    pages.set(page.file, page);
    index.add(page);
  }

  return {
    pages,
    contents: audience === "everyone" ? contentsOf(pages) : [{ title: "For contestants", pages: [...pages.values()] }],
    pictures: new Set([...pages.values()].flatMap((page) => linkedFiles(page.file, page.markdown, true))),
    search: (query) => index.search(query),
  };
}

/** Undefined unless one of the manual's pages shows that file. */
export async function readPicture(manual: Manual, file: string): Promise<Uint8Array | undefined> {
  return manual.pictures.has(file) ? await readFile(path.join(ROOT, file)).catch(ifMissing(undefined)) : undefined;
}

async function allFiles(): Promise<readonly string[]> {
  const names = await readdir(path.join(ROOT, "docs"), { recursive: true });
  const docs = names.filter((name) => name.endsWith(".md")).map((name) => `docs/${name.replaceAll(path.sep, "/")}`);
  return ["README.md", ...docs.sort(), "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md"];
}

/** `part` is a file, with an anchor if only that section is to be read. `ending` continues the file. */
async function readPart(part: string, ending: string): Promise<Page> {
  const [file = "", anchor] = part.split("#");
  const page = parsePage(file, (await readFile(path.join(ROOT, file), "utf8")) + ending);
  return anchor === undefined ? page : parsePage(file, `# ${page.title}\n\n${sectionText(page, anchor) ?? ""}`);
}

/** The files that the page `from` shows as pictures, or else those that it links to. */
function linkedFiles(from: string, markdown: string, wantsPictures: boolean): readonly string[] {
  const files: string[] = [];
  replaceLinks(markdown, (text, href, isPicture) => {
    const target = targetOf(from, href);
    if (target !== undefined && isPicture === wantsPictures) files.push(target.file);
    return text;
  });
  return files;
}

/** The chapters are the rows of the contents page's table, so that there is only one list to keep current. */
function contentsOf(pages: Manual["pages"]): readonly Chapter[] {
  const table = pages.get(CONTENTS)?.markdown ?? "";
  const chapters = Array.from(table.matchAll(/^\| (.+?) \| (\[.+) \|$/gm), ([, title = "", links = ""]) => ({
    title: title.replaceAll("*", "").replace(/^for /, "Guides for "),
    pages: linkedFiles(CONTENTS, links, false).flatMap((file) => pages.get(file) ?? []),
  }));

  const listed = new Set(chapters.flatMap((chapter) => chapter.pages));
  const others = [...pages.values()].filter(
    (page) => !listed.has(page) && !["README.md", CONTENTS].includes(page.file),
  );
  return others.length === 0 ? chapters : [...chapters, { title: "More", pages: others }];
}
