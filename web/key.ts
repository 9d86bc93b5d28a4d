/**
 * What lets this page ask its node. It comes once behind the `#` of the address, where no server sees it, and stays with this origin: the
 * cookie alone would do for any program that this browser ever visits on another port of this machine.
 */
const NAME = "dikast-key";

let known = fromAddress() ?? fromStorage();

/** Empty: the node refuses, and says how to be let in. */
export function pageKey(): string {
  // Another tab may have been let in anew.
  known = fromStorage() ?? known;
  return known ?? "";
}

function fromAddress(): string | undefined {
  const key = /^#key=([\w-]{43})$/.exec(location.hash)?.[1];
  if (key === undefined) return undefined;
  history.replaceState(null, "", location.pathname);
  try {
    localStorage.setItem(NAME, key);
  } catch {
    // For as long as this tab lives.
  }
  return key;
}

function fromStorage(): string | undefined {
  try {
    return localStorage.getItem(NAME) ?? undefined;
  } catch {
    return undefined;
  }
}
