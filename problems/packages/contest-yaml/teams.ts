/** Parses `organizations:` and `groups:` in contest.yaml. Other tools' files list no teams under them. */
import type { Organization, TeamGroup } from "../../../protocol/contest/index.ts";
import type { YamlMap, YamlValue } from "../yaml.ts";

const LISTED_MAX = 1_000;

export function readOrganizations(value: YamlValue | undefined): readonly Organization[] {
  return entriesOf(value, "organization").map((map) => {
    const country = map.get("country");
    const code = country?.string().toUpperCase();
    if (code !== undefined && !/^[A-Z]{3}$/.test(code)) return country?.expected("three letters, such as DEU") as never;
    return { ...readGroup(map), country: code ?? null };
  });
}

export function readGroups(value: YamlValue | undefined): readonly TeamGroup[] {
  return entriesOf(value, "group").map(readGroup);
}

function entriesOf(value: YamlValue | undefined, what: string): readonly YamlMap[] {
  if (value?.isList !== true) return [];
  const items = value.list().filter((item) => item.isMap && item.map().get("teams") !== undefined);
  if (items.length > LISTED_MAX) value.expected(`at most ${LISTED_MAX} of them`);
  const seen = new Set<string>();
  return items.map((item) => {
    const map = item.map();
    const id = (map.get("id") ?? item.fail(`each ${what} needs an "id"`)).string();
    if (seen.has(id)) item.fail(`"${id}" is named twice`);
    seen.add(id);
    return map;
  });
}

/** The Contest API's syntax for identifiers. */
const ID = /^[A-Za-z0-9_](?:[A-Za-z0-9_.-]{0,34}[A-Za-z0-9_-])?$/;

function readGroup(map: YamlMap): TeamGroup {
  const id = map.get("id");
  const text = id?.string() ?? "";
  if (!ID.test(text)) id?.expected("letters, digits, - _ . (at most 36)");
  return { id: text, name: map.get("name")?.string() ?? text, teams: map.get("teams")?.strings() ?? [] };
}
