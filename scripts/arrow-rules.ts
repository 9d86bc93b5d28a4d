/** The rules behind `scripts/arrows.ts`, as a pure function of one file's text. */
import path from "node:path/posix";
import { LAYERS } from "./sources.ts";

interface FolderRule {
  /** The project folders that it may import, besides itself. */
  readonly folders: readonly string[];
  /** Folders whose types it may import, but not their code. */
  readonly types?: readonly string[];
  /** Folders that it may import by file, because it is a part of them. */
  readonly byFile?: readonly string[];
  /** Packages and `node:` modules; a trailing `*` is a wildcard, and `any` allows everything. */
  readonly packages: readonly string[] | "any";
  readonly pure: boolean;
}

/** The handlers for `catch`, which all code that may have promises can import. */
const ERRORS = "system/errors";

const NODE_FOLDERS: readonly string[] = [
  "src/classroom/rules",
  "src/classroom/lists",
  "protocol/model",
  "protocol/contest",
  "protocol/ledger",
  "sessions/core",
  "problems/packages",
  "system/files",
  "system/http-client",
  "system/yaml",
  "system/platform",
  "src/api/views",
  "sessions",
  "sage",
  "sandbox",
];

/** The layers of docs/ARCHITECTURE.md, lowest first. A folder may name only earlier ones. The longest prefix wins. */
const RULES: Readonly<Record<string, FolderRule>> = {
  [ERRORS]: { folders: [], packages: [], pure: false },
  // What differs between operating systems.
  "system/platform": { folders: [], packages: ["node:*"], pure: false },
  "system/files": { folders: [], packages: ["node:*"], pure: false },
  "system/http-client": { folders: [], packages: ["node:*"], pure: false },
  "system/yaml": { folders: [], packages: ["yaml"], pure: true },
  "protocol/model": { folders: [], packages: ["@noble/*"], pure: true },
  "protocol/contest": { folders: ["protocol/model"], packages: [], pure: true },
  "protocol/result": { folders: ["protocol/model", "protocol/contest"], packages: [], pure: true },
  "protocol/ledger": { folders: ["protocol/model", "protocol/contest", "protocol/result"], packages: [], pure: true },
  "problems/statements": {
    folders: ["protocol/model", "system/yaml"],
    packages: ["temml", "markdown-it*", "htmlparser2", "yaml"],
    pure: true,
  },
  "problems/syntax": { folders: ["protocol/model"], packages: ["@lezer/*"], pure: false },
  "problems/packages": {
    folders: [
      "protocol/model",
      "protocol/contest",
      "system/files",
      "system/platform",
      "system/yaml",
      "problems/statements",
      "problems/syntax",
    ],
    packages: "any",
    pure: false,
  },
  "problems/similarity": { folders: ["protocol/model", "problems/syntax"], packages: ["@lezer/*"], pure: false },
  sage: { folders: ["protocol/model", "protocol/contest", "protocol/ledger"], packages: ["@noble/*"], pure: true },
  sessions: {
    folders: ["protocol/model", "protocol/contest", "protocol/result", "protocol/ledger"],
    packages: [],
    pure: true,
  },
  "sessions/core": { folders: ["protocol/model", "protocol/ledger", "sessions", "sage"], packages: [], pure: true },
  sandbox: {
    folders: ["protocol/model", "problems/syntax", "system/files", "system/http-client", "system/platform"],
    packages: "any",
    pure: false,
  },
  sim: {
    folders: [
      "protocol/model",
      "protocol/contest",
      "protocol/ledger",
      "sessions/core",
      "sessions",
      "sage",
      "sandbox/fake",
    ],
    packages: ["node:*", "yaml", "@noble/*"],
    pure: false,
  },
  // What a study asks for and what comes out, as plain data.
  "sim/laboratory/scenario": {
    folders: ["protocol/model", "system/yaml", "sessions", "sim"],
    packages: ["yaml"],
    pure: true,
  },
  "sim/laboratory/statistics": { folders: [], packages: [], pure: true },
  "sim/laboratory/figures": { folders: ["protocol/model"], packages: [], pure: true },
  "sim/laboratory/worlds": { folders: ["sim"], packages: [], pure: true },
  "sim/laboratory/run": {
    folders: ["protocol/model", "sessions", "sim", "sim/laboratory/scenario", "sim/laboratory/worlds"],
    packages: [],
    pure: true,
  },
  "sim/laboratory": {
    folders: [
      "protocol/model",
      "sessions",
      "sim",
      "sim/laboratory/scenario",
      "sim/laboratory/statistics",
      "sim/laboratory/figures",
      "sim/laboratory/worlds",
      "sim/laboratory/run",
    ],
    packages: ["node:*", "hyparquet-writer"],
    pure: false,
  },
  "src/clics": { folders: ["protocol/model", "protocol/contest", "protocol/ledger"], packages: [], pure: true },
  // Grades, and who is who in a class list.
  "src/classroom/rules": {
    folders: ["protocol/model", "protocol/contest", "protocol/ledger"],
    packages: [],
    pure: true,
  },
  // Reads class lists as spreadsheets save them.
  "src/classroom/lists": {
    folders: ["protocol/model", "system/yaml", "problems/packages", "src/classroom/rules"],
    packages: ["csv-parse", "numfmt", "saxes", "yaml"],
    pure: false,
  },
  // The data that operations return. The node, the page and the commands share these types.
  "src/api/views": {
    folders: ["src/classroom/rules", "protocol/model", "protocol/contest", "sessions"],
    packages: [],
    pure: true,
  },
  "src/node": {
    folders: NODE_FOLDERS,
    packages: "any",
    pure: false,
  },
  // A data directory's classes, which its contests' rosters follow.
  "src/classroom/store": {
    folders: [
      "protocol/model",
      "protocol/contest",
      "system/files",
      "sessions/core",
      "src/api/views",
      "src/node",
      "src/classroom/rules",
      "src/classroom/lists",
    ],
    packages: ["node:*", "valibot"],
    pure: false,
  },
  // Assembles the other parts of `src/node` into a running node.
  "src/node/runtime": {
    folders: [...NODE_FOLDERS, "src/node", "src/classroom/store"],
    byFile: ["src/node"],
    packages: "any",
    pure: false,
  },
  "src/archive": {
    folders: [
      "src/classroom/lists",
      "src/classroom/store",
      "src/classroom/rules",
      "protocol/model",
      "protocol/contest",
      "protocol/result",
      "protocol/ledger",
      "src/clics",
      "sessions/core",
      "problems/packages",
      "system/files",
      "system/platform",
      "src/node",
      "sessions",
      "sage",
      "sandbox",
    ],
    packages: "any",
    pure: false,
  },
  "src/api": {
    folders: [
      "src/classroom/store",
      "src/classroom/lists",
      "src/classroom/rules",
      "protocol/model",
      "protocol/contest",
      "protocol/ledger",
      "src/clics",
      "sessions/core",
      "problems/packages",
      "problems/statements",
      "problems/similarity",
      "system/files",
      "system/platform",
      "src/api/views",
      "src/node",
      "src/archive",
      "sessions",
      "sage",
      "sandbox",
    ],
    packages: "any",
    pure: false,
  },
  "src/setup": {
    folders: [
      "src/classroom/store",
      "src/classroom/lists",
      "src/classroom/rules",
      "protocol/model",
      "protocol/contest",
      "problems/packages",
      "problems/statements",
      "system/files",
      "system/yaml",
      "src/api/operations",
      "src/api",
      "src/archive",
      "sandbox",
    ],
    packages: ["node:*", "yaml", "valibot"],
    pure: false,
  },
  // What a teacher can do with a class.
  "src/classroom/operations": {
    folders: [
      "src/archive",
      "protocol/model",
      "system/files",
      "src/node",
      "src/api/operations",
      "src/api",
      "src/setup",
      "src/classroom/rules",
      "src/classroom/store",
    ],
    packages: ["node:*"],
    pure: false,
  },
  // The listeners that carry the API: the local socket, and HTTP for pages, guests, helpers and other tools.
  "src/servers": {
    folders: [
      "src/classroom/rules",
      "protocol/model",
      "protocol/contest",
      "protocol/ledger",
      "src/clics",
      "problems/packages",
      "system/files",
      "system/http-client",
      "system/platform",
      "src/node",
      "src/api/operations",
      "src/api",
      "src/archive",
      "sessions",
      "sandbox/browser",
    ],
    packages: ["node:*", "esbuild", "p-mutex", "prom-client", "valibot"],
    pure: false,
  },
  "src/licenses": { folders: ["sandbox"], packages: ["node:*"], pure: false },
  // Writes static websites.
  "src/site": {
    folders: [
      "src/classroom/store",
      "src/classroom/rules",
      "src/licenses",
      "protocol/model",
      "protocol/contest",
      "system/files",
      "protocol/ledger",
      "problems/packages",
      "src/node",
      "src/api/operations",
      "src/api",
      "src/archive",
      "src/servers",
      "sandbox",
    ],
    packages: ["node:*"],
    pure: false,
  },
  // Runs in a guest's browser, and in a node that signs in as a team.
  "src/guest-client": {
    folders: ["protocol/model", "protocol/contest", "protocol/ledger"],
    types: ["src/api/operations", "sessions"],
    packages: ["@noble/*", "@preact/signals-core"],
    pure: false,
  },
  // The process: assembles a node and its servers for each contest of a data directory.
  "src/host": {
    folders: [
      "src/classroom/operations",
      "src/classroom/store",
      "src/classroom/lists",
      "src/classroom/rules",
      "protocol/model",
      "protocol/contest",
      "system/files",
      "system/platform",
      "src/node",
      "src/api/operations",
      "src/api",
      "src/setup",
      "src/servers",
      "problems/packages",
      "src/archive",
      "src/site",
      "src/guest-client",
      "sessions",
      "sandbox",
    ],
    packages: "any",
    pure: false,
  },
  // What other programs import as "dikast".
  "src/library": {
    folders: [
      "protocol/model",
      "protocol/contest",
      "problems/packages",
      "src/node",
      "src/archive",
      "src/api",
      "src/host",
      "sandbox",
      "sim",
    ],
    packages: ["node:*"],
    pure: false,
  },
  // Runs in browsers: types of the API, and the pure folds.
  web: {
    folders: [
      "src/classroom/rules",
      "protocol/model",
      "protocol/contest",
      "protocol/ledger",
      "src/api/operations",
      "src/api",
      "src/guest-client",
      "src/node/test-runs",
      "src/archive/rerun",
      "sandbox/packs/profiles",
      "sessions",
      "sandbox/browser",
      "sandbox/judging",
    ],
    types: ["src/servers", "src/site", "sandbox"],
    packages: [
      "@noble/*",
      "preact*",
      "@preact/*",
      "@codemirror/*",
      "@replit/codemirror-vim",
      "@lezer/*",
      "diff",
      "qr",
      "valibot",
      "pdfjs-dist",
    ],
    pure: false,
  },
  bin: {
    folders: [
      "src/classroom/operations",
      "src/classroom/store",
      "src/classroom/lists",
      "src/classroom/rules",
      "protocol/model",
      "protocol/contest",
      "protocol/ledger",
      "src/clics",
      "sessions/core",
      "problems/packages",
      "system/files",
      "system/platform",
      "problems/similarity",
      "src/node",
      "src/api/operations",
      "src/api",
      "src/servers",
      "src/setup",
      "src/archive",
      "sessions",
      "sage",
      "sandbox",
      "sim",
      "src/host",
      "src/site",
    ],
    packages: "any",
    pure: false,
  },
};

const IMPORT =
  /\b(?:import|export)\s+(?:type\s+)?[\w$*\s{},]+?\s+from\s*["']([^"']+)["']|(?<!["'-])\bimport\s*\(?\s*["']([^"']+)["']/g;
const REQUIRE = /\brequire\("(\.[^"]+\.cjs)"\)/g;
const TYPE_IMPORT = /\b(?:import|export)\s+type\s[^;]*;/g;
/** What a pure machine must receive as an event or request as an effect. */
const IMPURE =
  /\b(Date\.now|new Date\(\s*\)|Math\.random|performance\.|setTimeout|setInterval|setImmediate|queueMicrotask|crypto\.getRandomValues|randomBytes|console\.|process\.|async |await |new Promise|globalThis\.)/;

function folderOf(file: string): string | undefined {
  return Object.keys(RULES)
    .filter((folder) => file.startsWith(`${folder}/`))
    .sort((a, b) => b.length - a.length)[0];
}

function within(target: string, folder: string): boolean {
  return target === folder || target.startsWith(`${folder}/`);
}

/** Folders of small modules that anyone may import by file, so that a command or a page loads only what it uses. */
const NAMED_BY_FILE: ReadonlySet<string> = new Set([
  "protocol/model",
  "protocol/result",
  "protocol/ledger",
  "src/api/operations",
  "src/guest-client",
  "src/host",
  "src/classroom/operations",
]);

/** An `index.ts` is the public interface of its folder. */
function isFace(target: string): boolean {
  return path.basename(target) === "index.ts";
}

function withoutComments(text: string): string {
  return text
    .replace(/\/\*[\s\S]*?\*\//g, (comment) => comment.replace(/[^\n]/g, " "))
    .replace(/(^|[^:"'`])\/\/.*$/gm, "$1");
}

/** What a file imports and exports from elsewhere, types too; `code` has no comments. */
function importsOf(code: string): readonly string[] {
  return [...code.matchAll(IMPORT), ...code.matchAll(REQUIRE)].map((match) => match[1] ?? match[2] ?? "");
}

/** The files of ours that each file imports. */
export function importGraph(texts: ReadonlyMap<string, string>): ReadonlyMap<string, readonly string[]> {
  return new Map(
    [...texts].map(([file, text]) => [
      file,
      importsOf(withoutComments(text))
        .filter((specifier) => specifier.startsWith("."))
        .map((specifier) => path.normalize(path.join(path.dirname(file), specifier)))
        .filter((target) => texts.has(target)),
    ]),
  );
}

const topOf = (folder: string): string => folder.split("/")[0] ?? "";

/** Folders that may import one at or above their own layer: the table itself is wrong. */
export function layerProblems(
  rules: Readonly<Record<string, Pick<FolderRule, "folders" | "types">>> = RULES,
  topLevel: readonly string[] = LAYERS,
): readonly string[] {
  const layers = Object.keys(rules);
  const isAbove = (other: string, folder: string): boolean =>
    topLevel.indexOf(topOf(other)) > topLevel.indexOf(topOf(folder));
  return Object.entries(rules).flatMap(([folder, { folders, types = [] }], layer) =>
    [...folders, ...types]
      .filter((other) => isAbove(other, folder) || !layers.slice(0, layer).some((lower) => within(other, lower)))
      .map((other) => `${folder} may import ${other}, which is no lower layer`),
  );
}

/** Our own code uses today's paths. `forwarders` are the generated files at the released ones. */
export function forwarderProblems(file: string, text: string, forwarders: ReadonlySet<string>): readonly string[] {
  return importsOf(withoutComments(text))
    .map((specifier) => path.join(path.dirname(file), specifier))
    .filter((target) => forwarders.has(target))
    .map((target) => `${file}: ${target} is generated for released programs; import the module that it forwards to`);
}

/** The aliases for released names. Only the index files that released them export them. */
const COMPAT = "compat";
/** Adds released fields to values, so the code that creates these values has to call it. */
const RELEASED_FIELDS = `${COMPAT}/contest-fields.ts`;

/** Plain JavaScript that the launcher loads by file, because it may run on a Node that cannot load an `index.ts`. */
const FOR_LAUNCHER: ReadonlySet<string> = new Set([
  `${COMPAT}/paths/forwarders.mjs`,
  "system/files/build-cache/current.cjs",
]);

/** The code behind an alias must obey the layer of the file that forwards it. Returns one line per violation. */
export function aliasLayerProblems(texts: ReadonlyMap<string, string>): readonly string[] {
  const graph = importGraph(texts);
  const codeGraph = importGraph(new Map([...texts].map(([file, text]) => [file, text.replace(TYPE_IMPORT, "")])));
  return [...texts.keys()].flatMap((file) => {
    const folder = folderOf(file);
    if (folder === undefined) return [];
    const allowed = [COMPAT, folder, ...(RULES[folder]?.folders ?? [])];
    return (graph.get(file) ?? [])
      .filter((aliases) => within(aliases, COMPAT))
      .flatMap((aliases) =>
        (codeGraph.get(aliases) ?? [])
          .filter((target) => !allowed.some((other) => within(target, other)))
          .map((target) => `${aliases}: ${folder} uses it, and may not import ${target}`),
      );
  });
}

/** One line per violation: `file: what`. */
export function arrowProblems(file: string, text: string): readonly string[] {
  if (within(file, COMPAT)) return [];
  const folder = folderOf(file);
  const rule = folder === undefined ? undefined : RULES[folder];
  if (folder === undefined || rule === undefined) return [`${file}: no rule covers its folder`];
  const code = withoutComments(text);
  const problems: string[] = [];
  const asCode = importsOf(code.replace(TYPE_IMPORT, ""));
  for (const specifier of importsOf(code)) {
    const folders = asCode.includes(specifier) ? rule.folders : [...rule.folders, ...(rule.types ?? [])];
    const problem = specifier.startsWith(".")
      ? relativeProblem(file, folder, { ...rule, folders }, specifier)
      : packageProblem(folder, rule, specifier);
    if (problem !== undefined) problems.push(`${file}: ${problem}`);
  }
  if (rule.pure) {
    for (const [index, line] of code.split("\n").entries()) {
      const found = IMPURE.exec(line);
      if (found !== null)
        problems.push(`${file}:${index + 1}: ${folder} is pure, but reaches for \`${(found[1] ?? "").trim()}\``);
    }
  }
  return problems;
}

function relativeProblem(file: string, folder: string, rule: FolderRule, specifier: string): string | undefined {
  const target = path.normalize(path.join(path.dirname(file), specifier));
  if (target === RELEASED_FIELDS) return undefined;
  if (target === `${ERRORS}/index.ts` && !rule.pure) return undefined;
  if (within(file, "bin/launch") && FOR_LAUNCHER.has(target)) return undefined;
  if (within(target, `${COMPAT}/paths`)) return `${folder} may not import ${target}`;
  if (within(target, COMPAT)) return isFace(file) ? undefined : `only an index.ts may export from ${COMPAT}`;
  if (within(target, folder) && folderOf(target) === folder) return undefined;
  // A part with a rule of its own may be a higher layer than the folder around it.
  const layers = Object.keys(RULES);
  const isLower = layers.indexOf(folderOf(target) ?? "") < layers.indexOf(folder);
  const allowed = isLower ? rule.folders.find((other) => within(target, other)) : undefined;
  if (allowed === undefined) return `${folder} may not import ${target}`;
  if (NAMED_BY_FILE.has(allowed) || rule.byFile?.includes(allowed) === true || isFace(target)) return undefined;
  return `${target} is inside ${allowed}: import its face (index.ts)`;
}

function packageProblem(folder: string, rule: FolderRule, specifier: string): string | undefined {
  if (rule.packages === "any") return undefined;
  // All code that may have promises uses the same lock.
  if (specifier === "p-mutex" && !rule.pure) return undefined;
  const allowed = rule.packages.some((pattern) =>
    pattern.endsWith("*")
      ? specifier.startsWith(pattern.slice(0, -1))
      : specifier === pattern || specifier.startsWith(`${pattern}/`),
  );
  return allowed ? undefined : `${folder} may not import ${specifier}`;
}
