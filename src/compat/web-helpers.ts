export * from "../servers/helpers/index.ts";
