/** Notices that a program tried to open a data file that it cannot have, so that the judge can give a hint. */

/** Interpreters look for modules and their caches all the time. */
const NOT_DATA = /\.(?:pyc?|[cm]?[jt]s|json)$|[<>]/;

export class MissedFiles {
  readonly #directory: string;
  #any = false;

  /** @param directory the program's working directory, with a final `/`. */
  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Records the absolute path of a file that could not be opened. */
  add(path: string): void {
    const name = path.slice(this.#directory.length);
    if (path.startsWith(this.#directory) && /^[^/]+$/.test(name) && !NOT_DATA.test(name)) this.#any = true;
  }

  /** The field for the run's outcome. */
  get report(): { readonly missedFile?: true } {
    return this.#any ? { missedFile: true } : {};
  }
}
