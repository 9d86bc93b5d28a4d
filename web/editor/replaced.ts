/** Keeps the work that another device's has replaced. */
import { isLanguage } from "../../protocol/model/language.ts";
import { customTestsOf } from "../run/custom-tests.tsx";
import type { CustomTest } from "../run/runner.ts";
import { keepStoredVersion, keepVersion, type Version, VERSIONS_MAX, versionsOf } from "./drafts.ts";
import { TEMPLATES } from "./templates.ts";
import { jsonIn } from "../../protocol/model/decoding.ts";

/**
 * `text` was stored under `key`. A program becomes an earlier version, and lists that are in conflict are joined.
 * Returns true if there is a new earlier version of a draft.
 */
export function keepReplaced(key: string, text: string, isConflict: boolean): boolean {
  const [, kind, contest = "", problem = ""] = key.split("/");
  const versions = versionsOf(contest, problem);
  const before = new Set(versions.peek().map(contentOf));
  const value = isConflict ? jsonIn(text) : undefined;
  if (kind === "versions" && Array.isArray(value)) {
    const added = (value as Version[]).filter((each) => !before.has(contentOf(each)));
    versions.value = [...versions.peek(), ...added].toSorted((a, b) => b.at - a.at).slice(0, VERSIONS_MAX);
    return false;
  }
  if (kind === "tests" && Array.isArray(value)) {
    const tests = customTestsOf(contest, problem);
    const all = [...tests.peek(), ...(value as CustomTest[])];
    tests.value = [...new Map(all.map((test) => [JSON.stringify([test.input, test.expected]), test])).values()];
  }
  const { language = "", text: helper = "" } = (value ?? {}) as { language?: string; text?: string };
  if (kind === "stress" && isLanguage(language))
    keepVersion({ contest, problem, language }, [{ name: TEMPLATES[language].name, text: helper }]);
  keepStoredVersion(key, text);
  return versions.peek().some((each) => !before.has(contentOf(each)));
}

function contentOf({ language, files }: Version): string {
  return JSON.stringify([language, files]);
}
