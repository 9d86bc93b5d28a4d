import type { RecordName } from "./format.ts";

/** Where and why an archive is invalid. */
export interface AuditFault {
  readonly code: string;
  readonly reason: string;
  /** Position of the record in the file. */
  readonly offset: number;
  readonly part: RecordName | "file";
}

/** Ends an audit; never leaves this folder. */
export class Fault extends Error {
  readonly fault: Omit<AuditFault, "offset" | "part">;
  constructor(code: string, reason: string) {
    super(reason);
    this.fault = { code, reason };
  }
}
