export * from "../src/servers/guests/index.ts";
