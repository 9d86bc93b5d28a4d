/**
 * How much work one statement may cause. Macros can double their text with every call, so that ten lines would fill all
 * memory: whatever is read, expanded, nested or written is counted, and what exceeds its bound ends the statement
 * there, with a warning.
 */

/** A long real statement has 30 kB; those with included listings 100 kB. */
export const SOURCE_BYTES_MAX = 1024 * 1024;
const CHARACTERS_READ_MAX = 3_000_000;
const EXPANSIONS_MAX = 10_000;
const EXPANDED_CHARACTERS_MAX = 500_000;
/** Groups, environments, arguments inside one another. */
const DEPTH_MAX = 120;
const OUTPUT_CHARACTERS_MAX = 4_000_000;
const FORMULAS_MAX = 5_000;
/** All formulas together. */
const FORMULA_CHARACTERS_MAX = 300_000;
/** The addresses of all links and images together. */
const ADDRESS_CHARACTERS_MAX = 1_000_000;
const WARNINGS_MAX = 20;
const WARNING_CHARACTERS_MAX = 300;

export class Budget {
  readonly #warnings = new Set<string>();
  #read = 0;
  #expansions = 0;
  #expanded = 0;
  #depth = 0;
  #written = 0;
  #formulas = 0;
  #formulaCharacters = 0;
  #addressCharacters = 0;
  #stopped = false;

  get warnings(): readonly string[] {
    return [...this.#warnings];
  }

  /** Once this is true, the converter sees the end of its input and closes what is open. */
  get stopped(): boolean {
    return this.#stopped;
  }

  warn(message: string): void {
    if (this.#warnings.size >= WARNINGS_MAX) return void this.#warnings.add("there are more warnings than these");
    const flat = message.replaceAll(/\s+/g, " ");
    this.#warnings.add(
      flat.length > WARNING_CHARACTERS_MAX ? `${flat.slice(0, WARNING_CHARACTERS_MAX).toWellFormed()}…` : flat,
    );
  }

  stop(reason: string): void {
    if (this.#stopped) return;
    this.#stopped = true;
    // This warning is always added, even if the limit on warnings has been reached.
    this.#warnings.add(`the rest of the statement is not shown: ${reason}`);
  }

  read(characters = 1): void {
    this.#read += characters;
    if (this.#read > CHARACTERS_READ_MAX) this.stop("its macros produce too much text");
  }

  /** Returns false when the macro may not be expanded any more. */
  expand(name: string, characters: number): boolean {
    this.#expansions += 1;
    this.#expanded += characters;
    if (this.#expansions > EXPANSIONS_MAX || this.#expanded > EXPANDED_CHARACTERS_MAX)
      this.stop(`the macro \\${name} expands endlessly or into too much text`);
    return !this.#stopped;
  }

  /** Runs `inner` one level deeper; `otherwise` where that is too deep. */
  nested<Result>(inner: () => Result, otherwise: Result): Result {
    if (this.#depth >= DEPTH_MAX) {
      this.stop(`more than ${DEPTH_MAX} groups are nested`);
      return otherwise;
    }
    this.#depth += 1;
    try {
      return inner();
    } finally {
      this.#depth -= 1;
    }
  }

  write(characters: number): boolean {
    this.#written += characters;
    if (this.#written > OUTPUT_CHARACTERS_MAX) this.stop("it is too long");
    return this.#written <= OUTPUT_CHARACTERS_MAX;
  }

  address(characters: number): boolean {
    this.#addressCharacters += characters;
    if (this.#addressCharacters <= ADDRESS_CHARACTERS_MAX) return true;
    this.warn("the addresses of links and images are too long in total, so the later ones are left out");
    return false;
  }

  formula(characters: number): boolean {
    this.#formulas += 1;
    this.#formulaCharacters += characters;
    if (this.#formulas > FORMULAS_MAX || this.#formulaCharacters > FORMULA_CHARACTERS_MAX)
      this.stop("it has too many formulas");
    return !this.#stopped;
  }
}
