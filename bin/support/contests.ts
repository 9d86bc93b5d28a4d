/** Finds a contest in a data directory by what the user typed. */
import { contestsIn, contestsNamed, type KnownContest } from "../../src/node/config/index.ts";
import { CommandError, EXIT_USAGE, printable } from "./output.ts";

/** Matches the name or a prefix of the id. @throws CommandError that lists the available contests. */
export function contestNamed(root: string, text: string): KnownContest {
  const found = contestsNamed(root, text);
  const [only] = found;
  if (only !== undefined && found.length === 1) return only;
  const listed = (found.length === 0 ? contestsIn(root) : found).map(described).join(", ");
  const what = found.length === 0 ? `there is no contest "${text}" in ${root}` : `"${text}" matches several contests`;
  throw new CommandError("DIKAST_NO_CONTEST", `${what}${listed === "" ? "" : `; available: ${listed}`}`, EXIT_USAGE);
}

function described({ name, contest, usedAt }: KnownContest): string {
  const used = usedAt == null ? "" : `, last used ${new Date(usedAt).toLocaleDateString()}`;
  return `${printable(name ?? "unnamed")} (${(contest as string).slice(0, 8)}${used})`;
}
