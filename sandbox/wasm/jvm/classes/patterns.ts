/**
 * Lists of classes and methods in an image's recipe: `java/net/*` (a prefix), `java/util/Timer` (with its nested
 * classes), `java/lang/System#exit` (methods by name), and `!pattern` for an exception. The longest pattern that
 * matches decides.
 */
export class Patterns {
  readonly #exact = new Map<string, boolean>();
  /** The longest first. */
  readonly #prefixes: { readonly prefix: string; readonly included: boolean }[] = [];
  readonly #methods = new Map<string, Map<string, boolean>>();
  readonly #classes = new Map<string, boolean>();

  constructor(patterns: readonly string[] = []) {
    for (const pattern of patterns) {
      const included = !pattern.startsWith("!");
      const [className = "", method] = pattern.slice(included ? 0 : 1).split("#");
      if (method !== undefined)
        this.#methods.set(className, (this.#methods.get(className) ?? new Map()).set(method, included));
      else if (className.endsWith("*")) this.#prefixes.push({ prefix: className.slice(0, -1), included });
      else {
        this.#exact.set(className, included);
        this.#prefixes.push({ prefix: `${className}$`, included });
      }
    }
    this.#prefixes.sort((a, b) => b.prefix.length - a.prefix.length);
  }

  hasClass(name: string): boolean {
    let included = this.#classes.get(name);
    if (included === undefined) {
      included = this.#exact.get(name) ?? this.#prefixes.find(({ prefix }) => name.startsWith(prefix))?.included;
      this.#classes.set(name, (included ??= false));
    }
    return included;
  }

  hasMethod(className: string, name: string): boolean {
    return this.#methods.get(className)?.get(name) ?? this.hasClass(className);
  }

  /** The classes of which something is included: those among `candidates`, and those that a pattern names. */
  classesAmong(candidates: readonly string[]): string[] {
    const names = new Set([...candidates, ...this.#exact.keys()].filter((name) => this.hasClass(name)));
    for (const [name, methods] of this.#methods) if ([...methods.values()].includes(true)) names.add(name);
    return [...names].toSorted();
  }
}
