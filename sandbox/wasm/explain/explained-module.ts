/** A C or C++ program that was built to explain a run. Its end and its cost lead back to lines. */
import type { Cause, StackFrame } from "../../../protocol/model/explanation.ts";
import type { Observation } from "../../engine.ts";
import type { Build } from "../../sandbox.ts";
import { NULL_BYTES, STACK_BYTES } from "../clang/index.ts";
import { METER_EXPORT, type MeteredModule, meterModule, type MeterOptions } from "../meter/index.ts";
import { GuestMemory, type RunMeter } from "../wasi/index.ts";
import { DebugInfo } from "./debug-info.ts";
import { framesOf } from "./engine-stack.ts";
import { CHECK_HANDLERS, lineOfCheck } from "./failed-checks.ts";
import { LineAccounts, lineCosts } from "./line-accounts.ts";

/** Watches one run. */
export interface Observer {
  readonly imports: WebAssembly.Imports;
  begin(instance: WebAssembly.Instance, meter: RunMeter): void;
  /** @param error what the program's entry threw. */
  end(error: unknown): Observation;
}

/** More lines than a source within the usual limit has. Further ones count for their callers. */
const ACCOUNTS_MAX = 65_536;
/** A function that calls nothing may use this much below the stack pointer without moving it. */
const RED_ZONE_BYTES = 128;

export class ExplainedModule {
  readonly metered: MeteredModule;
  readonly #debug: DebugInfo;
  readonly #accounts: LineAccounts | undefined;

  constructor(module: Uint8Array, build: Build, files: readonly string[], options: MeterOptions) {
    const debug = new DebugInfo(module, files);
    const accounts = new LineAccounts();
    const accountAt = (offset: number): number => {
      const line = debug.ownLineAt(offset);
      const account = line === undefined ? 0 : accounts.accountOf(line);
      return account < ACCOUNTS_MAX ? account : 0;
    };
    const profile = build === "profile" ? { profile: { accounts: ACCOUNTS_MAX, accountAt } } : {};
    this.metered = meterModule(module, { ...options, ...profile, traces: true, testsNull: true, prepays: false });
    this.#debug = debug;
    this.#accounts = build === "profile" ? accounts : undefined;
  }

  observer(): Observer {
    let running: { readonly exports: WebAssembly.Exports; readonly meter: RunMeter } | undefined;
    let profile: (() => number[]) | undefined;
    let failed: Cause | undefined;
    /** The end of a function has no line of its own, so a missing `return` gets that of the function's head. */
    let line: number | undefined;
    const handlers = Object.entries(CHECK_HANDLERS).map(([name, handler]) => [
      name,
      (...args: [number, number, number]): void => {
        const { exports, meter } = running!;
        const memory = new GuestMemory(exports[METER_EXPORT.memory] as WebAssembly.Memory);
        failed = handler(memory, ...args);
        if (failed.code === "missing-return") line = lineOfCheck(memory, args[0]);
        meter.stop({ type: "trapped", reason: "a check failed" });
      },
    ]);
    return {
      imports: { env: Object.fromEntries(handlers) as WebAssembly.Imports[string] },
      begin: (instance, meter) => {
        running = { exports: instance.exports, meter };
        profile = this.#accounts && meter.profile(instance, Math.min(this.#accounts.count, ACCOUNTS_MAX));
      },
      end: (error) => {
        const stack = this.#stackOf(error).map((frame, i) =>
          i === 0 && line !== undefined ? { ...frame, line } : frame,
        );
        const overflowed = error !== undefined && hasOverflowed(running!.exports);
        const cause = failed === undefined ? (overflowed ? STACK_OVERFLOW : undefined) : named(failed, stack[0]);
        return {
          stack,
          ...(cause && { cause }),
          ...(profile && { lines: lineCosts(this.#accounts!.lines, profile()) }),
        };
      },
    };
  }

  #stackOf(error: unknown): StackFrame[] {
    const frames = framesOf(error).flatMap((frame) => {
      const offset = this.metered.origins?.sourceOf(frame.offset);
      return offset === undefined ? [] : [{ ...frame, offset }];
    });
    return this.#debug.stackOf(frames);
  }
}

const STACK_OVERFLOW: Cause = { code: "stack-overflow" };

function hasOverflowed(exports: WebAssembly.Exports): boolean {
  const value = (name: string): number => Number((exports[name] as WebAssembly.Global | undefined)?.value);
  const pointer = value("__stack_pointer");
  return value(METER_EXPORT.stack) < 0 || pointer < NULL_BYTES + RED_ZONE_BYTES || pointer > STACK_BYTES;
}

function named(cause: Cause, frame: StackFrame | undefined): Cause {
  if (cause.code === "missing-return") return { ...cause, function: frame?.function ?? "a function" };
  return cause.code === "empty-container" ? { ...cause, operation: frame?.library ?? "front" } : cause;
}
