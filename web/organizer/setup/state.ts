/** The contest that is being made, as the node has it; every order is answered when the folder was read anew. */
import { computed, signal } from "@preact/signals";
import type { Making } from "../../../src/api/operations/index.ts";
import { call, type RequestOf } from "../../node.ts";
import { toast } from "../../parts/announce.tsx";
import { resource } from "../../resource.ts";

const reply = resource("making", {});

/** Another contest is to be chosen, though one is open. */
export const isChoosing = signal(false);

/** Undefined: not known yet; null: none is open. */
export const making = computed<Making | null | undefined>(() => reply.value?.making);

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Other hands may have changed the folder meanwhile. */
export async function reloadFromDisk(): Promise<void> {
  try {
    const fresh = await call("making", { fresh: true });
    reply.update(() => fresh);
  } catch {
    // Said by whatever is asked next.
  }
}

/** @returns why it was refused; null: done */
export async function attempt(work: () => Promise<unknown>): Promise<string | null> {
  try {
    await work();
    await reply.reload();
    return null;
  } catch (error) {
    return messageOf(error);
  }
}

/** The same, told in a corner of the page. */
export async function withToast(work: () => Promise<unknown>): Promise<boolean> {
  const fault = await attempt(work);
  if (fault !== null) toast(fault, { tone: "bad" });
  return fault === null;
}

export async function mend(request: RequestOf<"mend">): Promise<void> {
  await withToast(async () => await call("mend", request));
}

export async function change(problem: string, change: RequestOf<"change-problem">["change"]): Promise<boolean> {
  return await withToast(async () => await call("change-problem", { problem, change }));
}

/** Rules that the node mends without an answer, each once a problem. */
export function countFixable({ problems, findings }: Making): number {
  return problems.reduce((sum, problem) => sum + rulesOf(problem.findings), rulesOf(findings));
}

function rulesOf(findings: Making["findings"]): number {
  return new Set(findings.flatMap(({ rule, mend }) => (mend?.type === "button" ? [rule] : []))).size;
}
