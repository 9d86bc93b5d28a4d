/** What the process of a data directory uses, with all its contests. Rates are averages over the last `intervalMs`. */
export interface ResourceUse {
  readonly intervalMs: number;
  readonly cores: number;
  readonly machineCores: number;
  /** The sum of the processes' resident memory. */
  readonly memoryBytes: number;
  /** False if the system does not show the processor time and memory of the processes that judge. */
  readonly includesSandboxes: boolean;
  readonly diskBytes: number;
  /** False if there were too many files to count them all quickly. */
  readonly isDiskCounted: boolean;
  /** Over TCP, with nodes and browsers. */
  readonly receivedBytesPerSecond: number;
  readonly sentBytesPerSecond: number;
}

/** The settings of one contest's node that can change while it runs. */
export interface ResourceLimits {
  readonly slots: number;
  readonly cacheMib: number;
  /** In Mbit/s. Null if there is none. */
  readonly relayLimit: number | null;
}
