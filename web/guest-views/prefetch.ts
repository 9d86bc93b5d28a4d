/** Loads ahead what a class needs to keep working while its only host is off. */
import { effect } from "@preact/signals";
import { logFailure } from "../../system/errors/index.ts";
import { isClass } from "../state/classroom.ts";
import { hello, isClosed, problems } from "../state/contest.ts";
import { guest } from "../state/guest.ts";
import { pageOf } from "../state/pages.ts";

/** The problem that the pupil opens comes first, and a class does not ask all at once. */
const DELAY_MS = 1_000;

/** Call once at startup. */
export function prefetch(): void {
  effect(() => {
    if (hello.value === null || isClosed.value) return;
    if (!isClass.value && guest.value?.status.value.others.length !== 0) return;
    const missing = (problems.value ?? []).filter(({ id, state }) => state === "open" && !pageOf(id).isKnown);
    const load = async (): Promise<void> => {
      for (const { id } of missing) if (!pageOf(id).isKnown) await pageOf(id).reload();
      await Promise.all([import("../views/problem.tsx"), import("../contestant-parts.ts")]);
    };
    const timer = setTimeout(
      () => void load().catch(logFailure("preload the problems")),
      DELAY_MS * (0.5 + Math.random()),
    );
    return () => clearTimeout(timer);
  });
}
