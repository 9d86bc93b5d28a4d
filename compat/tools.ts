export * from "../src/servers/integrations/index.ts";
