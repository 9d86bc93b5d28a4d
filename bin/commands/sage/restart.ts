/** Handles what has changed since a sage's first start, on the command line and in the contest's folder. */
import { rm } from "node:fs/promises";
import path from "node:path";
import { withAssumed } from "../../../protocol/contest/settings/index.ts";
import { openManifest } from "../../../protocol/model/index.ts";
import { SETTINGS, type Settings } from "../../../src/node/config/index.ts";
import { fastVerifier } from "../../../src/node/identity/index.ts";
import {
  changesSince,
  type ContestChange,
  keepAppearance,
  moveSage,
  openContestSource,
  type OrganizedContest,
  REPLACED_FILE,
} from "../../../src/node/organizer/index.ts";
import { keepInitialGhosts, type RunningNode } from "../../../src/node/runtime/index.ts";
import { readContest } from "../../../problems/packages/index.ts";
import { printable, printJson, printNote, styled } from "../../support/output.ts";
import { commandLine } from "../../../system/platform/index.ts";

/** Applies `--listen` and `--announce` on every start. Port 0 keeps the port that was picked the first time. */
export async function withRequestedAddresses(
  { dataDirectory, listen, announce }: Settings,
  organized: OrganizedContest,
): Promise<OrganizedContest> {
  const wanted = listen === SETTINGS.listen.fallback || isAmong(listen, organized.listen) ? undefined : listen;
  const advertised = organized.addresses ?? addressesIn(organized);
  const announced = announce.length === 0 || isAmong(announce, advertised) ? undefined : announce;
  if (wanted === undefined && announced === undefined) return organized;
  const moved = await moveSage(dataDirectory, organized, { listen: wanted, announce: announced });
  printNote(
    `this sage is now at ${(moved.addresses ?? []).join(", ")}. Give everyone the new invite: a registered node finds the sage automatically only if the sage can dial it or one of its peers\n`,
  );
  return moved;
}

function isAmong(wanted: readonly string[], kept: readonly string[]): boolean {
  const isKept = (address: string): boolean =>
    kept.some((each) => each === address || (address.endsWith("/tcp/0") && each.startsWith(address.slice(0, -1))));
  return wanted.length === kept.length && wanted.every(isKept);
}

function addressesIn({ contest, manifest, seat }: OrganizedContest): readonly string[] {
  const sages = openManifest(fastVerifier, contest, manifest)?.sages ?? [];
  return sages.find(({ id }) => id === seat)?.addresses ?? [];
}

export interface ComparedSource {
  readonly source: string;
  readonly keys: string | undefined;
  readonly organized: OrganizedContest;
  readonly overrides: Parameters<typeof changesSince>[0]["overrides"];
}

/** Reports where the folder differs from the signed contest. An unreadable folder only causes a warning. */
export async function reportChanges(
  node: RunningNode,
  { source, keys, organized, overrides }: ComparedSource,
  json: boolean,
): Promise<void> {
  const manifest = node.manifest();
  if (manifest === null) return;
  const work = path.join(node.settings.dataDirectory, "contest-source");
  try {
    const opened = await openContestSource(source, work, keys);
    const read = opened.type === "folder" ? await readContest(opened.directory) : opened.contest;
    const contest = withAssumed(read, organized.keptDefaults);
    await keepAppearance(node.settings.dataDirectory, contest);
    await node.organizing.divisionChoices.share();
    const { files = {}, folderNames, problemKeys } = organized;
    // A pack that was installed or removed since the start is not a change of the contest's files.
    const languages = [
      ...node.profile.languages.filter((id) => !node.profile.packs?.some(({ language }) => language === id)),
      ...(manifest.packs ?? []).map(({ language }) => language),
    ];
    const { dataDirectory } = node.settings;
    const replaced = REPLACED_FILE.read(dataDirectory);
    const signed = { dataDirectory, manifest, files, folderNames, replaced, problemKeys };
    const changes = await changesSince({ ...signed, contest, languages, overrides });
    // The ghosts name the signed problems, so they follow the folder only while it has those.
    if (changes.length === 0 && !("entries" in contest)) {
      await keepInitialGhosts(contest, node.settings.dataDirectory);
      await node.organizing.ghosts.share();
    }
    if (changes.length === 0) return;
    if (json) printJson({ type: "folder-changed", source, changes });
    else printNote(changesText(source, changes, node.state.live !== null));
  } catch (error) {
    printNote(`${source} cannot be compared with the contest: ${(error as Error).message}\n`);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

function changesText(source: string, changes: readonly ContestChange[], hasStarted: boolean): string {
  const lines = changes.map(({ setting, before, after, remedy }) => {
    const how =
      remedy === null ? "" : styled("dim", `  (${remedy.replace(" DIR ", () => ` ${commandLine([source])} `)})`);
    return `  ${printable(setting)}: ${printable(before)} → ${printable(after)}${how}`;
  });
  const head = `${source} has changed since the contest was created. The contest is signed, so these changes do not apply:`;
  const tail = `To use the folder as it is now, repeat this command with ${hasStarted ? "--new. Everyone then needs the new invite" : "--replace. Everyone stays registered"}.`;
  return `\n${styled("yellow", head)}\n${lines.join("\n")}\n${tail}\n\n`;
}
