export * from "../clics/versions/index.ts";
