export * from "../servers/integrations/rest/index.ts";
