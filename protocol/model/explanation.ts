/**
 * Why a run failed, and where. An explanation is for people: it is never part of a result, a message or a digest. Its
 * cause is a code with parameters, so that the page can translate it.
 */

export type Cause =
  | { readonly code: "null-pointer" }
  /** An access outside the program's memory. */
  | { readonly code: "bad-address" }
  | { readonly code: "division-by-zero" }
  /** `size` is null for an array whose length is a variable. */
  | { readonly code: "index"; readonly container: string; readonly index: string; readonly size: string | null }
  | { readonly code: "empty-container"; readonly operation: string }
  /** `expression` has the operands' values, as in `5 * 1000000000`. */
  | { readonly code: "overflow"; readonly expression: string; readonly type: string }
  | { readonly code: "shift"; readonly amount: string; readonly bits: number }
  | { readonly code: "missing-return"; readonly function: string }
  /** Another precondition of the C++ library, in the library's words. */
  | { readonly code: "library-check"; readonly message: string }
  | { readonly code: "assertion"; readonly condition: string }
  | { readonly code: "exception"; readonly name: string; readonly message: string }
  /** Go's panics and fatal errors. */
  | { readonly code: "panic"; readonly message: string }
  | { readonly code: "recursion"; readonly function: string }
  | { readonly code: "stack-overflow" }
  | { readonly code: "exit-code"; readonly exitCode: number }
  /** It called `abort`, or reached code that must never run. */
  | { readonly code: "crash" }
  | { readonly code: "time-limit" }
  | { readonly code: "memory-limit" }
  | { readonly code: "output-limit" }
  /** The program and the interactor wait for each other. */
  | { readonly code: "no-flush" };

export interface SourceLine {
  readonly file: string;
  /** From 1. */
  readonly line: number;
}

/** A call in the program's own sources. */
export interface StackFrame extends SourceLine {
  readonly function: string;
  /** The library function that this line called, if the run was in it. The library's own frames are left out. */
  readonly library?: string;
  /** It is part of a recursion, and its other occurrences are left out. */
  readonly repeats?: true;
}

export interface LineTime extends SourceLine {
  /** With the time of the library functions that it called, but without that of the program's own functions. */
  readonly virtualMs: number;
  /** Its part of the whole run, from 0 to 1. */
  readonly share: number;
}

export interface Explanation {
  /** Null if nothing went wrong, as far as is known. */
  readonly cause: Cause | null;
  /** The innermost call comes first. Empty if the place is unknown. */
  readonly stack: readonly StackFrame[];
  /** After an overflow, which a program survives: what ended the ordinary run. */
  readonly later?: { readonly cause: Cause; readonly stack: readonly StackFrame[] };
  /** The run was repeated with checks for undefined behaviour. */
  readonly checked?: true;
  /** The lines that took time, the slowest first. */
  readonly profile?: readonly LineTime[];
  /** The profile covers only this much virtual time from the start, because all of it would take too long. */
  readonly profiledMs?: number;
}

/** Why a stress test cannot continue. */
export type StressFault<Bytes = Uint8Array> = { readonly role: "solution" | "brute" | "generator" } & (
  | { readonly type: "compile"; readonly log: string }
  | { readonly type: "same-input" }
  | {
      readonly type: "run";
      readonly seed: number;
      readonly input: Bytes | undefined;
      readonly stderr: Bytes;
      readonly explanation: Explanation | undefined;
    }
);

/** One or two English sentences. The parameters come from the program, so they are not safe for a terminal. */
export function describeCause(cause: Cause): string {
  switch (cause.code) {
    case "null-pointer":
      return "The program read or wrote through a null pointer.";
    case "bad-address":
      return "The program accessed memory that it does not own (a segmentation fault). Check its indices and pointers.";
    case "division-by-zero":
      return "The program divided by zero.";
    case "index":
      return `Index ${cause.index} is outside the ${cause.container}${cause.size === null ? "" : `, whose size is ${cause.size}`}.`;
    case "empty-container":
      return `${cause.operation}() was called on an empty container.`;
    case "overflow":
      return `${cause.expression} overflows: the result does not fit in ${cause.type}.`;
    case "shift":
      return `A ${cause.bits}-bit number was shifted by ${cause.amount}. The amount must be between 0 and ${cause.bits - 1}.`;
    case "missing-return":
      return `${cause.function} ended without returning a value.`;
    case "library-check":
      return `The standard library was used incorrectly: ${cause.message}`;
    case "assertion":
      return `The assertion ${cause.condition} failed.`;
    case "exception":
      return `The program ended with an uncaught ${cause.name}${cause.message === "" ? "." : `: ${cause.message}`}`;
    case "panic":
      return `The program panicked: ${cause.message}`;
    case "recursion":
      return `The recursion in ${cause.function} is endless or too deep.`;
    case "stack-overflow":
      return "The stack overflowed. A recursion is too deep, or a local array is too large.";
    case "exit-code":
      return `The program ended with exit code ${cause.exitCode}. It must end with 0.`;
    case "crash":
      return "The program crashed or aborted.";
    case "time-limit":
      return "The program was stopped at the time limit.";
    case "memory-limit":
      return "The program needed more memory than the limit allows.";
    case "output-limit":
      return "The program printed more than the limit allows.";
    case "no-flush":
      return "Your program and the interactor are both waiting for input. Did you flush your output?";
  }
}
