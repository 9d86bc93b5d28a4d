export * from "../src/servers/integrations/tokens/index.ts";
