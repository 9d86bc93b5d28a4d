/** Windows lets an ordinary user create symbolic links only in Developer Mode. */
import { lstatSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";

function canLink() {
  const directory = mkdtempSync(path.join(tmpdir(), "dikast-link-"));
  try {
    symlinkSync("target", path.join(directory, "link"));
    // Wine can report success and create nothing.
    return lstatSync(path.join(directory, "link")).isSymbolicLink();
  } catch {
    return false;
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/** The options of a test that creates symbolic links. */
export const NEEDS_LINKS = { skip: canLink() ? false : "this user cannot create symbolic links" };
