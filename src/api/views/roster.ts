/** The organizer's roster. */
import type {
  Details,
  Disclosed,
  ImportQuestion,
  ListedRows,
  RosterColumn,
  RosterRow,
} from "../../classroom/rules/roster/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";

export interface RosterTeam extends Details {
  readonly id: NodeId;
  readonly name: string;
  /** Null for a team that registered itself. */
  readonly username: string | null;
  /** Also null if dikast did not generate it. */
  readonly password: string | null;
  /** A team that joined by name in a browser signs in with its name and this password. */
  readonly guestPassword?: string;
  /** Another team's name that looks the same. */
  readonly lookAlike: string | null;
  /** Its place and its own rows in the list that it was imported from. */
  readonly listed: (ListedRows & { readonly position: number }) | null;
}

/** What importing some files would do, or did. */
export interface RosterPreview {
  readonly added: number;
  readonly updated: number;
  /** The first teams. An empty password will be generated, or stays as it is. */
  readonly rows: readonly RosterRow[];
  /** What was guessed, skipped or changed, in full sentences. */
  readonly notes: readonly string[];
  /** What the import makes public and what it ranks separately, in full sentences. */
  readonly disclosure: readonly string[];
  /** The same as data, for the page to translate. */
  readonly disclosed?: Disclosed | undefined;
  /** The rows that need an answer before anything is saved. */
  readonly questions: readonly ImportQuestion[];
  /** How a class list was read. Null for DOMjudge's files. */
  readonly table: {
    readonly headings: readonly string[] | null;
    readonly columns: readonly RosterColumn[];
    readonly sample: readonly (readonly string[])[];
    readonly sheets: readonly string[];
    readonly sheet: string;
  } | null;
  /** The code page that was used, or null for Unicode. */
  readonly encoding: string | null;
}
