/** `Week 3` becomes `Week 4`, and a name without a number gets a 2. */
export function nextName(name: string): string {
  const [, before, number] = /^(.*\D)(\d{1,4})$/.exec(name) ?? [];
  return before === undefined ? `${name} 2` : `${before}${Number(number) + 1}`;
}
