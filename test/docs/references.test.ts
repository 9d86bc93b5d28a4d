/** The manual names files, and links to pages and headings: all of them are there. */
import assert from "node:assert/strict";
import { existsSync, globSync, readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { LAYERS, sourceFiles } from "../../scripts/sources.ts";
import { COMMANDS_PAGE, missingCommands } from "../../src/manual/index.ts";

const ROOT = path.resolve(import.meta.dirname, "../..");
const PAGES = [
  ...globSync("docs/**/*.md", { cwd: ROOT }),
  ...LAYERS.map((folder) => `${folder}/README.md`),
  "src/node/network/README.md",
  "test/README.md",
  "README.md",
  "CONTRIBUTING.md",
  "CHANGELOG.md",
  "SECURITY.md",
].sort();
const FOLDERS = ["bench", "docs", "examples", "scripts", "test", ...LAYERS].join("|");
/** Matches `src/node/` and `sessions/machine.ts`, but not patterns or placeholders such as `bench/NAME.ts`. */
const FILE = new RegExp(`\`(?:node )?((?:${FOLDERS})/[\\w./-]*)(?=[\` ])`, "g");
const LINK = /\]\((?!https?:|dikast:)([^)#\s]*)(?:#([^)\s]+))?\)/g;

const commands = await missingCommands();

function textOf(file: string): string {
  return readFileSync(file, "utf8") + (file === path.join(ROOT, COMMANDS_PAGE) ? commands : "");
}

/** As Git hosts make them. */
function anchorsOf(text: string): ReadonlySet<string> {
  const headings = [...text.matchAll(/^#+ (.+)$/gm)].map(([, heading = ""]) => heading);
  return new Set(
    headings.map((each) =>
      each
        .toLowerCase()
        .replace(/[^\p{L}\p{N}\s_-]/gu, "")
        .replaceAll(" ", "-"),
    ),
  );
}

/** The broken references in a page of the manual. */
function deadEnds(page: string): readonly string[] {
  const text = textOf(path.join(ROOT, page));
  const prose = text.replace(/^```[\s\S]*?^```/gm, "");
  const files = [...prose.matchAll(FILE)].flatMap(([, file = ""]) =>
    /NAME|DIR/.test(file) || existsSync(path.join(ROOT, file)) ? [] : [file],
  );
  const links = [...prose.replace(/`[^`]*`/g, "").matchAll(LINK)].flatMap(([, to = "", anchor]) => {
    const target = to === "" ? path.join(ROOT, page) : path.resolve(ROOT, path.dirname(page), to);
    if (!existsSync(target)) return [to];
    return anchor === undefined || anchorsOf(textOf(target)).has(anchor) ? [] : [`${to}#${anchor}`];
  });
  return [...files, ...links];
}

for (const page of PAGES) {
  test(`docs: ${page}: every file, page and heading that it names is there`, () => {
    assert.deepEqual(deadEnds(page), []);
  });
}

test("docs: every picture is shown on some page", () => {
  const text = PAGES.map((page) => readFileSync(path.join(ROOT, page), "utf8")).join("");
  const pictures = globSync("docs/images/**/*.{svg,webp}", { cwd: ROOT });
  const unused = pictures.filter((file) => !text.includes(`/${path.basename(file)})`));
  assert.deepEqual(unused, []);
});

test("docs: every promise names a quick test, in a form that the check above finds", () => {
  const [, ...promises] = readFileSync(path.join(ROOT, "docs/promises.md"), "utf8").split(/^### /m);
  assert.notEqual(promises.length, 0);
  for (const promise of promises) {
    const files = [...promise.matchAll(FILE)].map(([, file = ""]) => file);
    assert.ok(
      files.some((file) => file.endsWith(".test.ts") && !file.endsWith(".long.test.ts")),
      promise,
    );
  }
});

/** Matches a comment's citation of a page, with a section's number, the beginning of a heading, or both. */
const CITATION = /\b([\w-]+\.md)(?: §(\d+(?:\.\d+)?))?(?:,? "([A-Z][^"\n]+)")?/g;

test("docs: every section of the internals that a comment cites is there", () => {
  const read = (file: string) => readFileSync(path.join(ROOT, file), "utf8");
  const internals = PAGES.filter((page) => page.includes("internals"));
  const texts = new Map(internals.map((page) => [path.basename(page), read(page)]));
  const broken = globSync("{protocol,sage,sessions,sim}/**/*.ts", { cwd: ROOT }).flatMap((file) =>
    [
      ...read(file)
        .replace(/\r?\n +\*/g, "")
        .matchAll(CITATION),
    ].flatMap(([citation, page, number, heading]) => {
      const text = texts.get(page);
      const isMissing = (start?: string) => start !== undefined && !text.includes(`# ${start}`);
      return text !== undefined && [number, heading].some(isMissing) ? [`${file}: ${citation}`] : [];
    }),
  );
  assert.deepEqual(broken, []);
});

test("docs: each layer's README has a line for each of its folders, and for no other", () => {
  for (const layer of LAYERS) {
    const folders = sourceFiles(`${layer}/*/**/*.{ts,tsx,cjs,css,pml,yaml}`).map((file) => file.split("/")[1]);
    const lines = readFileSync(path.join(ROOT, layer, "README.md"), "utf8").matchAll(/^\| `([\w-]+)\/` \|/gm);
    assert.deepEqual(new Set(Array.from(lines, ([, folder]) => folder)), new Set(folders), layer);
  }
});
