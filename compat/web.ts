import { StartingBackend } from "../src/servers/page/index.ts";
import { aliasMembers } from "./members.ts";

export { bodyBytes, createServer, isOwnHost } from "../src/servers/http/index.ts";
export * from "../src/servers/page/index.ts";
export * from "../src/servers/guests/index.ts";
export * from "../src/servers/helpers/index.ts";
export type { SetupPage as MakingPage } from "../src/servers/page/first-page.ts";

aliasMembers(StartingBackend, { tell: "report" });
