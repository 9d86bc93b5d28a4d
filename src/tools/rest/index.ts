export * from "../../../compat/tools-rest.ts";
