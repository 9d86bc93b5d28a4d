import process from "node:process";

/** Linux has no call that sets a file's birth time, whereas the Finder and robocopy carry it over to the copy. */
export function copiesKeepBirthTime(platform: string = process.platform): boolean {
  return platform !== "linux";
}
