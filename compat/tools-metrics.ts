export * from "../src/servers/integrations/metrics/index.ts";
