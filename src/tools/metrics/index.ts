export * from "../../../compat/tools-metrics.ts";
