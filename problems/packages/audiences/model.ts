/** The terms in which a package is divided among its audiences. */

export type Audience =
  /** People who read the problem once it is open: on the page, in a download or through an API. */
  | "readers"
  /** Contestants' machines from the start, where the tests are secret. They can also run the samples. */
  | "contestants"
  /** The machines that judge. With `evaluators: all`, that is every contestant's machine. */
  | "judges"
  /** Everyone after the contest, if the organizer publishes the solutions. */
  | "upsolvers";

export interface HandedFile {
  /** Inside the package, as the disk spells it. */
  readonly path: string;
  /** Present if the audience gets this instead of the file's own content. */
  readonly bytes?: Uint8Array;
  /** Whether `bytes` lacks comments or settings that the file has. */
  readonly isRedacted?: boolean;
  /** Its comments could not be removed, so it must be left out. */
  readonly isTooLarge?: true;
  /** Present if it is published under another path. */
  readonly publishedAs?: string;
}

export const SHOWN_FILE_BYTES_MAX = 8 * 1024 * 1024;
export const SHOWN_BYTES_MAX = 32 * 1024 * 1024;
