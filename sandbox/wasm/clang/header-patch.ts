/** One change to a header of the shipped library. */
export interface HeaderPatch {
  /** Below `/usr`. */
  readonly path: string;
  /** A literal text, or a regular expression between slashes. */
  readonly before: string;
  /** How often it occurs; 1 unless given. */
  readonly times?: number;
  /** May name groups of the expression: `$1`. */
  readonly after: string;
}
