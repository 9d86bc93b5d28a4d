/** The steps of `npm run check`, and what each has to run after a change. Paths are relative to the checkout. */
import path from "node:path";
import { existsSync } from "node:fs";

/** Node's arguments. */
export type Invocation = readonly string[];
/** The changed files, or undefined to check everything. */
type Changed = readonly string[] | undefined;

interface Step {
  readonly name: string;
  readonly alias?: string;
  readonly invocations: (changed: Changed) => readonly Invocation[];
}

const CODE = /\.(tsx?|[cm]?js)$/;
/** A change in one of these can make any file fail. */
const SETTINGS =
  /^(package-lock\.json|biome\.json|oxlint\.config\.ts|(\w+\/)?tsconfig.*\.json|scripts\/(tidy\/|lint\/|folder-rules).*)$/;
/** Windows allows 32,767 characters in a command line. */
const ARGUMENTS_LENGTH_MAX = 30_000;

// These are the packages' own JavaScript, because the files in `node_modules/.bin` are shell scripts on Windows.
const TSC = "node_modules/typescript/bin/tsc";
const OXLINT = path.join("node_modules", "oxlint/bin/oxlint");
const BIOME = path.join("node_modules", "@biomejs/biome/bin/biome");

const STEPS: readonly Step[] = [
  {
    // Tests need no type annotations, so only the source is checked. The linter covers both.
    name: "types",
    alias: "page types",
    invocations: ifChanged(/^(?!test\/).*\.(tsx?|mts|json)$/, types(".", "node"), types("web", "page")),
  },
  {
    name: "lint",
    invocations: onFiles(CODE, [OXLINT, "--type-aware", "--deny-warnings", "--no-error-on-unmatched-pattern"]),
  },
  { name: "format", invocations: onFiles(/\.(tsx?|mjs|css|json)$/, [BIOME, "format", "--no-errors-on-unmatched"]) },
  { name: "imports", alias: "arrows", invocations: ifChanged(CODE, ["scripts/arrows.ts"]) },
  { name: "wording", alias: "tidy", invocations: onFiles(/\.(tsx?|mjs|css|md|json)$/, ["scripts/tidy.ts"]) },
];

export const STEP_NAMES: readonly string[] = STEPS.map(({ name }) => name);

export function chooseSteps(names: readonly string[]): readonly Step[] {
  if (names.length === 0) return STEPS;
  return names.map((wanted) => {
    const step = STEPS.find(({ name, alias }) => wanted === name || wanted === alias);
    if (step === undefined) throw new RangeError(`Unknown step "${wanted}". The steps are ${STEP_NAMES.join(", ")}.`);
    return step;
  });
}

/** The compiler remembers its last run, and checks only the files that a change can have affected. */
function types(project: string, name: string): Invocation {
  const folder = `.tools/types/${name}`;
  const memory = ["--incremental", "--tsBuildInfoFile", `${folder}/tsbuildinfo`];
  // Without a file's earlier declarations, it cannot tell that an edit has left the exports alone.
  const declarations = [
    "--noEmit",
    "false",
    "--declaration",
    "--emitDeclarationOnly",
    "--rootDir",
    ".",
    "--outDir",
    folder,
  ];
  // Each further checker would work out the shared types again.
  return [TSC, "-p", project, "--checkers", "1", ...memory, ...declarations];
}

/** For tools that look at the whole tree, because a change in one file can break another. */
function ifChanged(pattern: RegExp, ...invocations: Invocation[]): Step["invocations"] {
  return (changed) => (changed === undefined || changed.some((file) => pattern.test(file)) ? invocations : []);
}

/** For tools that check the files that they are given, or else the whole tree. */
function onFiles(pattern: RegExp, tool: Invocation): Step["invocations"] {
  return (changed) => {
    if (changed === undefined || changed.some((file) => SETTINGS.test(file))) return [tool];
    const files = changed.filter((file) => pattern.test(file) && existsSync(file));
    if (files.join(" ").length > ARGUMENTS_LENGTH_MAX) return [tool];
    return files.length === 0 ? [] : [[...tool, ...files]];
  };
}
