/**
 * The organizer's side as one sans-IO machine per sage: registration, the admitted set that sages gossip, the member
 * list that a majority of them signs, the beacon's reveals, the start (protocol.md §2, §3).
 *
 * ```ts
 * const sage = restoreSage(config, recordsOfTheStore);
 * for (const effect of handleSageEvent(sage, { type: "started", at }).effects) carryOut(effect);
 * ```
 */
export { beaconChain, tipOf } from "./beacon-chain.ts";
export { claimedExpiryOf, expiringToken, expiryOf } from "./expiring-token.ts";
export { inheritedRegistrations, restoredAdmission } from "./inherited.ts";
export { LOGIN_DROPPED } from "./registration.ts";
export type {
  RegistrationView,
  SageCommand,
  SageConfig,
  SageEffect,
  SageEvent,
  SageNotice,
  SageReply,
} from "./types.ts";
export {
  createSage,
  handleSageEvent,
  restoreSage,
  type SageState,
  SAGE_RECORDS,
  type SageView,
  stepSage,
  viewOfSage,
} from "./machine.ts";
export { RESCHEDULE_TIMER, setSageClock } from "./schedule.ts";
export { SAGE_KINDS } from "./routes.ts";
export { type Appointment, signKeyReplacement, signStandby, signTakeover } from "./appointments.ts";
