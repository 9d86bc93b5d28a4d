export * from "../servers/integrations/index.ts";
