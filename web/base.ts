/** Behind a reverse proxy, a guests' page can live under a sub-path. All other code uses paths without that prefix. */

/** The prefix, such as `/round1`. Empty at the root. */
export const BASE = document.documentElement.dataset["base"] ?? "";

/** Adds the prefix to a root-relative path, and leaves other URLs unchanged. */
export function withBase(url: string): string {
  return url.startsWith("/") && !url.startsWith("//") ? BASE + url : url;
}

export function withoutBase(path: string): string {
  return `${path}/`.startsWith(`${BASE}/`) ? path.slice(BASE.length) || "/" : path;
}

/** The guest's key is not among these: it identifies the same person in every contest of an origin. */
const PER_CONTEST = /^dikast(-events|\/guest-(?!key$))/;

/** Contests under different sub-paths share an origin, so their storage keys and channels get the path as a suffix. */
export function scoped(name: string): string {
  return BASE !== "" && PER_CONTEST.test(name) ? `${name}@${BASE}` : name;
}

/** The inverse of {@link scoped}. Returns undefined for a name that belongs to another sub-path. */
export function unscoped(name: string): string | undefined {
  if (!PER_CONTEST.test(name)) return name;
  const [plain = ""] = name.split("@");
  return scoped(plain) === name ? plain : undefined;
}
