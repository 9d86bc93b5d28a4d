/** Makes a class answer to the released names of its renamed methods and getters. `names` maps old to new. */
export function aliasMembers(target: { readonly prototype: object }, names: Readonly<Record<string, string>>): void {
  for (const [released, current] of Object.entries(names)) {
    const member = Object.getOwnPropertyDescriptor(target.prototype, current);
    if (member === undefined) throw new Error(`${released} is an alias of ${current}, which does not exist`);
    Object.defineProperty(target.prototype, released, member);
  }
}
