const VALUES = Symbol.for("dikast.process-wide");

/**
 * Returns a function that gives this process's value. Use it for a list of running things, which must end with their
 * process. A test's world runs several processes in one, so a module's variable would call those of a killed one.
 */
export function processWide<T>(create: () => T): () => T {
  return () => {
    const values = ((globalThis as { [VALUES]?: Map<unknown, T> })[VALUES] ??= new Map());
    if (!values.has(create)) values.set(create, create());
    return values.get(create) as T;
  };
}
