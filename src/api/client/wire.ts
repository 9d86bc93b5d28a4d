/**
 * The local API's wire format: JSON Lines over a Unix socket. A request names itself, the answers repeat the name; the last
 * one is `final`. Bounded on both sides.
 */

import type { DisputeCommand, AdministrationCommand } from "../../../sessions/index.ts";
import type { ApiVersion } from "../../clics/index.ts";
import type { NodeId } from "../../model/index.ts";

export type ApiRequest =
  | {
      /** Chosen by the client, unique on its connection while the answer is outstanding. */
      readonly id: number;
      readonly command: ApiCommand;
    }
  /** The client needs no more answers; there are none after it. */
  | { readonly id: number; readonly cancel: true };

/** What the node answers by itself; everything else goes to its machines. */
export type NodeApiCommand =
  /** Who this node is; answer: {@link NodeInfo}. */
  | { readonly type: "node" }
  /** Every notice from now on, until the connection closes. */
  | { readonly type: "subscribe" }
  /** Connections; answer: `{ peers }`. */
  | { readonly type: "connections" }
  /** The contest's problems; answer: `problems`. */
  | { readonly type: "problems" }
  /** Statement, samples and attachments of an open problem, by letter or short name; answer: `statement` or `failed`. */
  | { readonly type: "statement"; readonly problem: string }
  /** Whether this node is ready to take part; answer: `readiness`. */
  | { readonly type: "readiness" }
  /** The invitation of this sage; answer: `invite` with the text or null, and whether it can expire. */
  | { readonly type: "invite"; readonly untilMs: number | null }
  /** Signs this sage's authority over; null: takes it back, with `force` also from a holder that does not answer. Answer: `transferred`, `taken-back` or `failed`. */
  | { readonly type: "transfer-authority"; readonly to: NodeId | null; readonly force: boolean }
  /** Writes a file of this node's user; answer: `exported` with its size. Without `archive`: the submissions as a zip. */
  | {
      readonly type: "export";
      /** Absolute. */
      readonly file: string;
      readonly archive: { readonly sources: boolean; readonly bundles: boolean } | null;
    }
  /** The event feed of the CLICS Contest API as a file; answer: `exported-feed`. */
  | { readonly type: "export-feed"; readonly file: string; readonly version: ApiVersion }
  /** The same and all else as a CLICS contest package, into a new folder; answer: `exported-contest-package`. */
  | { readonly type: "export-contest-package"; readonly directory: string; readonly version: ApiVersion }
  | { readonly type: "stop" }
  /** Where this node's page is; answer: `page`, with the address that lets a browser in, or null. */
  | { readonly type: "page" }
  /** An operation of the typed service: its news and its reply come as answers, its fault as an error. */
  | { readonly type: "call"; readonly operation: string; readonly request: unknown }
  /** What open pages are told, until the client leaves; the first is `hello`. */
  | { readonly type: "events" }
  /** A file of an open problem's package that contestants may see; answer: `file`, with `bytes` in base64 or null. */
  | { readonly type: "file"; readonly problem: string; readonly path: string };

export type ApiCommand =
  | NodeApiCommand
  | {
      readonly type: "submit";
      readonly problem: string;
      readonly language: string;
      readonly filename: string;
      /** Base64. */
      readonly source: string;
      /** Files beside the main one; at most 31. */
      readonly companions?: readonly { readonly filename: string; readonly source: string }[];
    }
  | { readonly type: "watch"; readonly submission: string }
  | { readonly type: "submission"; readonly submission: string }
  | { readonly type: "submissions"; readonly of: string | null; readonly countMax: number }
  | { readonly type: "withdraw" }
  | { readonly type: "status" }
  | { readonly type: "board"; readonly full?: boolean }
  | AdministrationCommand
  | DisputeCommand
  | { readonly type: "peers" }
  | { readonly type: "open-contest"; readonly inMs: number | null }
  | { readonly type: "registrations" }
  | { readonly type: "ban"; readonly node: string; readonly reason: string };

export type ApiResponse =
  | { readonly id: number; readonly final: boolean; readonly body: unknown }
  | { readonly id: number; readonly final: true; readonly error: { readonly code: string; readonly message: string } };

/** A submission of 1 MiB in base64 and its envelope. */
export const LINE_BYTES_MAX = 2 * 1024 * 1024;
/** A board of 15,000 rows and more. */
export const ANSWER_BYTES_MAX = 64 * 1024 * 1024;
export const CONNECTIONS_MAX = 64;
export const REQUESTS_PER_CONNECTION_MAX = 64;
/** A subscriber that reads nothing is disconnected when so much waits for it. */
export const UNREAD_BYTES_MAX = 16 * 1024 * 1024;

/** Splits a byte stream into lines. */
export class LineSplitter {
  readonly #bytesMax: number;
  #parts: Buffer[] = [];
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** The complete lines, or undefined when a line is longer than allowed. */
  push(chunk: Buffer): readonly string[] | undefined {
    const lines: string[] = [];
    let from = 0;
    for (let at = chunk.indexOf(10); at >= 0; at = chunk.indexOf(10, from)) {
      this.#parts.push(chunk.subarray(from, at));
      if (this.#bytes + at - from > this.#bytesMax) return undefined;
      lines.push(Buffer.concat(this.#parts).toString("utf8"));
      this.#parts = [];
      this.#bytes = 0;
      from = at + 1;
    }
    const rest = chunk.subarray(from);
    this.#parts.push(rest);
    this.#bytes += rest.length;
    return this.#bytes > this.#bytesMax ? undefined : lines;
  }
}
