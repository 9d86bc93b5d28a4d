export * from "../../compat/contest-making.ts";
