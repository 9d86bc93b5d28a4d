export * from "../../compat/tools.ts";
