export * from "../src/servers/helpers/index.ts";
