/** Released names of src/contest-making/index.ts. */
import { ContestSetup } from "../src/setup/contest-setup.ts";
import { aliasMembers } from "./members.ts";

export { SetupError as MakingError } from "../src/setup/errors.ts";
export type { SetupTools as MakingTools } from "../src/setup/tools.ts";
export { ContestSetup as ContestMaker } from "../src/setup/contest-setup.ts";
export { callSetupOperation as answerMaking } from "../src/setup/operations.ts";
export { isSetupOperation as isMakingOperation } from "../src/setup/operations.ts";
export type { RehearsalEvent as RehearsalNews } from "../src/setup/tools.ts";
export * from "../src/setup/index.ts";

aliasMembers(ContestSetup, { mend: "fix" });
