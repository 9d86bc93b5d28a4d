export * from "../../../compat/web-guests.ts";
