/** Keeps a contest that not everyone may join from being read by strangers. */
export { isForClassListOnly } from "./class-list.ts";
export { ReaderGate } from "./gate.ts";
export { OtherVersions } from "./other-versions.ts";
export { needsMembership } from "./members-only.ts";
export { Readers } from "./readers.ts";
export { shutOutWarning } from "./shut-out.ts";
