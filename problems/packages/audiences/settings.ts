/** Reduces a package's settings to those that running a program needs, and its credit. Other keys stay behind. */
import { isMap, isNode, isScalar, parseDocument, visit, type YAMLMap } from "yaml";
import { bareWord } from "../../../protocol/model/index.ts";
import { cleanYaml, yamlExcess } from "../../../system/yaml/index.ts";
import { JUDGING_KEYS } from "../judging-settings.ts";
import { LEGACY_LIMIT_KEYS, MODERN_LIMIT_KEYS } from "../limits.ts";

/** Each key with the keys that it may contain, or `true` for its whole value. */
export interface Keys {
  readonly [key: string]: Keys | true;
}

export function keysNamed(...names: readonly string[]): Keys {
  return Object.fromEntries(names.map((name) => [name, true]));
}

const GRADING_KEYS = keysNamed("on_reject", "accept_score", "reject_score", "range");

/** An author is credited by name. */
const EMAIL_ADDRESS = / ?<[^<>@\s]+@[^<>\s]+>/g;

/** The source leads to a published solution, so it goes out only if the licence requires credit. */
export const SOURCE_KEYS = keysNamed("source", "source_url");

/** Keywords give the method away. Bundles end up in archives and websites, so they keep the credit and the licence. */
export const PROBLEM_KEYS: Keys = {
  ...keysNamed("author", "credits", "rights_owner", "license"),
  ...keysNamed("problem_format_version", "type", "name", "validation", "languages", "allow_file_writing"),
  ...keysNamed("submission_names", "optimization", "score_precision", "function", ...JUDGING_KEYS),
  limits: keysNamed(...LEGACY_LIMIT_KEYS, ...MODERN_LIMIT_KEYS),
  grading: { ...GRADING_KEYS, objective: true },
  communication: keysNamed("instances", "io", "concurrent"),
};

/** A test's `hint` and `description` say what it is meant to catch. */
export const TEST_KEYS: Keys = {
  ...GRADING_KEYS,
  ...keysNamed("grading", "grader_flags", "args", "max_score", "score_aggregation", "require_pass"),
};

/** These are as secret as the checker that receives them. */
export const CHECKER_KEYS = keysNamed("validator_flags", "output_validator_flags", "output_validator_args");

/** Returns `text` itself if it has no comment and no other key, and undefined if it is not valid YAML. */
export function yamlWithOnly(text: string, keys: Keys): string | undefined {
  const clean = cleanYaml(text);
  if (yamlExcess(clean) !== undefined) return undefined;
  // In this schema every value is text, so that a name such as 007 is written back as it was.
  const document = parseDocument(clean, { schema: "failsafe", uniqueKeys: false });
  if (document.errors.length > 0) return undefined;
  const { contents } = document;
  if (!isMap(contents)) return /^[\s-]*$/.test(clean) ? text : "{}\n";
  const options = { lineWidth: 0, verifyAliasOrder: false };
  const before = document.toString(options);
  keepOnly(contents, keys);
  removeEmailAddresses(contents);
  document.comment = null;
  document.commentBefore = null;
  visit(document, {
    Node(_, node) {
      node.comment = null;
      node.commentBefore = null;
    },
  });
  const after = document.toString(options);
  // The parser drops a few comments itself, such as one after a directive.
  return after === before && after.split("#").length === clean.split("#").length ? text : after;
}

function keepOnly(map: YAMLMap, keys: Keys): void {
  const allowed = new Map(Object.entries(keys).map(([name, inner]) => [bareWord(name), inner]));
  map.items = map.items.filter(({ key, value }) => {
    const inner = isScalar(key) ? allowed.get(bareWord(String(key.value))) : undefined;
    if (typeof inner === "object" && isMap(value)) keepOnly(value, inner);
    return inner !== undefined;
  });
}

function removeEmailAddresses(settings: YAMLMap): void {
  for (const people of ["author", "credits", "rights_owner"].map((key) => settings.get(key, true)))
    visit(isNode(people) ? people : null, {
      Pair: (_, { key }) => (isScalar(key) && key.value === "email" ? visit.REMOVE : undefined),
      Scalar(_, node) {
        if (typeof node.value === "string") node.value = node.value.replaceAll(EMAIL_ADDRESS, "");
      },
    });
}
