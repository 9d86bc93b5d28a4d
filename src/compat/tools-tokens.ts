export * from "../servers/integrations/tokens/index.ts";
