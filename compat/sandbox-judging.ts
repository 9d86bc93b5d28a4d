/** Released names of sandbox/judging/index.ts. */
export { JudgeError as JudgeFault } from "../sandbox/judging/engine.ts";
