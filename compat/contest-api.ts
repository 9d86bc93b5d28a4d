export * from "../src/clics/index.ts";
