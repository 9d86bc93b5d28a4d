/** Reads the WebAssembly frames of the engine's own stack traces, whose format the web's specification fixes. */

/** Enough to see a recursion's cycle below a library's frames. */
const FRAMES_MAX = 200;
const FRAME = /wasm-function\[(\d+)\]:0x([0-9a-f]+)/;

/** In a module that was rewritten to switch stacks, the functions' names say where they came from. */
export const ADDED_FUNCTION = "dikast.added";
export const movedFunction = (index: number, byBytes: number): string => `dikast.moved.${index}.${byBytes}`;
const MOVED = /dikast\.moved\.(\d+)\.(-?\d+)/;

export interface EngineFrame {
  readonly function: number;
  /** In the module that runs, which is the metered one. */
  readonly offset: number;
}

/** Errors and traps during `body` record enough frames. */
export function withDeepStacks<T>(body: () => T): T {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = FRAMES_MAX;
  try {
    return body();
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/**
 * The frames of an error, the innermost first.
 * @param module only frames of the module with this name.
 */
export function framesOf(error: unknown, module = ""): EngineFrame[] {
  const lines = error instanceof Error ? (error.stack ?? "").split("\n") : [];
  return lines.flatMap((line) => {
    const [, index, offset] = (line.includes(module) && FRAME.exec(line)) || [];
    if (offset === undefined || line.includes(ADDED_FUNCTION)) return [];
    const [, original = index, movedBy = 0] = MOVED.exec(line) ?? [];
    return [{ function: Number(original), offset: Number.parseInt(offset, 16) - Number(movedBy) }];
  });
}
