/** For lists that render only the rows on the screen. */
import { useEffect, useState } from "preact/hooks";

/** Extra rows above and below the viewport, so that scrolling shows no gaps. */
const SPARE = 6;

/** On which side of the viewport a row is, given the range from `useVisibleRows`. Null if it may be visible. */
export function sideOutOfView(row: number, first: number, last: number): "above" | "below" | null {
  // At the top of the list, the first rows are not spare ones.
  if (first > 0 && row < first + SPARE) return "above";
  return row >= last - SPARE ? "below" : null;
}

/** Returns the range of visible rows of `element`, which starts with its first row. */
export function useVisibleRows(
  element: { readonly current: HTMLElement | null },
  rowHeight: number,
  count: number,
): readonly [number, number] {
  const [range, setRange] = useState<readonly [number, number]>(() => [0, Math.ceil(innerHeight / rowHeight)]);
  useEffect(() => {
    const update = (): void => {
      const top = element.current?.getBoundingClientRect().top ?? 0;
      const first = Math.max(0, Math.floor(-top / rowHeight) - SPARE);
      const last = Math.ceil((innerHeight - top) / rowHeight) + SPARE;
      setRange((known) => (known[0] === first && known[1] === last ? known : [first, last]));
    };
    update();
    // Uses capture, because in full screen the scoreboard scrolls instead of the document.
    document.addEventListener("scroll", update, { capture: true, passive: true });
    addEventListener("resize", update);
    return () => {
      document.removeEventListener("scroll", update, { capture: true });
      removeEventListener("resize", update);
    };
  }, [rowHeight, count]);
  return range;
}
