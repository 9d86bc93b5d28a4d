export * from "../../compat/web.ts";
