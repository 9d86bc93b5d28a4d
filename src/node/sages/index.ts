/**
 * Requests between sages, outside the protocol's messages: the contest's secrets for a new sage, the state of a
 * hand-over, the organizers' shared notes (`../desk`), and a machine's condition. Only holders of a seat get an answer.
 *
 * ```ts
 * await serveSages(host, contest, source);
 * const credentials = await askForCredentials(host, contest, sage);
 * ```
 */
export { type Appointment, signStandby, signTakeover } from "../../../sage/index.ts";
export { askAround, askAsNewcomer, type Search } from "./newcomer.ts";
export { askForSuccessor, serveAsSuccessor } from "./successor.ts";
export {
  askForCondition,
  askForName,
  askForCredentials,
  askForFinalRounds,
  askForProgress,
  askForStatus,
  askToGiveBack,
  type Credentials,
  type MachineCondition,
  type OtherMachine,
  type Progress,
  PROGRESS_FACTS_MAX,
  ROUNDS_ASKED_MAX,
  type SageSource,
  type SageStatus,
  serveSages,
} from "./exchange.ts";
