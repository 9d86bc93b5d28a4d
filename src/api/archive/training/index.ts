/** Upsolving and virtual participation. This folder runs in a node and, for a static website, in browsers. */
export { problemPageOf, type TrainingOptions } from "./operations.ts";
export type { ContestRecord, PublishedContest, PublishedProblem, Solution } from "./published-contest.ts";
export { TrainingService } from "./service.ts";
export { TRAINEE, TrainingSession } from "./session.ts";
export type { TextStore } from "../../../node/practice/queue/index.ts";
export { sourceReply } from "../../handlers/source-reply.ts";
