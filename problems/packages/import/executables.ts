/**
 * DOMjudge takes a checker or an interactor as an "executable", a zip of its own, and the jury assigns it to a problem
 * on the server. A repository has only the names to say which belong together: `parts.zip` and `parts_compare.zip`.
 *
 * The *source* is what the user imports. An executable's *owner* is the problem that its name mentions. A problem
 * *claims* an executable when it uses it or warns of it. `ini` is DOMjudge's file of a problem's settings.
 */
import { readdir } from "node:fs/promises";
import { basename, dirname, join, posix, resolve } from "node:path";
import { ifError } from "../../../system/errors/index.ts";
import { ifMissing, ifUnreadable } from "../../../system/files/index.ts";
import { filesInZip } from "../archive/index.ts";
import { INI, readIni } from "../domjudge-ini.ts";
import { MAY_BE_CHECKER } from "../import-notes.ts";
import { listed } from "../leftovers.ts";
import { scanPackage } from "../tree.ts";
import { SOURCE } from "./draft.ts";
import { formatOf } from "./formats.ts";

type Role = "checker" | "interactor";

interface Executable {
  /** A zip or a folder. */
  readonly path: string;
  /** Its path in messages, which is relative to the source. */
  readonly shown: string;
  /** Without `.zip`, in lower case. */
  readonly name: string;
  /** What its name says that it is, and for which problem. The owner is empty for a name such as `compare`. */
  readonly role: Role | undefined;
  readonly owner: string | undefined;
  /** Whether a problem beside it has exactly the owner's name. */
  readonly hasNamesake: boolean;
}

export interface Assigned {
  readonly executable: Executable;
  readonly role: Role;
}

interface Assignment {
  readonly assigned: Assigned | undefined;
  /** Executables that may belong to the problem too, but are not used. Each gets a warning. */
  readonly doubtful: readonly Executable[];
}

const ROLE_WORD = "(?:(compare|cmp|checker|check|output[-_]validator)|(run|interactor))";
const OWNER_FIRST = new RegExp(`^(?:(?<owner>.+)[-_.])?${ROLE_WORD}$`);
const ROLE_FIRST = new RegExp(`^${ROLE_WORD}[-_.](?<owner>.+)$`);
/** A folder that holds executables. */
const EXECUTABLES_FOLDER = /^(?:executables?|checkers|interactors)$/i;
/** A file that only a problem has, and no executable. */
const PROBLEM_FILE = /\.(?:ans|out)$|(?:^|\/)(?:problem\.(?:yaml|xml)|domjudge-problem\.ini)$|(?:^|\/)data(?:\/|$)/;
/** The settings in which a problem can name its executables. */
const INI_KEYS = { checker: "special_compare", interactor: "special_run" } as const;

export interface Claim {
  readonly assigned: Assigned | undefined;
  readonly warnings: readonly string[];
  /** The files of executables in the problem's own folder. */
  readonly files: readonly string[];
}

/** The executables that a search for problems can see. The search calls `enter` and `leave` for each folder. */
export class Executables {
  /** The executables of each folder from the source down to the current one. */
  readonly #levels: (readonly Executable[])[] = [];
  readonly #claimed = new Set<Executable>();
  /** The zips beside the source. They are no part of it, so they are only named. */
  #outside: readonly string[] = [];

  /** Notes the zips beside the source whose names mention it. */
  async lookBeside(source: string): Promise<void> {
    const name = stemOf(basename(resolve(source)));
    const names = await readdir(dirname(resolve(source))).catch(ifUnreadable<string[]>([]));
    this.#outside = names.filter((file) => /\.zip$/i.test(file) && isOwnedBy(meaningOf(stemOf(file)).owner, name));
  }

  /** `prefix` is the folder's path in the source, with its slash. */
  async enter(folder: string, prefix: string): Promise<void> {
    this.#levels.push((await executablesIn(folder, prefix)).filter(({ path }) => !this.has(path)));
  }

  has(path: string): boolean {
    return this.#levels.some((level) => level.some((executable) => executable.path === path));
  }

  /** Returns the names of the folder's executables that no problem has claimed. */
  leave(): string[] {
    return (this.#levels.pop() ?? []).filter((executable) => !this.#claimed.has(executable)).map(({ shown }) => shown);
  }

  /** Chooses the executable of the problem in `folder`. */
  async claim(folder: string, name: string): Promise<Claim | undefined> {
    // Reading the problem reports these errors.
    const tree = await scanPackage(folder).catch(ifError(["PackageError"]));
    const ini = tree && (await readIni(tree).catch(ifError(["PackageError"])));
    if (tree === undefined || ini === undefined) return undefined;

    // The executables of the nearest folder come first.
    const [inside, around] = [await executablesIn(folder, ""), this.#levels.toReversed().flat()];
    const { assigned, doubtful } = assignmentOf({ name, ini, inside, around });
    const isMentioned = (executable: Executable): boolean =>
      executable.name === assigned?.executable.name || doubtful.includes(executable);
    for (const executable of around.filter(isMentioned)) this.#claimed.add(executable);
    const files = inside.flatMap(({ shown }) => [shown, ...tree.below(shown).map(({ path }) => path)]);
    // A package with its own checker needs none.
    if (["output_validator", "output_validators"].some((directory) => tree.hasDirectory(directory)))
      return { assigned: undefined, warnings: [], files };

    // The zips beside the source matter only if the source is this one problem.
    const outside = assigned === undefined && this.#levels.length === 0 ? this.#outside : [];
    const warnings = [...doubtful.map(({ shown }) => shown), ...outside].map((shown) =>
      assigned === undefined
        ? `${shown} ${MAY_BE_CHECKER}; if it is, import a folder that has both, and call it ${name}_compare.zip or ${name}_run.zip`
        : `${shown} may be needed to judge submissions, but is not used; make ${assigned.executable.shown} do its work too`,
    );

    // A jury may build DOMjudge's zips from such a folder, each with a part of the tests.
    const otherZips = tree.list("").filter((entry) => /\.zip$/i.test(entry.name) && !files.includes(entry.path));
    const zips = otherZips.map(({ path }) => path).filter((path) => isOwnedBy(name.toLowerCase(), stemOf(path)));
    if (zips.length > 0 && tree.hasDirectory("submissions") && !tree.has("problem.yaml") && !tree.has(INI))
      warnings.push(
        `the zips in its folder (${listed(zips)}) are left out, and may have other limits and tests; if the contest used them, import those instead`,
      );
    return { assigned, warnings, files };
  }
}

/** `parts` owns `parts` and `parts_bonus`. */
function isOwnedBy(owner: string | undefined, problem: string): boolean {
  return (
    owner !== undefined && owner !== "" && problem.startsWith(owner) && /^[-_. ]?$/.test(problem.charAt(owner.length))
  );
}

/** The executables in `folder` and in its `executables/`. `prefix` is the folder's path in the source. */
async function executablesIn(folder: string, prefix: string): Promise<Executable[]> {
  const names = (await readdir(folder)).sort();
  const stems = new Set(names.map(stemOf));
  const inSubfolders: string[] = [];
  for (const subfolder of names.filter((name) => EXECUTABLES_FOLDER.test(name)))
    for (const name of (await readdir(join(folder, subfolder)).catch(ifMissing<string[]>([]))).sort())
      inSubfolders.push(`${subfolder}/${name}`);

  const executables: Executable[] = [];
  for (const file of [...names, ...inSubfolders]) {
    const name = stemOf(posix.basename(file));
    const { role, owner } = meaningOf(name);
    const isZip = /\.zip$/i.test(file);
    // A folder called `checker` is part of many formats, so outside `executables/` a folder's name needs an owner.
    if (!isZip && !file.includes("/") && !owner) continue;

    const path = join(folder, file);
    // A folder in a known format is a problem.
    if (!isZip && (await formatOf(path)) !== undefined) continue;

    const files = isZip
      ? await filesInZip(path).catch(ifError(["ZipError", "EISDIR"], []))
      : await readdir(path).catch(ifMissing([]));

    // An executable has DOMjudge's scripts, or is a zip of source code whose name states a role.
    const hasScript = files.some((member) => /^(?:[^/]+\/)?(?:build|run)$/.test(member));
    const isProgram = hasScript || (isZip && role !== undefined && files.some((member) => SOURCE.test(member)));
    if (isProgram && !files.some((member) => PROBLEM_FILE.test(member)))
      executables.push({ path, shown: prefix + file, name, role, owner, hasNamesake: stems.has(owner ?? "") });
  }
  return executables;
}

/** Reads a name such as `parts_compare` or `run-parts`. */
function meaningOf(name: string): Pick<Executable, "role" | "owner"> {
  const match = OWNER_FIRST.exec(name) ?? ROLE_FIRST.exec(name);
  if (match === null) return { role: undefined, owner: undefined };
  const owner = match.groups?.["owner"] ?? "";
  const word = name.startsWith(owner) ? name.slice(owner.length) : name.slice(0, -owner.length);
  return { role: /run|interactor/.test(word) ? "interactor" : "checker", owner };
}

/** The name in lower case, without `.zip` and the `(1)` of a repeated download. */
function stemOf(file: string): string {
  return file.toLowerCase().replace(/(?: ?\(\d+\))?\.zip$/, "");
}

interface Problem {
  readonly name: string;
  readonly ini: ReadonlyMap<string, string>;
  /** The executables in its own folder, and those in the folders around it. */
  readonly inside: readonly Executable[];
  readonly around: readonly Executable[];
}

/** The problem's settings decide first, then its name. `parts_main` and `parts_bonus` share `parts_compare`. */
function assignmentOf({ name: problemName, ini, inside, around }: Problem): Assignment {
  const name = problemName.toLowerCase();
  const candidates = [...inside, ...around];
  const chosenByIni = (["interactor", "checker"] as const).flatMap((role) =>
    candidates
      .filter((executable) => executable.name === ini.get(INI_KEYS[role])?.toLowerCase())
      .map((executable) => ({ executable, role })),
  );

  // `owned` are named after exactly this problem, or are in its folder and name none. `shared` are named after the
  // beginning of its name, the longest match first. An interactor wins over a checker.
  const owned = candidates.filter(
    (executable) => executable.owner === name || (executable.owner === "" && inside.includes(executable)),
  );
  const shared = candidates
    .filter(({ owner }) => owner !== name && isOwnedBy(owner, name))
    .toSorted((a, b) => (b.owner?.length ?? 0) - (a.owner?.length ?? 0));
  // Beside `sum` and `sum_compare`, the problem `sum_hard` may be another one altogether.
  const chosenByName = (owned.length > 0 ? owned : shared.filter(({ hasNamesake }) => !hasNamesake))
    .flatMap((executable) => (executable.role === undefined ? [] : { executable, role: executable.role }))
    .toSorted((a, b) => Number(b.role === "interactor") - Number(a.role === "interactor"));

  // If the settings name a program that is not here, another one does not stand in for it.
  const isStated = ini.has(INI_KEYS.checker) || ini.has(INI_KEYS.interactor);
  const [assigned, ...others] = isStated ? chosenByIni : chosenByName;
  if (assigned === undefined) return { assigned, doubtful: [...new Set([...inside, ...owned, ...shared])] };
  // A repository often has an executable both as a folder and as a zip.
  return {
    assigned,
    doubtful: others.filter(({ role }) => role !== assigned.role).map(({ executable }) => executable),
  };
}
