export * from "../../../compat/tools-traces.ts";
