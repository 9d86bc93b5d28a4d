/**
 * Answers what a browser fetches without a session: the page, its assets, and encrypted statements.
 *
 * In a request's `Target`, `base` is the prefix of the home page or of a contest, and `pathname` is the rest. `path` is
 * the usual prefix of the contest that it names, and `served` is that contest if it is open here. A *sealed* file is an
 * encrypted statement, so any cache may keep it. `lines` queues the responses by priority, so that they do not fill the
 * network.
 */
import { randomBytes } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { logFailure } from "../../../system/errors/index.ts";
import { contestPath, HOME_PATH } from "../../../protocol/model/contest-path.ts";
import { ApiError } from "../../api/client/index.ts";
import { type GuestRoute, ROUTE_ACCESS } from "../../api/operations/access.ts";
import { checkRead } from "../http/guard.ts";
import { fileHeaders, pageHeaders } from "../http/headers.ts";
import { methodNotAllowed, notFound, send } from "../http/responses.ts";
import { Assets } from "../page/assets.ts";
import type { Client } from "../page/client-build.ts";
import { sendManual } from "../page/manual.ts";
import { HTML_TYPE, pageHtml, typeOf } from "../page/page-html.ts";
import type { Visitor } from "./admission.ts";
import { type ContestService, notOnline, type Target } from "./contests.ts";
import { Downloads } from "./downloads.ts";
import type { GuestLimits } from "./limits.ts";
import { laneOfPath, type Lines } from "./lines.ts";
import type { PublicUrl } from "./public-url.ts";
import { SERVICE_WORKER, SERVICE_WORKER_PATH } from "./service-worker.ts";
import { Toolchains } from "./toolchains.ts";
import { answerUnsubscribing } from "./unsubscribing.ts";

type ReadRoute = Exclude<GuestRoute, `/guest/${string}` | "nodes' WebSocket">;

const SEALED_TYPE = "application/octet-stream";
const SEALED_HEADERS = { ...fileHeaders(SEALED_TYPE), "cache-control": "max-age=604800, immutable" };
/** Scripts may connect to any host, because hosts come and go while a page is open. */
const CONNECT = "'self' http: https:";

export interface ReadParts {
  readonly client: Pick<Client, "files">;
  readonly downloads: string | undefined;
  readonly limits: GuestLimits;
  readonly lines: Lines;
  readonly url: PublicUrl | undefined;
  readonly hasTls: boolean;
}

export class Reads {
  readonly #assets: Assets;
  readonly #downloads: Downloads;
  readonly #toolchains: Toolchains;
  readonly #lines: Lines;
  /** The path under which a proxy shows this server. */
  readonly #prefix: string;
  readonly #isSecure: boolean;

  constructor({ client, downloads, limits, lines, url, hasTls }: ReadParts) {
    this.#assets = new Assets(client);
    this.#downloads = new Downloads(downloads);
    this.#toolchains = new Toolchains(limits);
    this.#lines = lines;
    this.#prefix = url?.base ?? "";
    this.#isSecure = hasTls || url?.origin.startsWith("https:") === true;
  }

  /** Builds the page ahead of time, so that the first visitors do not wait for it. */
  async buildPage(): Promise<void> {
    await this.#assets.files().catch(logFailure("build the guests' page"));
  }

  async answer(target: Target, visitor: Visitor, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const isRead = request.method === "GET" || request.method === "HEAD";
    if (!isRead && readRouteOf(target.pathname) !== "/unsubscribe/") throw methodNotAllowed("GET, HEAD");
    const { base, served, contests } = target;
    // A page that was opened at the bare address belongs to the contest that is current, or was there first.
    const contest = served ?? (base === "" ? (contests.current() ?? contests.open[0]) : undefined);
    try {
      await this.#send(target, contest?.service, visitor, request, response);
    } catch (error) {
      // Behind a load balancer, another of the contest's machines may have the file.
      const mayBeElsewhere = isMissing(error) && !visitor.isForwarded && readRouteOf(target.pathname) !== undefined;
      if (!mayBeElsewhere || (await contest?.forwarder?.forwardToAny(request, response)) !== true) throw error;
    }
  }

  async #send(
    target: Target,
    service: ContestService | undefined,
    visitor: Visitor,
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> {
    const { pathname, served } = target;
    this.#lines.assign(response, service, laneOfPath(pathname));

    const route = readRouteOf(pathname);
    const name = pathname.slice(route?.length);
    switch (route) {
      case "page":
        return await this.#sendPage(target, response);
      case "service worker":
        return send(response, 200, typeOf(pathname), SERVICE_WORKER, pageHeaders());
      case "/assets/":
        checkRead(request);
        return await this.#assets.send(name, response);
      case "/install/":
        return await this.#downloads.answer(name, visitor.address, response);
      case "/manual/":
        return await sendManual("contestants", name, response);
      case "/toolchains/":
        checkRead(request);
        return await this.#toolchains.answer(served?.service, name, response);
      case "/sealed/": {
        const sealed = service?.sealedFile?.(name);
        if (sealed === undefined) throw notFound();
        return send(response, 200, SEALED_TYPE, sealed, SEALED_HEADERS);
      }
      case "/unsubscribe/":
        // A mail program follows no redirect here (RFC 8058), so a replaced contest's successor answers in its place.
        return await answerUnsubscribing(
          service ?? target.contests.successorOf(target.path)?.served.service,
          name,
          request,
          response,
        );
      case undefined:
        throw notFound();
    }
  }

  async #sendPage({ base, pathname, path, served, contests }: Target, response: ServerResponse): Promise<void> {
    const prefix = this.#prefix;
    const successor = served === undefined ? contests.successorOf(path)?.served : undefined;
    // An invitation link has more of the id's digits than the contest's usual path.
    const isLink = base.length > path.length && served !== undefined;
    // Redirect such a link, a replaced contest's path, and the bare address unless its contest is served right there.
    if (isLink || successor !== undefined || (base === "" && (served === undefined || served !== contests.front()))) {
      // Browsers carry the fragment, with its token or login, over to the new address.
      const destination = successor ? contestPath(successor.service.contest) : served === undefined ? HOME_PATH : path;
      const location = prefix + destination + pathname;
      return void response.writeHead(302, { ...pageHeaders(), "cache-control": "no-store", location }).end();
    }

    if (served === undefined && base !== HOME_PATH) throw notOnline();
    const nonce = randomBytes(16).toString("base64url");
    const html = pageHtml(
      await this.#assets.recentFiles(),
      nonce,
      pathname,
      true,
      prefix + base,
      served?.service.contest,
    );
    const headers = { ...pageHeaders(nonce, CONNECT) };
    // Browsers warn about this header over plain HTTP.
    if (!this.#isSecure) delete headers["cross-origin-opener-policy"];
    send(response, 200, HTML_TYPE, html, headers);
  }
}

function isMissing(error: unknown): boolean {
  return error instanceof ApiError && error.status === 404;
}

/** The row of the access table for a path that browsers read. Undefined if it has none. */
function readRouteOf(pathname: string): ReadRoute | undefined {
  const folder = /^\/[a-z]+\//.exec(pathname)?.[0] ?? "";
  if (Object.hasOwn(ROUTE_ACCESS, folder)) return folder as ReadRoute;
  if (pathname === SERVICE_WORKER_PATH) return "service worker";
  const isView = !/\.\w+$/.test(pathname) && !["/guest/", "/node/", "/downloads/", "/files/"].includes(folder);
  return isView ? "page" : undefined;
}
