/**
 * The client side of a node's local socket: JSON Lines over a Unix socket that only the node's owner can open. Every
 * command loads this folder, so it imports no network stack, ledger or handler at run time.
 *
 * ```ts
 * const api = await connectApi(dataDirectory);
 * const { status } = await api.call("status", {});
 * for await (const update of api.stream({ type: "watch", submission })) console.log(update);
 * ```
 */
export { ApiClient, connectApi } from "./client.ts";
export { ApiError, errorBody, type Failed, malformed, otherRelease, refused } from "./errors.ts";
export { ifUnavailable, isUnavailable, isUnknownRequest } from "./errors.ts";
export { collectOverview, type Overview } from "./overview.ts";
export { RemoteService, type RemoteServiceOptions } from "./remote-service.ts";
export { socketPathOf } from "./socket-path.ts";
export * from "./wire.ts";
