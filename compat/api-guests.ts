export { type GuestCall, GuestService as GuestDesk, type ProblemFile as GuestFile } from "../src/api/service/index.ts";
