/** The types that a guest's browser needs. They are derived from `guest-table.ts`; this file has no code. */
import type { GUEST_OPERATIONS } from "./guest-table.ts";
import type { TypesOf } from "./operation.ts";

export type { GuestHost } from "../views/index.ts";

export type GuestOperations = TypesOf<typeof GUEST_OPERATIONS>;
export type GuestRequestOf<Name extends keyof GuestOperations> = GuestOperations[Name]["request"];
export type GuestReplyOf<Name extends keyof GuestOperations> = GuestOperations[Name]["reply"];
