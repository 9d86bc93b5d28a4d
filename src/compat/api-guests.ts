export { type GuestCall, GuestService as GuestDesk, type ProblemFile as GuestFile } from "../api/service/index.ts";
