/** Suggests the word that a typo probably meant. */

/** The closest known word, or undefined if none is close. Case, spaces and hyphens are ignored. */
export function nearestOf(name: string, known: readonly string[]): string | undefined {
  const start = name.slice(0, 60);
  let best: string | undefined;
  let bestDistance = Math.max(1, Math.floor(start.length / 3)) + 1;
  for (const candidate of known) {
    const distance = editDistance(bareWord(start), bareWord(candidate));
    if (distance < bestDistance) [best, bestDistance] = [candidate, distance];
  }
  return best;
}

/** Normalizes a name for comparison by removing case, spaces, hyphens and underscores. */
export function bareWord(text: string): string {
  return text.toLowerCase().replaceAll(/[-_ ]/g, "");
}

export function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 1; i <= a.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const replaced = (row[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1);
      next.push(Math.min(replaced, (row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1));
    }
    row = next;
  }
  return row[b.length] ?? 0;
}
