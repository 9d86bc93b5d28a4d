export { Guests, type GuestsOptions } from "./guests.ts";
export { type GuestServer, type GuestServerOptions, serveGuests } from "./server.ts";
export type { GuestServingOperations } from "./guests.ts";
