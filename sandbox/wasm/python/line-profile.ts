/**
 * Finds the cost of each line of a Python program. `sys.monitoring` tells the host about every line, call and return
 * through a system call. What that costs is measured first, and given back to the program each time.
 */
import type { StackFrame } from "../../../protocol/model/explanation.ts";
import type { Observation } from "../../engine.ts";
import type { SourceFile } from "../../sandbox.ts";
import type { RunAccount } from "../interpreter/run-account.ts";
import { PROGRAM_DIRECTORY } from "./prelude.ts";

/** The events are seeks on descriptors that no program has. A line's offset is its file's base plus its number. */
const EVENT = { line: 1_000_001, enter: 1_000_002, leave: 1_000_003, start: 1_000_004 } as const;
const FILE_LINES = 1 << 22;
/** An event takes about half a microsecond of real time. The profile of a longer run covers only its beginning. */
const EVENTS_MAX = 8_000_000;
const FRAMES_MAX = 200;

export class LineProfile {
  readonly #sources: readonly SourceFile[];
  readonly #account: RunAccount;
  readonly #fuel = new Map<number, number>();
  readonly #callers: number[] = [];
  #line = 0;
  #last = 0;
  #events = 0;
  /** What an event costs, by its descriptor. Until the program starts, the least seen so far. */
  readonly #overheads = new Map<number, number>();
  #hasStarted = false;

  constructor(sources: readonly SourceFile[], account: RunAccount) {
    this.#sources = sources;
    this.#account = account;
  }

  /** Python code to run before the program. */
  get setup(): string {
    const paths = JSON.stringify(this.#sources.map(({ name }) => `${PROGRAM_DIRECTORY}/${name}`));
    return `def _watch():
    from os import lseek
    from sys import monitoring
    bases = {path: index * ${FILE_LINES} for index, path in enumerate(${paths})}
    def reporter(descriptor, otherwise):
        def report(code, number, value=None):
            base = bases.get(code.co_filename)
            if base is None:
                return otherwise
            lseek(descriptor, base + number, 0)
        return report
    events, off, watched = monitoring.events, monitoring.DISABLE, 0
    monitoring.use_tool_id(4, "dikast")
    for event, descriptor, otherwise in (
        (events.LINE, ${EVENT.line}, off), (events.PY_START, ${EVENT.enter}, off), (events.PY_RESUME, ${EVENT.enter}, off),
        (events.PY_THROW, ${EVENT.enter}, None), (events.PY_RETURN, ${EVENT.leave}, off),
        (events.PY_YIELD, ${EVENT.leave}, off), (events.PY_UNWIND, ${EVENT.leave}, None),
    ):
        monitoring.register_callback(4, event, reporter(descriptor, otherwise))
        watched |= event
    empty = compile("def f():\\n pass\\n pass\\nfor _ in range(99): f()", next(iter(bases)), "exec")
    monitoring.set_events(4, watched)
    exec(empty, {})
    lseek(${EVENT.start}, 0, 0)
_watch()
del _watch`;
  }

  /** Returns false if the seek is the program's own. @throws RunEnded after too many events. */
  onSeek(descriptor: number, offset: number): boolean {
    if (descriptor < EVENT.line || descriptor > EVENT.start) return false;
    const spent = this.#account.fuelSpent - this.#last;
    this.#last += spent;
    if (!this.#hasStarted) {
      this.#overheads.set(descriptor, Math.min(spent, this.#overheads.get(descriptor) ?? Infinity));
      this.#hasStarted = descriptor === EVENT.start;
      return true;
    }
    const overhead = Math.min(spent, this.#overheads.get(descriptor) ?? 0);
    this.#account.charge(-overhead);
    this.#last -= overhead;
    this.#book(spent - overhead);
    if (descriptor === EVENT.enter) this.#callers.push(this.#line);
    else this.#line = descriptor === EVENT.line ? offset : (this.#callers.pop() ?? 0);
    if (++this.#events > EVENTS_MAX) this.#account.end({ type: "cost-exceeded" });
    return true;
  }

  /** Call it once, when the run has ended. */
  end(): Observation {
    const { fuelSpent, cost } = this.#account;
    this.#book(fuelSpent - this.#last);
    const lines = [...this.#fuel]
      .filter(([key, fuel]) => key !== 0 && fuel > 0)
      .map(([key, fuel]) => ({ ...this.#placeOf(key), cost: Math.round((fuel / fuelSpent) * cost) }));
    const keys = [this.#line, ...this.#callers.slice(-FRAMES_MAX).reverse()].filter((key) => key !== 0);
    const frames = new Map([...new Set(keys)].map((key) => [key, this.#frameOf(key)]));
    return { lines, stack: keys.map((key) => frames.get(key)!), ...(this.#events > EVENTS_MAX && { isPartial: true }) };
  }

  #book(fuel: number): void {
    this.#fuel.set(this.#line, (this.#fuel.get(this.#line) ?? 0) + fuel);
  }

  #placeOf(key: number): Pick<StackFrame, "file" | "line"> {
    return { file: this.#sources[Math.floor(key / FILE_LINES)]?.name ?? "", line: key % FILE_LINES };
  }

  /** The function is the nearest definition above the line that is indented less. */
  #frameOf(key: number): StackFrame {
    const place = this.#placeOf(key);
    const text = new TextDecoder().decode(this.#sources[Math.floor(key / FILE_LINES)]?.bytes);
    let indentation = Infinity;
    for (const line of text.split("\n", place.line).reverse()) {
      const own = line.search(/\S/);
      if (own < 0 || own >= indentation || line[own] === "#") continue;
      const name = /^\s*(?:async\s+)?def\s+([^\s(]+)/.exec(line)?.[1];
      if (name !== undefined) return { ...place, function: name };
      indentation = own;
    }
    return { ...place, function: "<module>" };
  }
}
