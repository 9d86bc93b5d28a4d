/** The exact time and memory of the user's own submissions, which the node measures once the tests are public. */
import { computed } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { poll } from "../../system/clock/index.ts";
import type { Usage } from "../../src/api/operations/solutions.ts";
import { type Resource, resource } from "../resource.ts";
import { isArchived, status, submissions } from "../state/contest.ts";

const POLL_MS = 2_000;

const reply = resource("usage", {});

/** It applies once the results are final, if the tests were secret and their keys have been published since. */
const isAvailable = computed(() => {
  const { final, secrecy } = status.value ?? {};
  const wereSecret = secrecy?.level === "solvers" || secrecy?.level === "organizers";
  return !import.meta.site && !isArchived.value && final === true && wereSecret && secrecy.keys === "published";
});

/** Reloads `measured`, the reply of one of the node's operations, until the node has run all of the programs. */
export function useMeasuring(measured: Resource<unknown>, isMeasuring = false): void {
  useEffect(
    () => (isMeasuring ? poll(() => void (document.hidden || measured.reload()), POLL_MS) : undefined),
    [measured, isMeasuring],
  );
}

/** The time and memory, by submission id. They are read again after each new verdict. */
export function useExactUsage(): Readonly<Record<string, Usage>> {
  const newest = submissions.value?.find(({ verdict }) => verdict !== null)?.submission;
  const { usage = {}, isMeasuring } = (isAvailable.value ? reply.value : null) ?? {};
  useEffect(() => void (reply.isKnown && reply.reload()), [newest]);
  useMeasuring(reply, isMeasuring);
  return usage;
}
