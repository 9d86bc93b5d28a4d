/** Why a run failed, and where. The causes are those of `protocol/model/explanation.ts`. */
import type { Cause } from "../../../protocol/model/explanation.ts";
import { translated } from "../translated.ts";
import type { CheckerMessage } from "../../../protocol/model/checker-messages.ts";

type Of<Code extends Cause["code"]> = Extract<Cause, { readonly code: Code }>;

export const explanationTexts = translated("explanations", {
  checker: {
    secret:
      "The checker is secret, so your output was compared with the sample answer. A different answer may be accepted too.",
    "output-short": ({ line, expected }: CheckerMessage) =>
      `Line ${line}: your output ends, but ${expected} was expected.`,
    "output-long": ({ line, got }: CheckerMessage) =>
      `Line ${line}: your output should end, but continues with ${got}.`,
    "space-differs": ({ line }: CheckerMessage) => `Line ${line}: the spaces or line breaks differ.`,
    "space-extra": ({ line }: CheckerMessage) => `Line ${line}: there are too many spaces or line breaks.`,
    "not-a-number": ({ line, got }: CheckerMessage) => `Line ${line}: expected a number, got ${got}.`,
    "number-differs": ({ line, expected, got, difference }: CheckerMessage) =>
      `Line ${line}: expected ${expected}, got ${got}, which differs by ${difference}.`,
    prompt: ({ got }: CheckerMessage) =>
      `Your answer is right, but the prompt ${got} counts as output. Read the input without printing a prompt.`,
    "token-differs": ({ line, expected, got }: CheckerMessage) => `Line ${line}: expected ${expected}, got ${got}.`,
  },
  causes: {
    "null-pointer": () => "The program read or wrote through a null pointer.",
    "bad-address": () =>
      "The program accessed memory that it does not own (a segmentation fault). Check its indices and pointers.",
    "division-by-zero": () => "The program divided by zero.",
    index: ({ index, container, size }: Of<"index">) =>
      size === null
        ? `Index ${index} is outside the ${container}.`
        : `Index ${index} is outside the ${container}, whose size is ${size}.`,
    "empty-container": ({ operation }: Of<"empty-container">) => `${operation}() was called on an empty container.`,
    overflow: ({ expression, type }: Of<"overflow">) => `${expression} overflows: the result does not fit in ${type}.`,
    shift: ({ bits, amount }: Of<"shift">) =>
      `A ${bits}-bit number was shifted by ${amount}. The amount must be between 0 and ${bits - 1}.`,
    "missing-return": (cause: Of<"missing-return">) => `${cause.function} ended without returning a value.`,
    "library-check": ({ message }: Of<"library-check">) => `The standard library was used incorrectly: ${message}`,
    assertion: ({ condition }: Of<"assertion">) => `The assertion ${condition} failed.`,
    exception: ({ name, message }: Of<"exception">) =>
      message === ""
        ? `The program ended with an uncaught ${name}.`
        : `The program ended with an uncaught ${name}: ${message}`,
    panic: ({ message }: Of<"panic">) => `The program panicked: ${message}`,
    recursion: (cause: Of<"recursion">) => `The recursion in ${cause.function} is endless or too deep.`,
    "stack-overflow": () => "The stack overflowed. A recursion is too deep, or a local array is too large.",
    "exit-code": ({ exitCode }: Of<"exit-code">) => `The program ended with exit code ${exitCode}. It must end with 0.`,
    crash: () => "The program crashed or aborted.",
    "time-limit": () => "The program was stopped at the time limit.",
    "memory-limit": () => "The program needed more memory than the limit allows.",
    "output-limit": () => "The program printed more than the limit allows.",
    "no-flush": () => "Your program and the interactor are both waiting for input. Did you flush your output?",
  },
  searching: "Looking for the cause",
  notSearched: "The run could not be repeated to find the cause. Try again in a moment.",
  nothingFound:
    "The program was run again with extra checks. They found no out-of-bounds index and no integer overflow.",
  off: "The organizer has turned off checked runs and profiles for this contest.",
  later: "After that:",
  stack: "Call stack",
  at: (name: string) => `in ${name}`,
  from: (name: string) => `called from ${name}`,
  library: (name: string) => `inside the library's ${name}`,
  repeats: "repeatedly",
  profile: "Where the time went",
  partialProfile: (time: string) => `Where the first ${time} went`,
});
