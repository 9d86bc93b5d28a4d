/** Arrays that stay sorted while single items come and go. The comparison must never call two items equal. */
export type Compare<T> = (a: T, b: T) => number;

/** Above this many changes, one sort is cheaper than moving the array's tail for each of them. */
const SINGLE_MOVES_MAX = 64;

/** The number of leading items for which `isBefore` holds. It must hold for no later item. */
export function countBefore<T>(items: readonly T[], isBefore: (item: T) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(items[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns -1 if the array does not have this very object. */
export function placeIn<T>(items: readonly T[], item: T, compare: Compare<T>): number {
  const place = countBefore(items, (other) => compare(other, item) < 0);
  return items[place] === item ? place : -1;
}

/** Changes the array in place. Removed items that it does not have are skipped. */
export function replaceIn<T>(items: T[], removed: readonly T[], added: readonly T[], compare: Compare<T>): void {
  if (removed.length + added.length > SINGLE_MOVES_MAX) {
    const gone = new Set(removed);
    const kept = items.filter((item) => !gone.has(item));
    items.length = 0;
    for (const item of kept.concat(added).sort(compare)) items.push(item);
    return;
  }

  for (const item of removed) {
    const place = placeIn(items, item, compare);
    if (place >= 0) items.splice(place, 1);
  }
  for (const item of added) {
    const place = countBefore(items, (other) => compare(other, item) < 0);
    items.splice(place, 0, item);
  }
}

export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
