/** Finds import cycles, including those of types. */

/**
 * One circle for each group of files that reach each other, as short as can be: `a → b → a`.
 *
 * ```ts
 * importCircles(new Map([["a", ["b"]], ["b", ["a"]]])); // [["a", "b"]]
 * ```
 */
export function importCircles(graph: ReadonlyMap<string, readonly string[]>): readonly (readonly string[])[] {
  const circles: (readonly string[])[] = [];
  const seen = new Set<string>();
  for (const file of [...graph.keys()].sort()) {
    if (seen.has(file)) continue;
    const circle = shortestCircle(graph, file);
    if (circle === undefined) continue;
    circles.push(circle);
    for (const each of circle) seen.add(each);
  }
  return circles;
}

/** Breadth first, from a file back to itself. */
function shortestCircle(graph: ReadonlyMap<string, readonly string[]>, start: string): readonly string[] | undefined {
  const cameFrom = new Map<string, string>();
  const waiting = [start];
  for (const file of waiting) {
    for (const next of graph.get(file) ?? []) {
      if (next === start) {
        const circle = [file];
        for (let at = file; at !== start; ) circle.unshift((at = cameFrom.get(at) as string));
        return circle;
      }
      if (cameFrom.has(next)) continue;
      cameFrom.set(next, file);
      waiting.push(next);
    }
  }
  return undefined;
}
