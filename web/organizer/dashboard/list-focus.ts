/** When the focused row leaves a list, moves the focus to the row that replaces it. */
import type { RefObject } from "preact";
import { useEffect, useRef } from "preact/hooks";

export function useListFocus<List extends HTMLElement>(): RefObject<List | null> {
  const list = useRef<List>(null);
  const last = useRef<{ readonly element: Element; readonly row: number } | null>(null);
  useEffect(() => {
    const remember = ({ target }: FocusEvent): void => {
      const element = target instanceof Element ? target : null;
      const row = [...(list.current?.children ?? [])].findIndex((each) => each.contains(element));
      last.current = element === null || row < 0 ? null : { element, row };
    };
    document.addEventListener("focusin", remember);
    return () => document.removeEventListener("focusin", remember);
  }, []);
  useEffect(() => {
    const before = last.current;
    if (before === null || before.element.isConnected || document.activeElement !== document.body) return;
    last.current = null;
    const rows = list.current?.children ?? [];
    const next = rows[Math.min(before.row, rows.length - 1)]?.querySelector<HTMLElement>("button, input");
    (next ?? document.querySelector<HTMLElement>("#content"))?.focus();
  });
  return list;
}
