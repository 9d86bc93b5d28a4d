/** Reads a password from the terminal or from standard input. */
import process from "node:process";
import { createInterface } from "node:readline";
import { Writable } from "node:stream";
import { EXIT_INTERRUPTED, usageError } from "./output.ts";

/** What is typed is not shown. */
export async function readSecret(what: string): Promise<string> {
  const terminal = process.stdin.isTTY;
  if (terminal) process.stderr.write(`${what}: `);
  const output = new Writable({ write: (_chunk, _encoding, done) => done() });
  const lines = createInterface({ input: process.stdin, output, terminal });
  lines.on("SIGINT", () => process.exit(EXIT_INTERRUPTED));
  const { value } = (await lines[Symbol.asyncIterator]().next()) as { readonly value?: string };
  lines.close();
  if (terminal) process.stderr.write("\n");
  if (value === undefined) throw usageError(`no ${what.toLowerCase()} was given`);
  return value;
}
