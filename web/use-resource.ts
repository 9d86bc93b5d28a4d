/** A resource that lives as long as a component shows it. */
import { useEffect, useMemo } from "preact/hooks";
import type { Name, ReplyOf, RequestOf } from "./node.ts";
import { type Resource, resource } from "./resource.ts";

/**
 * One that stayed open would be requested again at each reconnect. Some replies make the host run a program, and it
 * refuses a guest's second run.
 */
export function useResource<N extends Name>(name: N, request: RequestOf<N>): Resource<ReplyOf<N>> {
  const reply = useMemo(() => resource(name, request), [name, JSON.stringify(request)]);
  useEffect(() => () => reply.close(), [reply]);
  return reply;
}
