/** What one key of a scenario file is. */
import type { Unit } from "./units.ts";

export type Value = number | string | boolean;

export type Section = "contest" | "time" | "work" | "network" | "machines" | "failures" | "roles" | "protocol";

export interface Key {
  readonly name: string;
  readonly section: Section;
  /** A unit, words to choose from, or the name of a file beside the scenario. */
  readonly kind: Unit | readonly string[] | "flag" | "file";
  /** The default as written in a file, which may be "none". */
  readonly standard: string;
  readonly about: string;
  readonly min?: number;
  readonly max?: number;
  /** Words that are values besides the amounts. */
  readonly words?: readonly string[];
  /** The word "none" is a value, too. */
  readonly mayBeNone?: true;
}
