/** What commands ask of a data directory's process. Its socket also carries `HOME_OPERATIONS`. */
import * as v from "valibot";
import { type Contracts, typed } from "./operation.ts";
import { absolutePath, flag, text } from "./schemas.ts";

export type RunProgress =
  | { readonly type: "output"; readonly stream: "stdout" | "stderr"; readonly text: string }
  | { readonly type: "started"; readonly contest: string };

export const PROCESS_OPERATIONS = {
  /** Runs a contest until it ends or the connection closes. `command` is passed to the process's `plan`. */
  run: {
    request: v.object({ version: text(100), command: v.unknown(), isTerminal: flag }),
    progress: typed<RunProgress>(),
    allow: ["socket"],
  },
  /** The address of this contest's page, or else of the page that suits what is running. */
  page: {
    request: v.object({ contest: v.optional(text(64)), isHome: flag }),
    reply: typed<string>(),
    allow: ["socket"],
  },
  /** Opens a contest again if it was closed because no one used it. */
  wake: { request: v.object({ contest: text(64) }), allow: ["socket"] },
  backup: {
    request: v.object({ file: absolutePath, passphrase: v.nullable(v.string()) }),
    reply: typed<{ file: string; contests: number; bytes: number; missing: readonly string[] }>(),
    allow: ["socket"],
  },
  stop: { allow: ["socket"] },
} satisfies Contracts;
