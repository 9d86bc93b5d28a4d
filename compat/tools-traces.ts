export * from "../src/servers/integrations/traces/index.ts";
