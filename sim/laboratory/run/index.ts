/** One run of a study, by the production machines. */
export {
  type Behaviour,
  type ClusterLoad,
  type Extension,
  NO_EXTENSION,
  type OwnMeasure,
  type OwnRole,
  type OwnScheduler,
  type RoleContext,
  type RunView,
  type SchedulerContext,
  type SubmissionRecord,
  type Task,
} from "./extension.ts";
export { type Outcome, perform, type RunListeners, type Surroundings } from "./run.ts";
export type { NodeTraffic } from "./traffic.ts";
