/**
 * A signed log can never be edited, so a class's contests log pseudonyms, and only the organizers' machines have the
 * names. Erasing a person then leaves the log as it is.
 */
import { hashOfText } from "../../../protocol/model/index.ts";

const PSEUDONYM = /^Pupil [0-9A-F]{12}$/;

/** The same in all of a person's contests, so that their archives can be combined on any machine. */
export function pseudonymOf(person: string): string {
  // Someone who first joined a club has a team's key as her id.
  const digits = /^[\da-f]+$/.test(person) ? person : hashOfText(person);
  return `Pupil ${digits.slice(0, 12).toUpperCase()}`;
}

export function isPseudonym(name: string): boolean {
  return PSEUDONYM.test(name);
}

/** Replaces each string that is a whole pseudonym. Parts without one are not copied. */
export function withNames<T>(value: T, names: ReadonlyMap<string, string>): T {
  if (typeof value === "string") return (names.get(value) ?? value) as T;
  if (names.size === 0 || typeof value !== "object" || value === null) return value;
  if (!Array.isArray(value) && Object.getPrototypeOf(value) !== Object.prototype) return value;
  let copy: object | undefined;
  for (const [key, part] of Object.entries(value)) {
    const named: unknown = withNames(part, names);
    if (named !== part) Reflect.set((copy ??= Array.isArray(value) ? [...value] : { ...value }), key, named);
  }
  return (copy ?? value) as T;
}
