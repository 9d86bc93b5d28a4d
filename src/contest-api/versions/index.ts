export * from "../../../compat/contest-api-versions.ts";
