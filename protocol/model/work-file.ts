/** The work that a guest's browser could not deliver, as a JSON file for the organizer to import. */

/** More than a browser's storage holds. */
export const WORK_FILE_CHARACTERS_MAX = 6_000_000;

export interface WorkFile {
  readonly type: "dikast-work";
  readonly contest: string;
  /** The id of the browser that saved it. */
  readonly device: string;
  /** Signed messages in base64, oldest first. No one can change them on their way. */
  readonly submissions: readonly string[];
  readonly drafts: readonly string[];
}
