/** Finds the entries of package.json that the code does not use, or uses only during development. */
import { SHIPPED_FOLDERS } from "../sources.ts";

export interface PackageManifest {
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

/** The page is bundled, so its libraries are development dependencies. */
const SHIPPED = new RegExp(`^(${SHIPPED_FOLDERS.join("|")})/`);
/** Packages that another tool loads, so that no file of ours names them. */
const LOADED_BY_TOOLS: ReadonlySet<string> = new Set(["@types/node", "oxlint-tsgolint"]);

/** `texts` has every source file by its path. A package counts as used where a string begins with its name. */
export function dependencyProblems(manifest: PackageManifest, texts: ReadonlyMap<string, string>): readonly string[] {
  const usersOf = (name: string): readonly string[] =>
    [...texts].filter(([, text]) => text.includes(`"${name}"`) || text.includes(`"${name}/`)).map(([file]) => file);
  const atRunTime = Object.keys({ ...manifest.dependencies, ...manifest.optionalDependencies }).flatMap((name) => {
    const users = usersOf(name);
    if (users.length === 0) return [`${name} is not used`];
    return users.some((file) => SHIPPED.test(file)) ? [] : [`${name} belongs in devDependencies`];
  });
  const inDevelopment = Object.keys(manifest.devDependencies ?? {})
    .filter((name) => !LOADED_BY_TOOLS.has(name) && usersOf(name.replace(/^@types\//, "")).length === 0)
    .map((name) => `${name} is not used`);
  return [...atRunTime, ...inDevelopment].map((problem) => `package.json: ${problem}`);
}
