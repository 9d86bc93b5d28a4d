/** Names of exported files. They keep letters of every script and are valid on every system. */

/** In UTF-16 units. Each takes up to three bytes, and a file name has at most 255. */
const CONTEST_LENGTH_MAX = 60;
const PART_LENGTH_MAX = 40;
/** Windows reserves these names, with any extension. */
const RESERVED = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i;

/** `Spring Cup 2026` becomes `spring-cup-2026`, and `Кубок 2026` becomes `кубок-2026`. */
export function fileNameOf(contest: string): string {
  const words = contest
    .normalize("NFKC")
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{M}\p{N}]+/gu, "-");
  const name = words
    .slice(0, CONTEST_LENGTH_MAX)
    .toWellFormed()
    .replaceAll(/^-+|[-\uFFFD]+$/g, "");
  return name === "" || RESERVED.test(name) ? `contest-${name}`.replace(/-$/, "") : name;
}

/** The file that `dikast audit` reads. */
export function archiveNameOf(contest: string): string {
  return `${fileNameOf(contest)}.dikast-archive`;
}

/** One part of a path inside an archive. A long name loses its beginning, so that it keeps its extension. */
export function pathPartOf(text: string, otherwise: string): string {
  const plain = text
    .normalize("NFKC")
    .replaceAll(/[^\p{L}\p{M}\p{N}._-]+/gu, "_")
    .replaceAll(/\.{2,}/g, ".");
  const name =
    plain
      .slice(-PART_LENGTH_MAX)
      .toWellFormed()
      .replaceAll(/^[\p{M}\uFFFD._-]+|[._-]+$/gu, "") || otherwise;
  return RESERVED.test(name) ? `${name.slice(0, 3)}_${name.slice(3)}` : name;
}
