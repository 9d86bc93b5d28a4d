/** Which way a connection takes, and which of the connections to a peer is the one to use. */
import type { Connection, Libp2p } from "@libp2p/interface";
import type { NodeId } from "../../../protocol/model/index.ts";
import { type Endpoint, endpointOf, isThisMachine, relayIn, type Scope, scopeOf } from "./addresses.ts";
import { peerIdOf } from "./peer-ids.ts";

export type Route =
  | ({ readonly type: "direct"; readonly scope: Scope } & Endpoint)
  | { readonly type: "relayed"; readonly relay: NodeId };

const routes = new WeakMap<Connection, Route>();
const silent = new WeakSet<Connection>();

export function routeOf(connection: Connection): Route {
  let route = routes.get(connection);
  if (route === undefined) {
    route = parseRoute(connection.remoteAddr.toString());
    routes.set(connection, route);
  }
  return route;
}

/** Whether the peer is on this machine. */
export function isLocal(connection: Connection): boolean {
  const route = routeOf(connection);
  return route.type === "direct" && route.scope === "local";
}

function parseRoute(address: string): Route {
  const relay = relayIn(address);
  if (relay !== undefined) return { type: "relayed", relay: relay.id };
  const endpoint = endpointOf(address) ?? { host: "", port: 0, transport: "tcp" };
  // A WebSocket from this machine comes from a reverse proxy, and its peer may be anywhere.
  const isHere = isThisMachine(endpoint.host);
  const scope = !isHere ? scopeOf(endpoint.host) : endpoint.transport === "websocket" ? "public" : "local";
  return { type: "direct", scope, ...endpoint };
}

/** A silent connection has left a ping unanswered. It stays open until another one replaces it or it times out. */
export function setSilent(connection: Connection, isNowSilent: boolean): void {
  if (isNowSilent) silent.add(connection);
  else silent.delete(connection);
}

export function isSilent(connection: Connection): boolean {
  return silent.has(connection);
}

/**
 * A connection that answers beats a silent one, and then a direct one beats a relayed one. Of two direct ones the
 * older wins, and of two relayed ones the newer, which is how a circuit moves to another relay.
 */
export function bestConnection(host: Pick<Libp2p, "getConnections">, peer: NodeId): Connection | undefined {
  let best: Connection | undefined;
  for (const connection of host.getConnections(peerIdOf(peer))) {
    if (connection.status !== "open") continue;
    const lead = best === undefined ? 1 : rankOf(best) - rankOf(connection);
    if (lead > 0 || (lead === 0 && connection.limits !== undefined)) best = connection;
  }
  return best;
}

/** The best connection, if it is direct and answers. */
export function directConnection(host: Pick<Libp2p, "getConnections">, peer: NodeId): Connection | undefined {
  const best = bestConnection(host, peer);
  return best !== undefined && rankOf(best) === 0 ? best : undefined;
}

function rankOf(connection: Connection): number {
  return (silent.has(connection) ? 2 : 0) + (connection.limits === undefined ? 0 : 1);
}
