/** What an answer of the REST interface is made from. */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { ToolsBackend } from "../backend.ts";

export interface RestRequest {
  readonly backend: ToolsBackend;
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly query: URLSearchParams;
  /** What stands for the path's `{name}`. */
  readonly id: string;
}
