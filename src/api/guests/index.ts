export * from "../../../compat/api-guests.ts";
