/** What a REST route consists of. `scripts/openapi.ts` generates `openapi.json` from these rows. */
import type { ServerResponse } from "node:http";
import type * as v from "valibot";
import type { ToolsBackend } from "../backend.ts";
import type { Scope } from "../tokens/index.ts";

export interface RouteContext {
  readonly backend: ToolsBackend;
  /** Calls an operation of the table as the node's owner. */
  readonly ask: ToolsBackend["service"]["ask"];
  readonly response: ServerResponse;
  /** Aborted when the client disconnects. */
  readonly signal: AbortSignal;
}

export interface Route<
  Request extends v.GenericSchema = v.GenericSchema,
  Reply extends v.GenericSchema = v.GenericSchema,
> {
  readonly method: "GET" | "POST";
  /** Relative to `/rest`. `{name}` is a field of the request. */
  readonly path: string;
  /** The `operationId` in the OpenAPI file. */
  readonly id: string;
  readonly summary: string;
  readonly scope: Scope;
  /** Validates the path's fields together with the query of a GET or the body of a POST. */
  readonly request: Request;
  readonly reply: Reply;
  /** The error statuses besides 401, 403 and 429, which every route has. */
  readonly errors?: readonly number[];
  /** True if the route writes its replies to the response itself, as JSON Lines. */
  readonly isStream?: true;
  answer(context: RouteContext, request: v.InferOutput<Request>): Promise<v.InferOutput<Reply> | undefined>;
}

export function route<Request extends v.GenericSchema, Reply extends v.GenericSchema>(
  row: Route<Request, Reply>,
): Route {
  return row;
}
