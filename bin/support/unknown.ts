/** Lets a command finish without a detail that it could not get, and say so. */
import { errorBody, isUnavailable } from "../../src/api/client/index.ts";
import { printable, printVerbatimNote } from "./output.ts";

export function noteUnknown(what: string, reason: string): void {
  printVerbatimNote(`warning: could not find out ${what}: ${printable(reason)}\n`);
}

/** A rejection handler that warns, unless the node has no such answer or the error has one of the `expected` codes. */
export function warnUnknown(what: string, ...expected: readonly string[]): (error: unknown) => undefined {
  return (error) => {
    const { code, message } = errorBody(error);
    if (!isUnavailable(error) && !expected.includes(code)) noteUnknown(what, message);
    return undefined;
  };
}
