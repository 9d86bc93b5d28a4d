/** Checks a problem's names, license and UUID. */
import { SHORT_NAME } from "../../../../protocol/model/messages/manifest.ts";
import type { Report } from "../finding.ts";
import type { PackageSubject } from "../subject.ts";

/** format 2025-09, "License"; the legacy format has the same list. */
const LICENSES = ["unknown", "public domain", "cc0", "cc by", "cc by-sa", "educational", "permission"];
const OWNERLESS = new Set(["unknown", "public domain"]);
const UUID = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/i;
const SHORT_NAME_MAX = 60;
const NAME_MAX = 200;

export function checkMetadata({ package: read, lineOf }: PackageSubject, report: Report): void {
  const yaml = (key: string) => ({ file: "problem.yaml", line: lineOf(key) });
  const { id, name } = read.problem;
  if (!SHORT_NAME.test(id) || id.length > SHORT_NAME_MAX) {
    report(
      "error",
      "short-name",
      { file: "" },
      `"${id}" cannot be a short name; rename the folder to at most ${SHORT_NAME_MAX} letters, digits, - _ and .`,
    );
  }
  if (name.length > NAME_MAX)
    report("error", "name-length", yaml("name"), `the name is longer than ${NAME_MAX} characters`);
  // An importer writes the folder's name if it finds none, but `Doubling` is as good as a name.
  if (name === id && !/^\p{Lu}\p{Ll}+$/u.test(name))
    report("warning", "name-missing", yaml("name"), "the problem has no name other than its folder's");
  if (!LICENSES.includes(read.license)) {
    report(
      "error",
      "license-unknown",
      yaml("license"),
      `"${read.license}" is not one of the allowed licenses (${LICENSES.join(", ")})`,
    );
  } else if (read.license === "unknown") {
    report("warning", "license-missing", yaml("license"), "no license is stated, so others may not reuse the problem");
  }
  const owned = read.rightsOwner !== undefined || read.authors.length > 0 || read.source.length > 0;
  if (!OWNERLESS.has(read.license) && !owned)
    report("warning", "rights-owner-missing", yaml("license"), `the license "${read.license}" needs a "rights_owner"`);
  if (read.format === "2025-09") {
    if (read.uuid === undefined) report("warning", "uuid-missing", yaml("uuid"), 'the format asks for a "uuid"');
    else if (!UUID.test(read.uuid)) report("error", "uuid-malformed", yaml("uuid"), `"${read.uuid}" is not a UUID`);
  }
}
