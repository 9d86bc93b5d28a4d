/** Versions of the CLICS Contest API, apart from the API itself: every node reads commands that name one. */
export const API_VERSIONS = ["2023-06", "2026-01"] as const;
export type ApiVersion = (typeof API_VERSIONS)[number];
