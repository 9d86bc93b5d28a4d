/** Erases a person from the classes, and from every contest and list of the data directory. */
import { existsSync, globSync } from "node:fs";
import { rm } from "node:fs/promises";
import path from "node:path";
import { FILE_ERRORS, logRoutine } from "../../../system/errors/index.ts";
import { assertComplete, eraseWork, maskName } from "../../api/classes/index.ts";
import type { Erasure } from "../../api/views/index.ts";
import { loginKeysOf, matchPeople, ROSTER_FILE, rosterCsv, type RosterRow } from "../rules/roster/index.ts";
import { writeAtomic } from "../../../system/files/index.ts";
import { clearReplaced } from "../../../system/files/replaced/index.ts";
import {
  everyoneIn,
  isErased,
  isPerson,
  type Mentions,
  mentionsIn,
  newId,
  personBehind,
  put,
  readRegistry,
  refuse,
  type Registry,
  saveEdit,
} from "../store/index.ts";
import { erasePractice } from "../practice/index.ts";
import { contestsIn, type KnownContest, RESTORED_FOLDER } from "../../node/config/index.ts";
import { prepareVerifiers, readFolderRoster, withVerifier } from "../../node/roster/index.ts";
import type { RunningNode } from "../../node/runtime/index.ts";
import { DRAFTS_FILE, REPLACED_FOLDER } from "../../setup/drafts/index.ts";
import { type ClassHost, gradedContests, nameOf, saveGrades } from "./contests.ts";

/** `id` is a person's, or the team's of someone who joined without a login. @throws TeamError */
export async function erasePerson(
  host: ClassHost,
  { id, name }: { readonly id: string; readonly name: string },
  isPreview: boolean,
): Promise<Erasure> {
  const { root } = host.options;
  const registry = readRegistry(root);
  const holders = contestsWith(root, registry, id);
  const { contests } = await gradedContests(host, ({ contest }) => holders.has(contest));
  const attended = contests.flatMap(({ known, grades }) => {
    const teams = grades.teams.filter(({ team, person }) => (personBehind(registry, team, person)?.id ?? team) === id);
    return teams.length === 0 ? [] : [{ known, teams }];
  });
  const lists = await listsWith(root, registry, id);
  const erasure = {
    name,
    contests: attended.map(({ known }) => nameOf(known)),
    namedIn: attended
      .filter(({ teams }) => teams.some(({ isNameless }) => !isNameless))
      .map(({ known }) => nameOf(known)),
    files: [
      ...lists.flatMap(({ file, isOurs }) => (isOurs ? [] : [file])),
      ...attended.map(({ known }) => path.join(known.directory, "damaged")).filter(existsSync),
      ...[path.join(root, RESTORED_FOLDER), path.join(root, "downloads", "dikast.dikast-backup")].filter(existsSync),
    ],
  };
  if (isPreview) return erasure;
  // A contest also remembers someone who left its class before the start.
  const person = registry.people.get(id);
  const classes = isPerson(person) ? person.places : {};
  const teamsIn = new Map(attended.map(({ known, teams }) => [known.contest, teams.map(({ team }) => team)]));
  const affected = [...holders.values()].filter(
    ({ known: { contest }, mentions }) =>
      mentions !== undefined || teamsIn.has(contest) || Object.hasOwn(classes, registry.contests.get(contest) ?? ""),
  );
  // This comes first, because nothing has her name afterwards.
  const faults: string[] = [];
  for (const { known } of affected.filter((each) => each.mentions?.hasComments ?? teamsIn.has(each.known.contest)))
    await host.opener
      .withNode(known, async (node) => await maskName(node, name, teamsIn.get(known.contest) ?? []))
      .catch((error: unknown) =>
        faults.push(`comments in ${nameOf(known)} keep the name (${(error as Error).message})`),
      );

  // Any replaced export or list can name the person.
  await clearReplaced(root);
  for (const { file, others } of lists.filter(({ isOurs }) => isOurs))
    await (others.length === 0 ? rm(file, { force: true }) : writeAtomic(file, rosterCsv(others), { mode: 0o600 }));
  await saveEdit(root, (latest) => {
    const erased = latest.people.has(id) ? id : newId();
    if (erased !== id) latest.teams.set(id, erased);
    put(latest.people, { id: erased, revision: 0, mergedInto: null });
    for (const { known } of affected) latest.erasing.add(known.contest);
  });
  faults.push(...(await finishErasing(host)));
  // Changing the rosters may have kept further copies.
  await clearReplaced(root);
  if (faults.length > 0) throw refuse("DIKAST_FAILURE", faults.join("; "));
  return erasure;
}

interface Holder {
  readonly known: KnownContest;
  readonly mentions: Mentions | undefined;
}

/** The contests of all classes, without those that are known to hold nothing of her. */
function contestsWith(root: string, registry: Registry, id: string): ReadonlyMap<string, Holder> {
  const merged = [...registry.people].flatMap(([other, entry]) => (isPerson(entry) ? [] : [other]));
  const ids = [id, ...[...merged, ...registry.teams.keys()].filter((of) => personBehind(registry, of)?.id === id)];
  const holders = contestsIn(root)
    .filter(({ contest }) => registry.contests.has(contest))
    .map((known) => ({ known, mentions: mentionsIn(known) }))
    .filter(({ mentions }) => mentions === undefined || ids.some((own) => mentions.ids.includes(own)));
  return new Map(holders.map((holder) => [holder.known.contest, holder]));
}

/** Also completes an erasure that was interrupted, or made on another machine. Returns what could not be done. */
export async function finishErasing({ options: { root }, opener }: ClassHost): Promise<readonly string[]> {
  await erasePractice(root);
  const { erasing } = readRegistry(root);
  const faults: string[] = [];
  for (const known of erasing.size === 0 ? [] : contestsIn(root).filter(({ contest }) => erasing.has(contest))) {
    try {
      await opener.withNode(known, eraseIn);
      await noteErased(root, known.contest);
    } catch (error) {
      const { message } = error as Error;
      faults.push(`${nameOf(known)} may still have an erased person's work (${message}); the grade book tries again`);
    }
  }
  return faults;
}

/** The same for one open contest. @throws ApiError if it still lacks records, which may be an erased person's */
export async function finishErasingIn(root: string, node: RunningNode): Promise<void> {
  await erasePractice(root);
  await eraseIn(node);
  await noteErased(root, node.contest);
}

async function noteErased(root: string, contest: string): Promise<void> {
  const erased = [...readRegistry(root).people.values()].filter(isErased);
  const erasedAt = erased.reduce((last, { revision }) => Math.max(last, revision), 0);
  // This can be months after the erasure, and no one has agreed to lose the copies that were made since.
  await clearReplaced(root, erasedAt);
  await saveEdit(root, (latest) => latest.erasing.delete(contest));
}

async function eraseIn(node: RunningNode): Promise<void> {
  const { access, classLink, roster } = node.organizing;
  await classLink.follow();
  const erased = (await roster.teams()).flatMap((team) => (team.isErased === true ? [team.id] : []));
  // Before the start, an erasure or a reset drops the whole team, so nothing says whose drafts and addresses these are.
  const teams = [...erased, ...roster.droppedKeys(), ...access.erasedVisitors()];
  await node.organizing.desk.erase(teams);
  await saveGrades(node, false);
  await eraseWork({ node, dataDirectory: node.settings.dataDirectory }, teams);
  // The rest of the repair may bring back more of their work.
  assertComplete(node);
}

interface List {
  readonly file: string;
  /** True for a draft's list inside the data directory. The user's own files are never changed. */
  readonly isOurs: boolean;
  readonly others: readonly RosterRow[];
}

async function listsWith(root: string, registry: Registry, id: string): Promise<readonly List[]> {
  const contests = contestsIn(root);
  const sources = [...(DRAFTS_FILE.read(root) ?? []), ...contests.flatMap(({ source }) => source ?? [])];
  const ungrouped = contests.flatMap(({ contest, directory }) => (registry.contests.has(contest) ? [] : [directory]));
  const people = everyoneIn(registry).map((person) => ({ ...person, keys: loginKeysOf(withVerifier(person)) }));
  const replaced = sources.flatMap((cwd) =>
    globSync(`${REPLACED_FOLDER}/${ROSTER_FILE}-*`, { cwd }).map((name) => path.join(cwd, name)),
  );
  const lists: List[] = [];
  for (const folder of new Set([...sources, ...replaced, ...ungrouped])) {
    const file = path.join(folder, ROSTER_FILE);
    const list = await readFolderRoster(folder).catch(logRoutine(FILE_ERRORS, "read a class list", null));
    // A list that cannot be read may have the name too, so the user is told that it stays.
    if (list === null) lists.push({ file, isOurs: false, others: [] });
    const rows = list?.rows ?? [];
    await prepareVerifiers(rows);
    const matches = matchPeople(
      people,
      rows.map((row) => ({ ...row, keys: loginKeysOf(withVerifier(row)) })),
      () => true,
    );
    const at = matches.findIndex((match) => match?.known.id === id);
    if (at < 0) continue;
    const isInside = folder.startsWith(path.resolve(root) + path.sep) && !ungrouped.includes(folder);
    const isOurs = isInside && matches[at]?.by !== "order";
    lists.push({ file, isOurs, others: rows.toSpliced(at, 1) });
  }
  return lists;
}
