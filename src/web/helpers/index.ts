export * from "../../../compat/web-helpers.ts";
