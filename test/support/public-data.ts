/** Other people's data, which the repository does not include (test/README.md, "Public data"). */
import { existsSync } from "node:fs";
import path from "node:path";

export const PUBLIC_DATA = path.resolve(import.meta.dirname, "../..", process.env["DIKAST_TEST_DATA"] || "../shared");

/** `skip` is the reason for skipping a test, or false if the folder is there. */
export function publicData(name: string): { readonly folder: string; readonly skip: string | false } {
  const folder = path.join(PUBLIC_DATA, name);
  return { folder, skip: !existsSync(folder) && `needs the public data "${name}" (test/README.md)` };
}
