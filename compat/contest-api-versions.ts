export * from "../src/clics/versions/index.ts";
