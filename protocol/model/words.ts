/** Formats "1 error" and "2 errors". Pass `plural` for irregular nouns. */
export function counted(count: number, noun: string, plural = `${noun}s`): string {
  return `${count} ${count === 1 ? noun : plural}`;
}
