/** The supported versions of the CLICS Contest API. They are separate so that naming one does not load the rest. */
export const API_VERSIONS = ["2023-06", "2026-01"] as const;
export type ApiVersion = (typeof API_VERSIONS)[number];
