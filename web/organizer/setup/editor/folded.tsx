/** An optional part of the problem editor. It starts open if the problem uses it. */
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";

interface FoldedProps {
  readonly title: string;
  readonly isUsed: boolean;
  readonly children: ComponentChildren;
}

export function Folded({ title, isUsed, children }: FoldedProps) {
  const [isOpen, setOpen] = useState(isUsed);
  return (
    <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)} class="class-folded">
      <summary>{title}</summary>
      {isOpen && children}
    </details>
  );
}
