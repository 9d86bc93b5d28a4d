/**
 * `node scripts/build-manual.ts [--base /PATH/] [--source-url URL]` builds the manual's website in `results/manual/`.
 * `--base` is the path under which it will be served. `--source-url` is where the checkout's files can be browsed;
 * without it, links to files that are not pages become plain text. A broken link fails the build.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { parseArgs } from "node:util";
import { sourceFiles } from "./sources.ts";
import { installTools } from "./testing/tools.ts";

const ROOT = path.resolve(import.meta.dirname, "..");
const OUT = path.join(ROOT, "results", "manual");
const PAGES = sourceFiles("docs/**/*.md", "{README,CHANGELOG,CONTRIBUTING,SECURITY}.md");
/** Code is matched too, so that what looks like a link inside it is left alone. */
const CODE_OR_LINK = /^```[\s\S]*?^```|`[^`\n]*`|(?<!!)\[([^\][]*)\]\((?!\w+:|#)([^)#\s]+)[^)]*\)/gm;

const { values } = parseArgs({ options: { base: { type: "string", default: "/" }, "source-url": { type: "string" } } });

function read(page: string): string {
  return readFileSync(path.join(ROOT, page), "utf8");
}

function runNode(args: readonly string[]): void {
  const { status } = spawnSync(process.execPath, args, { cwd: ROOT, stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
}

/** Redirects the links that leave the manual, such as those to `examples/`. */
function forWebsite(page: string): string {
  return read(page).replace(CODE_OR_LINK, (match, text: string | undefined, to: string | undefined) => {
    if (text === undefined || to === undefined) return match;
    const target = path.posix.join(path.posix.dirname(page), to);
    if (target === "README.md") return match.replace("README.md", "index.md");
    if (PAGES.includes(target)) return match;
    return values["source-url"] === undefined ? text : `[${text}](${values["source-url"]}/${target})`;
  });
}

/** Names such as `contest.yaml` and `libp2p` keep their spelling. */
function capitalized(text: string): string {
  return text.replace(/^[a-z](?![a-z]*[.\d])/, (first) => first.toUpperCase());
}

/** The navigation is the README's table of pages, so that there is only one list to keep current. */
function sidebar(): readonly object[] {
  const [, table = ""] = read("README.md").split("## Documentation");
  return [...table.matchAll(/^\| (.+?) \| (\[.+) \|$/gm)].map(([, title = "", links = ""]) => ({
    text: capitalized(title.replaceAll("*", "")),
    collapsed: false,
    items: [...links.matchAll(/\[(.+?)\]\((.+?)\)/g)].map(([, text = "", page = ""]) => ({
      text: capitalized(text),
      link: `/${page}`,
    })),
  }));
}

// VitePress finds links to missing pages, but not those to missing headings or source files.
runNode(["--test", "--test-reporter=dot", "test/docs/references.test.ts"]);

const installed = await installTools("manual-site", "VitePress");
const site = path.join(installed, "site");
rmSync(site, { recursive: true, force: true });
cpSync(path.join(ROOT, "docs", "images"), path.join(site, "docs", "images"), { recursive: true });
for (const page of PAGES) {
  const file = path.join(site, page === "README.md" ? "index.md" : page);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, forWebsite(page));
}
cpSync(path.join(ROOT, "scripts", "manual-site", "config.mjs"), path.join(site, ".vitepress", "config.mjs"));
writeFileSync(
  path.join(site, ".vitepress", "generated.json"),
  JSON.stringify({ base: values.base, outDir: OUT, sidebar: sidebar() }),
);
runNode([path.join(installed, "node_modules", "vitepress", "bin", "vitepress.js"), "build", site]);
console.log(`The website is in ${path.relative(process.cwd(), OUT)}.`);
