import { StartingBackend } from "../servers/page/index.ts";
import { aliasMembers } from "./members.ts";

export { bodyBytes, createServer, isOwnHost } from "../servers/http/index.ts";
export * from "../servers/page/index.ts";
export * from "../servers/guests/index.ts";
export * from "../servers/helpers/index.ts";
export type { SetupPage as MakingPage } from "../servers/page/first-page.ts";

aliasMembers(StartingBackend, { tell: "report" });
