/** Registering with a confirmed address, and resetting a forgotten password alone (docs/internals/people.md). */
export { Accounts, type AccountsOptions } from "./accounts.ts";
export { AccountRouter } from "./router.ts";
