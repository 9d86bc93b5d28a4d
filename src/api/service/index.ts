/** Runs the operations of `../operations` for a node's owner and for its guests, and sends them events. */
export { OperationError, type OperationHooks, withNames } from "../answers.ts";
export { parseCommand } from "../commands.ts";
export { inviteOf, nodeInfo, type ServiceNode, type ServiceOptions } from "../handlers/node-info.ts";
export { type GuestCall, GuestDesk, type GuestFile } from "./guest-service.ts";
export { NodeService } from "./service.ts";
