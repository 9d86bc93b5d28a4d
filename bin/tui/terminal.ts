/** The only file that knows Ink. Ink reads the keys, repaints what changed, and restores the terminal at the end. */
import process from "node:process";
import type { Key } from "ink";
import type { ReactNode } from "react";
import { delay } from "../../system/clock/index.ts";

export interface Size {
  readonly columns: number;
  readonly rows: number;
}

/** Lines that are ready to be shown: they fit their place, and their only escape sequences are our own colours. */
export interface Frame {
  readonly top: readonly string[];
  /** The left column, which has no width if the main pane needs the whole screen. */
  readonly side: readonly string[];
  readonly sideColumns: number;
  readonly main: readonly string[];
  readonly bottom: readonly string[];
}

export interface TerminalClient {
  frame(size: Size): Frame;
  /** `key` is one character, or a name such as `up` or `enter`. */
  onKey(key: string): void;
  onPaste(text: string): void;
}

export interface Terminal {
  /** Asks the client for a frame, and paints it unless it is on the screen already. */
  draw(): void;
  /** Lends the terminal to another program, such as an editor. */
  lend(use: () => Promise<void>): Promise<void>;
  close(): void;
  readonly closed: Promise<unknown>;
}

// biome-ignore format: a table
const KEY_NAMES = {
  upArrow: "up", downArrow: "down", leftArrow: "left", rightArrow: "right", pageUp: "page-up", pageDown: "page-down",
  home: "home", end: "end", return: "enter", escape: "escape", tab: "tab", backspace: "backspace", delete: "backspace",
} as const satisfies Partial<Record<keyof Key, string>>;

/** Keys that are typed quickly, or over a slow connection, arrive as one input. */
function keysOf(input: string, key: Key): readonly string[] {
  const name = Object.entries(KEY_NAMES).find(([flag]) => key[flag as keyof typeof KEY_NAMES])?.[1];
  if (name !== undefined) return [name === "tab" && key.shift ? "shift-tab" : name];
  if (key.ctrl || key.meta) return [];
  return Array.from(input, (character) => (character === "\r" || character === "\n" ? "enter" : character));
}

const SIGNAL_DELIVERY_MS = 50;

/**
 * In raw mode the terminal sends no signal for Ctrl-Z. This one goes to the whole job, which may include a launcher.
 * The system drops it if no shell could resume the job, so waiting for SIGCONT might never end.
 */
async function suspend(): Promise<void> {
  process.kill(0, "SIGTSTP");
  await delay(SIGNAL_DELIVERY_MS);
}

function sizeOfTerminal(): Size {
  const { columns, rows } = process.stdout;
  // The Windows console scrolls when its last cell is written, so Ink would clear it for each frame of full height.
  return { columns: columns || 80, rows: (rows || 24) - Number(process.platform === "win32") };
}

/** React chooses its build when it is loaded, and the one for development is several times as slow. */
async function loadLibraries(): Promise<readonly [typeof import("ink"), typeof import("react")]> {
  const before = process.env["NODE_ENV"];
  process.env["NODE_ENV"] = "production";
  try {
    return [await import("ink"), (await import("react")).default];
  } finally {
    // The user's editor inherits the environment.
    if (before === undefined) delete process.env["NODE_ENV"];
    else process.env["NODE_ENV"] = before;
  }
}

export async function openTerminal(client: TerminalClient): Promise<Terminal> {
  const [{ Box, render, Text, useApp, useInput, usePaste }, { createElement }] = await loadLibraries();
  let lend: Terminal["lend"] | undefined;

  const column = (lines: readonly string[], width: number): ReactNode =>
    createElement(
      Box,
      { flexDirection: "column", flexShrink: 0, width },
      // Ink gives an empty text no height.
      lines.map((line, key) => createElement(Text, { key, wrap: "truncate" }, line || " ")),
    );

  function Screen({ frame, size }: { readonly frame: Frame; readonly size: Size }): ReactNode {
    lend = useApp().suspendTerminal;
    useInput((input, key) => {
      if (key.ctrl && input === "z" && process.platform !== "win32") void lend?.(suspend);
      for (const each of keysOf(input, key)) client.onKey(each);
    });
    usePaste((text) => client.onPaste(text));
    return createElement(
      Box,
      { flexDirection: "column", height: size.rows, overflow: "hidden" },
      column(frame.top, size.columns),
      createElement(
        Box,
        { flexGrow: 1 },
        column(frame.side, frame.sideColumns),
        column(frame.main, size.columns - frame.sideColumns),
      ),
      column(frame.bottom, size.columns),
    );
  }

  const app = render(null, { alternateScreen: true, incrementalRendering: true, interactive: true, maxFps: 60 });
  let shown = "";
  let isClosed = false;
  const draw = (): void => {
    if (isClosed) return;
    const size = sizeOfTerminal();
    const properties = { frame: client.frame(size), size };
    const content = JSON.stringify(properties);
    if (content !== shown) app.rerender(createElement(Screen, properties));
    shown = content;
  };
  process.stdout.on("resize", draw);
  const closed = app.waitUntilExit().finally(() => {
    isClosed = true;
    process.stdout.off("resize", draw);
  });
  return { draw, lend: async (use) => await lend?.(use), close: () => app.unmount(), closed };
}
