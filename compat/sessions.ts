/** Released names of sessions/index.ts. */
export type { LogError as LogFault } from "../protocol/ledger/audit.ts";
export type { ReadAccessError as ReadingFault } from "../protocol/ledger/audit.ts";
export { validateReadAccess as readingFault } from "../protocol/ledger/audit.ts";
export { readableQuestionsOf as lettersOf } from "../sessions/organizing-view.ts";
export { contestStateFor as lifeFor } from "../sessions/guests/view.ts";
export type {
  AdminCommand as Wish,
  AdministrationCommand as LifeCommand,
  AdministrationFailure as LifeFailure,
  AdministrationReply as LifeReply,
  AdministrationView as LifeView,
} from "../sessions/administration/commands.ts";
export type { AdminCommandView as OrderView } from "../sessions/organizing-view.ts";
