/**
 * Suggests the name that follows this one in a series of contests. `Week 3` becomes `Week 4`, and a name without a
 * number at its end gets a 2.
 */
export function nextName(name: string): string {
  const [, prefix, number] = /^(.*\D)(\d{1,4})$/.exec(name) ?? [];
  return prefix === undefined ? `${name} 2` : `${prefix}${Number(number) + 1}`;
}
