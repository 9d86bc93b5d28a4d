export { Guests, type GuestsOptions } from "./guests.ts";
export { GuestServer, type GuestServerOptions, serveGuests } from "./server.ts";
export type { ListedContest } from "../../api/operations/contest-list.ts";
export { loadGuests, type SavedGuests, saveGuests } from "./saved.ts";
export { GuestServers, type StoredContests } from "./servers.ts";
export { DOWNLOADS_FOLDER, type OfferedFile } from "./downloads.ts";
export type { LinkedNode } from "./link-keeper.ts";
export { ChannelRequests } from "./channel-requests.ts";
