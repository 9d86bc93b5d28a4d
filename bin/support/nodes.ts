/** Finds a team or a machine by what the user typed. */
import type { RegistrationView } from "../../sage/index.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import { findNamed, type Named } from "../../protocol/model/find-named.ts";
import { ask } from "./api.ts";
import type { SharedOptions } from "./options.ts";
import { CommandError, EXIT_USAGE, printable } from "./output.ts";

/** @throws CommandError unless exactly one matches */
export function oneNamed<T extends Named>(
  all: readonly T[],
  text: string,
  noun: string,
  ifNone?: `DIKAST_${string}`,
): T {
  const refuse = (code: `DIKAST_${string}`, message: string): Error =>
    new CommandError(code === "DIKAST_NOT_FOUND" ? (ifNone ?? code) : code, printable(message), EXIT_USAGE);
  return findNamed(all, text, { noun, refuse });
}

export async function registrationsOf(options: SharedOptions): Promise<readonly RegistrationView[]> {
  return (await ask(options, { type: "registrations" })).registrations;
}

export interface NamedNode {
  readonly node: NodeId;
  readonly displayName: string;
}

/** A registered node, or one of `others`. @throws CommandError unless exactly one matches */
export async function nodeNamed(
  options: SharedOptions,
  text: string,
  others: readonly NamedNode[] = [],
): Promise<NamedNode> {
  const names = new Map([...others, ...(await registrationsOf(options))].map((each) => [each.node, each.displayName]));
  const all = [...names].map(([id, name]) => ({ id, name }));
  const { id, name } = findNamed(all, text, {
    noun: "registered node",
    refuse: (_, message) => new CommandError("DIKAST_UNKNOWN_NODE", printable(message)),
  });
  return { node: id, displayName: name };
}

/** As {@link nodeNamed}; also another sage of the contest. */
export async function nodeOrSageNamed(options: SharedOptions, text: string): Promise<NamedNode> {
  const { peers } = await ask(options, { type: "peers" });
  const sages = peers.flatMap(({ peer, role, displayName, machineName }) =>
    role === "sage"
      ? [{ node: peer, displayName: machineName?.toLowerCase() === text.toLowerCase() ? machineName : displayName }]
      : [],
  );
  return await nodeNamed(options, text, sages);
}
