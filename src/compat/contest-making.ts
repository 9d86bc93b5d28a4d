/** Released names of src/contest-making/index.ts. */
import { ContestSetup } from "../setup/contest-setup.ts";
import { aliasMembers } from "./members.ts";

export { SetupError as MakingError } from "../setup/errors.ts";
export type { SetupTools as MakingTools } from "../setup/tools.ts";
export { ContestSetup as ContestMaker } from "../setup/contest-setup.ts";
export { callSetupOperation as answerMaking } from "../setup/operations.ts";
export { isSetupOperation as isMakingOperation } from "../setup/operations.ts";
export type { RehearsalEvent as RehearsalNews } from "../setup/tools.ts";
export * from "../setup/index.ts";

aliasMembers(ContestSetup, { mend: "fix" });
