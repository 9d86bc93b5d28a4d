/**
 * Contestants who have only a browser.
 *
 * - `node bench/guests.ts`: 200 guests at five hosts, one of which is killed (`guests/several-hosts.ts`).
 * - `node bench/guests.ts --one-laptop`: 60 guests at one machine, which also judges them (`guests/one-laptop.ts`).
 */
await (process.argv.includes("--one-laptop") ? import("./guests/one-laptop.ts") : import("./guests/several-hosts.ts"));
