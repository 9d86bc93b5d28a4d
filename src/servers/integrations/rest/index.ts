/** REST for scripts: what the person at this node can do, with a token. */
import { readFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { fileURLToPath } from "node:url";
import { headersOf, notFound, sendBytes, sendJson, ToolsError, tooMuch } from "../answers.ts";
import { type Asker, mustHave } from "../asker.ts";
import type { ToolsBackend } from "../backend.ts";
import { refusalOf, type Route, ROUTES } from "./routes.ts";

export { type Route, ROUTES } from "./routes.ts";
export const OPENAPI_FILE = fileURLToPath(new URL("openapi.json", import.meta.url));

export interface RestCall {
  readonly path: readonly string[];
  readonly query: URLSearchParams;
  readonly asker: Asker;
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
}

/** Requests of all scripts that are answered at the same time, streams among them. */
export const CALLS_MAX = 64;

export class Rest {
  readonly #backend: ToolsBackend;
  #calls = 0;

  constructor(backend: ToolsBackend) {
    this.#backend = backend;
  }

  /** @throws ToolsError */
  async answer({ path, query, asker, request, response }: RestCall): Promise<void> {
    const method = request.method === "HEAD" ? "GET" : request.method;
    if (path.length === 1 && path[0] === "openapi.json" && method === "GET")
      return sendBytes(response, 200, await readFile(OPENAPI_FILE), headersOf("application/json"));
    const there = ROUTES.flatMap((route) => {
      const id = matched(route, path);
      return id === undefined ? [] : [{ route, id }];
    });
    if (there.length === 0) throw notFound();
    const found = there.find(({ route }) => route.method === method);
    const allow = there.map(({ route }) => route.method).join(", ");
    if (found === undefined) throw new ToolsError(405, `only ${allow} is possible here`, { allow });
    mustHave(asker, found.route.scope);
    if (this.#calls >= CALLS_MAX) throw tooMuch(`${CALLS_MAX} requests are under way already`, 1);
    this.#calls += 1;
    try {
      const answer = await found.route.answer({ backend: this.#backend, request, response, query, id: found.id });
      if (answer !== undefined) sendJson(response, answer.status, answer.body, answer.headers);
    } catch (error) {
      throw refusalOf(error);
    } finally {
      this.#calls -= 1;
    }
  }
}

/** What stands for the route's `{name}`, empty where it has none; undefined: another path. */
function matched({ path }: Route, given: readonly string[]): string | undefined {
  const wanted = path.slice(1).split("/");
  if (wanted.length !== given.length) return undefined;
  let id = "";
  for (const [index, part] of wanted.entries()) {
    const text = given[index] ?? "";
    if (part.startsWith("{")) id = text;
    else if (part !== text) return undefined;
  }
  return id;
}
