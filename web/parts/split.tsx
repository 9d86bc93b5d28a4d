/** Two resizable panes. The divider moves by dragging or with the arrow keys, and a double click resets it. */
import type { ComponentChildren } from "preact";
import { useMemo, useRef, useState } from "preact/hooks";
import { stored } from "../state/settings.ts";

interface SplitProps {
  /** The storage key for the divider's position. */
  readonly id: string;
  readonly direction: "row" | "column";
  /** Width of the first pane, in percent. */
  readonly initial: number;
  /** Temporarily caps the first pane, in percent. Moving the divider overrides it. */
  readonly limit?: number | undefined;
  readonly label: string;
  readonly children: readonly [ComponentChildren, ComponentChildren];
}

const LEAST = 15;
const MOST = 85;
const STEP = 4;

export function Split({ id, direction, initial, limit = MOST, label, children }: SplitProps) {
  const position = useMemo(
    () => stored(`split/${id}`, initial, (value) => typeof value === "number" && value >= LEAST && value <= MOST),
    [id, initial],
  );
  const element = useRef<HTMLDivElement>(null);
  const [wasMoved, setMoved] = useState(false);
  const shown = wasMoved ? position.value : Math.min(position.value, limit);
  const move = (to: number): void => {
    if (limit < MOST) setMoved(true);
    position.value = Math.round(Math.min(MOST, Math.max(LEAST, to)) * 10) / 10;
  };
  const onPointerMove = (event: PointerEvent): void => {
    const bar = event.currentTarget as HTMLElement;
    const room = element.current?.getBoundingClientRect();
    if (room === undefined || !bar.hasPointerCapture(event.pointerId)) return;
    move(
      direction === "row"
        ? ((event.clientX - room.left) / room.width) * 100
        : ((event.clientY - room.top) / room.height) * 100,
    );
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const by = { ArrowLeft: -STEP, ArrowUp: -STEP, ArrowRight: STEP, ArrowDown: STEP }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    move(shown + by);
  };
  return (
    <div class={`split ${direction}`} ref={element} style={{ "--first": `${shown}fr`, "--second": `${100 - shown}fr` }}>
      <div class="pane">{children[0]}</div>
      <div
        class="split-bar"
        role="separator"
        tabIndex={0}
        aria-label={label}
        aria-orientation={direction === "row" ? "vertical" : "horizontal"}
        aria-valuenow={Math.round(shown)}
        aria-valuemin={LEAST}
        aria-valuemax={MOST}
        onPointerDown={(event) => {
          event.preventDefault();
          event.currentTarget.setPointerCapture(event.pointerId);
        }}
        onPointerMove={onPointerMove}
        onDblClick={() => move(initial)}
        onKeyDown={onKeyDown}
      />
      <div class="pane">{children[1]}</div>
    </div>
  );
}
