export * from "../clics/index.ts";
