/** The REST API: with a token, a script can do what the node's owner can. */
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { nothing, parseRequest } from "../../../api/operations/schemas.ts";
import { DATA_HEADERS } from "../../http/headers.ts";
import { httpError, methodNotAllowed, notFound, send, tooManyRequests } from "../../http/responses.ts";
import type { ToolsBackend } from "../backend.ts";
import { type Call, requireScope } from "../client.ts";
import { rethrowWithStatus, sendData } from "../responses.ts";
import { bodyBytesMaxOf, bodyOf } from "./body.ts";
import type { Route } from "./route.ts";
import { ROUTES } from "./routes.ts";

export { type Route, ROUTES };
export const OPENAPI_FILE = fileURLToPath(new URL("openapi.json", import.meta.url));

/** Concurrent requests of all clients, including streams. */
export const CALLS_MAX = 64;

export class Rest {
  readonly #backend: ToolsBackend;
  #calls = 0;

  constructor(backend: ToolsBackend) {
    this.#backend = backend;
  }

  /** @throws ApiError */
  async answer(call: Call): Promise<void> {
    const { path, request, response } = call;
    const method = request.method === "HEAD" ? "GET" : request.method;
    if (path.join("/") === "openapi.json" && method === "GET")
      return send(response, 200, "application/json", await readFile(OPENAPI_FILE), DATA_HEADERS);
    const candidates = ROUTES.filter((route) => pathFields(route, path) !== undefined);
    if (candidates.length === 0) throw notFound();
    const route = candidates.find((each) => each.method === method);
    if (route === undefined) throw methodNotAllowed(candidates.map((each) => each.method).join(", "));
    requireScope(call.client, route.scope);
    if (this.#calls >= CALLS_MAX) throw tooManyRequests(`${CALLS_MAX} requests are already in progress`, 1);
    this.#calls += 1;
    await runRoute(route, this.#backend, call)
      .then((reply) => reply && sendData(response, reply.status, reply.body))
      .catch(rethrowWithStatus)
      .finally(() => (this.#calls -= 1));
  }
}

/** Returns the route's reply, or undefined if it has written a stream itself. */
export async function runRoute(
  route: Route,
  backend: ToolsBackend,
  { path, query, request, response }: Omit<Call, "client">,
): Promise<{ readonly status: number; readonly body: unknown } | undefined> {
  const fields =
    route.method === "GET" || route.request === nothing
      ? queryFields(route, query)
      : await bodyOf(request, bodyBytesMaxOf(backend));
  const parsed = parseRequest(route.request, { ...fields, ...pathFields(route, path) });
  const closed = new AbortController();
  response.on("close", () => closed.abort(httpError(400, "the client disconnected")));
  const ask = backend.service.ask.bind(backend.service);
  const body = await route.answer({ backend, ask, response, signal: closed.signal }, parsed);
  return route.isStream === true ? undefined : { status: route.method === "GET" ? 200 : 201, body };
}

/** The values of the route's `{name}` segments, or undefined if the path does not match. */
function pathFields(route: Route, path: readonly string[]): object | undefined {
  const pattern = route.path.slice(1).split("/");
  const matches =
    pattern.length === path.length && pattern.every((part, index) => part.startsWith("{") || part === path[index]);
  if (!matches) return undefined;
  return Object.fromEntries(
    pattern.flatMap((part, index) => (part.startsWith("{") ? [[part.slice(1, -1), path[index]]] : [])),
  );
}

/** A query has only strings, so a value is converted if its field is a number. */
function queryFields({ request }: Route, query: URLSearchParams): object {
  const { entries = {} } = request as { readonly entries?: Readonly<Record<string, { readonly expects: string }>> };
  const isNumber = (name: string): boolean =>
    Object.hasOwn(entries, name) && /\bnumber\b/.test(entries[name]?.expects ?? "");
  return Object.fromEntries([...query].map(([name, value]) => [name, isNumber(name) ? Number(value) : value]));
}
