/** Runs the operations of `../operations` for a node's owner and for its guests, and sends them events. */
export {
  inviteOf,
  type ServiceNode,
  type ServiceOptions,
  type TeamClient,
  type TeamLogin,
} from "../handlers/node-info.ts";
export { type GuestCall, GuestService, isLargeOperation } from "./guest-service.ts";
export { NodeService, type ProblemFile } from "./service.ts";
export { distributionOf } from "../../node/packing/index.ts";
export { readFolderRoster } from "../../node/roster/index.ts";
export { previewOf, readUpload, type RosterUpload, rowsToImport } from "../handlers/roster.ts";
export { isHeldInRoom, isRoomPreset, presetIn, presetOfFolder } from "../handlers/classroom.ts";
export { sourceText } from "../handlers/printing.ts";
export { askMachine } from "../handlers/machine.ts";
export { nodeAddresses } from "../handlers/addresses.ts";
export { precautionsOf } from "../live/standbys.ts";
export { Activity } from "../handlers/activity.ts";
export { undeliveredAt } from "../handlers/undelivered.ts";
export { type Offer, offerIn } from "../handlers/carriers.ts";
export { majorityFor } from "../handlers/majority.ts";
export { isForMembersOnly } from "../handlers/membership.ts";
export type { Partners } from "./partners.ts";
