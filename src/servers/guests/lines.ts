/** Finds the line over which a guest is reached: the machine's uplink, the local network, or none. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { Pacer } from "../../../sessions/sending/index.ts";
import { scopeOf } from "../../node/network/index.ts";
import type { TrustedProxies } from "../http/proxies.ts";
import { setBodyWriter } from "../http/responses.ts";
import type { Desk } from "./contests.ts";
import { type Lane, Line } from "./line.ts";

const HEADER_BYTES = 200;

export class Lines {
  readonly #proxies: TrustedProxies;
  readonly #uplinks = new WeakMap<Desk, Line>();
  /** Guests in the room are never late, and would hide the queue on the way to everyone else. */
  readonly #room = new Line({ pacer: new Pacer(), hasBacklog: false });

  constructor(proxies: TrustedProxies) {
    this.#proxies = proxies;
  }

  /** Undefined for a browser on this machine. */
  of(request: IncomingMessage, desk: Desk | undefined): Line | undefined {
    const { address, isProxy } = this.#proxies.clientOf(request);
    const scope = isProxy ? "public" : scopeOf(address);
    if (scope === "local" || (!isProxy && request.socket.localAddress?.replace("::ffff:", "") === address))
      return undefined;
    if (scope === "private") return this.#room;
    if (desk?.uplink === undefined) return undefined;
    const line = this.#uplinks.get(desk) ?? new Line(desk.uplink, () => desk.noteSlowLine?.());
    this.#uplinks.set(desk, line);
    return line;
  }

  /** Makes the response's body wait for its turn. Only downloads can fill a local network, so only they wait there. */
  assign(response: ServerResponse, desk: Desk | undefined, lane: Lane): void {
    const line = this.of(response.req, desk);
    if (line === undefined) return;
    line.count(HEADER_BYTES);
    const used = line === this.#room && lane !== "bulk" ? "urgent" : lane;
    setBodyWriter(response, async (bytes) => await line.write(response, bytes, used));
  }
}

/** Any other operation is urgent. */
const OPERATIONS_BY_LANE = {
  statements: ["problem-page", "statement", "problems", "submission", "sealed-source", "own-drafts"],
  page: ["invitation", "node", "rules", "test-detail", "failed-test"],
  scoreboards: ["board", "board-part", "board-filters", "standings", "verdict-proof", "result-check", "result-notes"],
  pictures: ["file", "run-kit", "peers", "network", "proof", "log"],
};
const OPERATION_LANES = new Map(
  Object.entries(OPERATIONS_BY_LANE).flatMap(([lane, names]) => names.map((name) => [name, lane as Lane] as const)),
);

export function laneOfOperation(name: string): Lane {
  return OPERATION_LANES.get(name) ?? "urgent";
}

export function laneOfPath(pathname: string): Lane {
  if (/^\/(install|toolchains)\//.test(pathname)) return pathname.endsWith(".json") ? "pictures" : "bulk";
  if (pathname.startsWith("/sealed/")) return pathname.endsWith(".text") ? "statements" : "pictures";
  return pathname.startsWith("/files/") || pathname.endsWith(".woff2") ? "pictures" : "page";
}
