/** The parts of a guest's client that its requests and its events both use. */
import type { Account } from "./account.ts";
import type { Decrypter } from "./decrypting.ts";
import type { Granter } from "./granting.ts";
import type { Hosts } from "./hosts.ts";
import type { GuestOutbox } from "./outbox.ts";
import type { Pacing } from "./pacing.ts";
import type { Statements } from "./statements.ts";
import type { GuestStore } from "./store.ts";
import type { CheckedVerdicts } from "./verdicts.ts";

export interface GuestParts {
  readonly store: GuestStore;
  readonly hosts: Hosts;
  readonly outbox: GuestOutbox;
  readonly account: Account;
  readonly decrypter: Decrypter;
  readonly statements: Statements;
  readonly pacing: Pacing;
  /** Undefined if verdicts are not verified. */
  readonly verdicts: CheckedVerdicts | undefined;
  readonly granter: Granter;
  readonly isPaged: boolean;
}
