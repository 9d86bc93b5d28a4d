/** One line of the home page that opens into cards. */
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";

interface FoldProps {
  readonly title: string;
  readonly note?: string;
  /** Opens it. Only the user closes it again, so that it does not vanish while they work in it. */
  readonly needsAttention: boolean;
  readonly children: ComponentChildren;
}

export function Fold({ title, note, needsAttention, children }: FoldProps) {
  const element = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    if (needsAttention && element.current !== null) element.current.open = true;
  }, [needsAttention]);
  return (
    <details class="home-fold" ref={element}>
      <summary>
        <strong>{title}</strong> <span class="muted">{note}</span>
      </summary>
      <div class="first-page-columns others">{children}</div>
    </details>
  );
}
