/** The options of `dikast sage`. */
import type { DaemonOptions } from "../../support/options.ts";

export interface SageOptions extends DaemonOptions {
  readonly contest?: string;
  readonly keys?: string;
  readonly join?: string;
  readonly openAt?: number;
  readonly lead?: number;
  readonly sessionLength?: number;
  readonly clusterSize?: number;
  readonly rehearsal?: true;
  readonly new?: true;
  readonly replace?: true;
  /** When `--replace` last saw that the contest had not started. */
  readonly unusedAt?: number;
  /** The id of the contest that `--replace` has stopped. */
  readonly replaced?: string;
  /** The folder in which the replacement has been prepared, and whether the old contest's teams stay. */
  readonly staged?: { readonly directory: string; readonly keepsRoster: boolean };
  /** A standby's invite has just stored the contest here, so nothing is resumed. */
  readonly isNewStandby?: boolean;
  /** A new contest stays on this network, whatever the options of the process say. */
  readonly startsInRoom?: boolean;
  /** The setup page has opened the contest, and invites people next. */
  readonly isFromPage?: boolean;
  readonly forum?: string;
  readonly verbose?: true;
  readonly stopWithInput?: true;
}
