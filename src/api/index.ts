export * from "../../compat/api.ts";
