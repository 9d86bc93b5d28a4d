/** The CLICS Contest API: finds the object that a path names, as the client may see it. */
import type { ServerResponse } from "node:http";
import {
  accessOf,
  API_VERSIONS,
  type ApiObject,
  type ApiVersion,
  type ContestEndpoints,
  type ContestView,
  endpointsOf,
  scoreboardOf,
  hashIdOf,
  informationOf,
  SOURCES_FILE,
  submissionIdOf,
  viewOf,
} from "../../../clics/index.ts";
import { zipFiles } from "../../../../problems/packages/archive/index.ts";
import { DATA_HEADERS } from "../../http/headers.ts";
import { httpError, methodNotAllowed, notFound, send } from "../../http/responses.ts";
import type { Call, Client } from "../client.ts";
import { postPrint, postSubmission, sendResult } from "./team.ts";
import { rethrowWithStatus, sendData } from "../responses.ts";
import type { ToolsBackend } from "../backend.ts";
import type { ContestFeeds } from "./feeds.ts";

export class ContestApi {
  readonly #backend: ToolsBackend;
  readonly #feeds: ContestFeeds;

  constructor(backend: ToolsBackend, feeds: ContestFeeds) {
    this.#backend = backend;
    this.#feeds = feeds;
  }

  /** @throws ApiError */
  async answer(call: Call & { readonly version: ApiVersion }): Promise<void> {
    const { version, path, query, client, request, response } = call;
    if (request.method !== "GET" && request.method !== "HEAD") return await this.#write(call).catch(rethrowWithStatus);
    const headers = this.#headers(client);
    const [collection, contest, endpoint, id, property, ...more] = path;
    if (collection === undefined)
      return sendData(response, 200, informationOf(version, this.#backend.version), headers);
    if (collection !== "contests" || more.length > 0) throw notFound();
    const view = this.#view(version, client);
    if (contest === undefined) {
      const contests = view === null ? [] : [endpointsOf(view).contest];
      return sendData(response, 200, contests, headers);
    }
    if (view === null || contest !== hashIdOf(view.ledger.basis.contest))
      throw notFound(`there is no contest "${contest}" here`);
    if (endpoint === "event-feed" && id === undefined) {
      const { role } = view;
      return await this.#feeds.send(response, { role, version, since: sinceIn(query) }, headers);
    }
    if (endpoint === "submissions" && id !== undefined && property === "files")
      return await this.#sources(view, id, response, headers);
    if (property !== undefined) throw notFound();
    if (endpoint === "access" && id === undefined)
      return sendData(response, 200, accessOf(view, client.scopes.has("submit") ? ["team_submit"] : []), headers);
    sendData(response, 200, objectsAt(view, endpoint, id, query), headers);
  }

  /** `GET /team/submission/ID`. */
  result(id: string, call: Call): void {
    sendResult(this.#view(API_VERSIONS[0], { name: null, scopes: new Set() }), id, call);
  }

  async #write(call: Call & { readonly version: ApiVersion }): Promise<void> {
    const [first, contest, endpoint, ...more] = call.path;
    const isPrint = call.path.join("/") === "printing/team";
    const isSubmission = first === "contests" && endpoint === "submissions" && more.length === 0;
    if (call.request.method !== "POST" || !(isPrint || isSubmission))
      throw methodNotAllowed(isSubmission ? "GET, HEAD, POST" : "GET, HEAD");
    if (isPrint) return await postPrint(this.#backend, call);
    const view = this.#view(call.version, call.client);
    if (view === null || contest !== hashIdOf(view.ledger.basis.contest))
      throw notFound(`there is no contest "${contest}" here`);
    await postSubmission(this.#backend, view, call);
  }

  /** An organizer's node shows everything to a token with the scope `contest`. */
  #view(version: ApiVersion, { scopes }: Client): ContestView | null {
    const now = this.#backend.contest();
    if (now === null) return null;
    const role = scopes.has("contest") && this.#backend.isOrganizers() ? "admin" : "public";
    return viewOf({ ledger: now.ledger, at: now.at, role, version, knowledge: this.#backend.knowledge() });
  }

  /** Other sites may read public data, but not from a contestant's machine. */
  #headers({ name }: Client): Readonly<Record<string, string>> {
    return name === null && this.#backend.isOrganizers() ? { "access-control-allow-origin": "*" } : {};
  }

  async #sources(
    view: ContestView,
    id: string,
    response: ServerResponse,
    headers: Readonly<Record<string, string>>,
  ): Promise<void> {
    if (view.role !== "admin") throw httpError(403, "only organizers can read sources");
    const submission = view.submissions.find((each) => submissionIdOf(each) === id);
    const files = submission && (await this.#backend.sources(submission.id));
    if (files === undefined) throw notFound("this node does not have the files of that submission");
    const parts: Uint8Array[] = [];
    for await (const part of zipFiles(files.map(({ filename, source }) => ({ path: filename, bytes: source }))))
      parts.push(part);
    const named = { "content-disposition": `attachment; filename="${SOURCES_FILE}"` };
    send(response, 200, "application/zip", Buffer.concat(parts), { ...DATA_HEADERS, ...headers, ...named });
  }
}

function sinceIn(query: URLSearchParams): string | null {
  const token = query.get("since_token");
  // Older versions of the API used ids, and some clients send both.
  if (token === null && query.has("since_id"))
    throw httpError(400, "this feed resumes from a since_token, not from a since_id");
  return token;
}

type Collection = readonly ApiObject[];

function objectsAt(
  view: ContestView,
  endpoint: string | undefined,
  id: string | undefined,
  query: URLSearchParams,
): ApiObject | Collection {
  const endpoints = endpointsOf(view);
  if (endpoint === undefined) return endpoints.contest;
  if (!Object.hasOwn(endpoints, endpoint) || endpoint === "contest")
    throw notFound(`there is no endpoint "${endpoint}"`);
  const found = endpoints[endpoint as keyof ContestEndpoints];
  if (!isCollection(found)) {
    if (id !== undefined) throw notFound();
    return endpoint === "scoreboard" ? ofGroup(view, endpoints, query.get("group_id")) : found;
  }
  if (id === undefined) return found.filter((object) => isWanted(object, query));
  const object = found.find((each) => each["id"] === id);
  if (object === undefined) throw notFound(`there is nothing with the id "${id}" in ${endpoint}`);
  return object;
}

function isCollection(found: ApiObject | Collection): found is Collection {
  return Array.isArray(found);
}

/** Filters by any property that holds an id. An empty string means null. */
function isWanted(object: ApiObject, query: URLSearchParams): boolean {
  for (const [name, wanted] of query) {
    if (name.endsWith("_id") && (object[name] ?? "") !== wanted) return false;
    const among = name.endsWith("_ids") ? ((object[name] ?? []) as readonly string[]) : undefined;
    if (among !== undefined && !(wanted === "" ? among.length === 0 : among.includes(wanted))) return false;
  }
  return true;
}

/** The teams of one group, ranked among themselves. */
function ofGroup(view: ContestView, { scoreboard, teams, groups }: ContestEndpoints, group: string | null): ApiObject {
  if (group === null) return scoreboard;
  if (!groups.some(({ id }) => id === group)) throw notFound(`there is no group "${group}"`);
  const members = new Set(
    teams.flatMap(({ id, group_ids }) => (((group_ids ?? []) as readonly string[]).includes(group) ? [id] : [])),
  );
  return scoreboardOf(view, members);
}
