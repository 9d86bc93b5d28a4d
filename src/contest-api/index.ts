export * from "../../compat/contest-api.ts";
