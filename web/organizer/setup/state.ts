/** The draft contest. The node reloads its folder before it answers a change. */
import { computed, signal } from "@preact/signals";
import { logFailure } from "../../../system/errors/index.ts";
import type { Setup } from "../../../src/api/operations/index.ts";
import { call, type RequestOf } from "../../node.ts";
import { toast } from "../../parts/announce.tsx";
import { resource } from "../../resource.ts";
import { hello } from "../../state/contest.ts";
import type { Preset } from "../../../protocol/contest/settings/index.ts";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { messageOf } from "../../error-text.ts";

const reply = resource("making", {});

/** Whether suggestions, such as those about a package's style, are shown. */
export const showsStyle = signal(false);

/** With this fragment in its address, a new contest turns guest access on. */
export const WANTS_GUESTS = "#guests";
/** With this one it turns guest access off, which the machine's settings or an earlier visit may have turned on. */
export const REFUSES_GUESTS = "#no-guests";

/** Whether opening registration also turns guest access on. */
export const wantsGuests = signal(true);

const ABOUT_PACKAGING: ReadonlySet<string> = new Set(["accepted-missing", "package-unused"]);

export function isAboutPackaging({ severity, rule }: Setup["findings"][number]): boolean {
  return severity !== "error" && ABOUT_PACKAGING.has(rule);
}

/** A teacher may have written the answers by hand, and has never seen the folders that packaging warnings name. */
export function isSuggestion(finding: Setup["findings"][number]): boolean {
  if (finding.severity === "error") return false;
  return finding.isStyle || (preset.value !== undefined && isAboutPackaging(finding));
}

export function shownFindings(findings: Setup["findings"]): Setup["findings"] {
  return findings.filter((finding) => showsStyle.value || !isSuggestion(finding));
}

/** What the user has chosen and the node has not confirmed yet. The next click builds on it. */
const unsaved = signal<readonly { readonly key: string; readonly value: SettingValue }[]>([]);
let lastSave: Promise<unknown> = Promise.resolve();

type SettingValue = string | readonly string[] | null;

/** Saves take turns, so that the last choice wins. Returns the error message, or null on success. */
export async function saveSetting(key: string, value: SettingValue): Promise<string | null> {
  const request = { key, value };
  unsaved.value = [...unsaved.peek(), request];
  const saving = lastSave.then(async () => await attempt(async () => await call("set-setting", request)));
  lastSave = saving;
  const refused = await saving;
  unsaved.value = unsaved.peek().filter((each) => each !== request);
  return refused;
}

export async function afterSaves(): Promise<void> {
  await lastSave;
}

export function withUnsaved(settings: Setup["settings"]): Setup["settings"] {
  const chosen = unsaved.value.flatMap(({ key, value }) => (value === null ? [] : [[key, value] as const]));
  return { ...settings, ...Object.fromEntries(chosen) };
}

/** Undefined while loading, and null if no draft is open. */
export const setup = computed<Setup | null | undefined>(() => reply.value?.making);

/** A contest that only hides its scoreboard is not a lesson. */
export const preset = computed<Preset | undefined>(() => {
  const settings = setup.value?.settings;
  return settings?.["points_per_test"] === "true" ? (settings["preset"] as Preset | undefined) : undefined;
});

/** Picks up changes that other programs made to the folder. */
export async function reloadFromDisk(): Promise<void> {
  try {
    const fresh = await call("making", { fresh: true });
    reply.update(() => fresh);
  } catch (error) {
    // The next request reports the error.
    logFailure("refresh the draft contest")(error);
  }
}

/** An upload is shown in a dialog, and is not part of the draft yet. */
export const awaitsConfirmation = signal(false);

/** The changes that the node has not finished. An upload is one from its first piece. */
const unfinished = new Set<Promise<string | null>>();

/** Registration must not open without a problem that is still being added. @throws if such a change fails */
export async function untilChanged(): Promise<void> {
  while (unfinished.size > 0) {
    const refused = (await Promise.all(unfinished)).find((each) => each !== null);
    if (refused !== undefined) throw new Error(refused);
  }
  if (awaitsConfirmation.peek()) throw new Error(setupTexts().opening.unconfirmed);
}

/** Returns the error message, or null on success. */
export async function attempt(work: () => Promise<unknown>): Promise<string | null> {
  const outcome: Promise<string | null> = outcomeOf(work).finally(() => unfinished.delete(outcome));
  unfinished.add(outcome);
  return await outcome;
}

/** Like `attempt`, for work that registration does not wait for. */
export async function outcomeOf(work: () => Promise<unknown>): Promise<string | null> {
  try {
    await work();
    // The editor also works on a running contest, which has no draft.
    if (hello.peek()?.state !== "contest") await reply.reload();
    return null;
  } catch (error) {
    return messageOf(error);
  }
}

/** Like `attempt`, but shows the error as a toast. */
export async function withToast(work: () => Promise<unknown>): Promise<boolean> {
  const fault = await attempt(work);
  if (fault !== null) toast(fault, { tone: "bad" });
  return fault === null;
}

// tidy-allow: the released name of the operation and of the field
const FIX = "mend";

export function fixOf(finding: Setup["findings"][number]) {
  return finding[FIX];
}

export async function applyFix(request: RequestOf<typeof FIX>): Promise<void> {
  await withToast(async () => await call(FIX, { ...request, skipsStyle: !showsStyle.value }));
}

export async function change(problem: string, change: RequestOf<"change-problem">["change"]): Promise<boolean> {
  return await withToast(async () => await call("change-problem", { problem, change }));
}

/** Counts the automatic fixes, once per rule and problem. */
export function countFixable({ problems, findings }: Setup): number {
  return problems.reduce((sum, problem) => sum + rulesOf(problem.findings), rulesOf(findings));
}

function rulesOf(findings: Setup["findings"]): number {
  return new Set(shownFindings(findings).flatMap((each) => (fixOf(each)?.type === "button" ? [each.rule] : []))).size;
}
