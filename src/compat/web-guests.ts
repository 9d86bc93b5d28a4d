export * from "../servers/guests/index.ts";
