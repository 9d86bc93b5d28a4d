export * from "../servers/integrations/metrics/index.ts";
