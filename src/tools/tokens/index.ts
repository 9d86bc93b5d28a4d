export * from "../../../compat/tools-tokens.ts";
