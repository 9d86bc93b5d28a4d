/** Dot files that belong to a problem package. Readers ignore all others. */
export const PACKAGE_DOT_FILES: ReadonlySet<string> = new Set([".timelimit"]);

/** Whether a path is in what version control, editors and operating systems leave in a folder. */
export function isClutter(path: string): boolean {
  return path
    .split("/")
    .some((name) => /^(?:\.|__MACOSX$|Thumbs\.db$|desktop\.ini$)/i.test(name) && !PACKAGE_DOT_FILES.has(name));
}
