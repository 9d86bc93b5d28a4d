export type { AnswerTo, ApiCommand, ApiRequest, ApiResponse, Failed, ToldStatement } from "../api/client/index.ts";
export { ApiClient, ApiError, connectApi, RemoteService, socketPathOf } from "../api/client/index.ts";
export type { RemoteServiceOptions } from "../api/client/index.ts";
export type { NodeInfo, Trace, TraceSpan } from "../api/operations/index.ts";
export type { OperationHooks, ServiceNode, ServiceNode as ApiNode, ServiceOptions } from "../api/service/index.ts";
export { inviteOf, NodeService, OperationError } from "../api/service/index.ts";
export * from "../servers/socket/index.ts";
