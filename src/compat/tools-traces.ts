export * from "../servers/integrations/traces/index.ts";
