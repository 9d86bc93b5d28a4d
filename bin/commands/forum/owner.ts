/** The commands of a forum's owner. They work whether or not the forum is running, and take effect at once. */
import { mkdir, readdir, rm } from "node:fs/promises";
import path from "node:path";
import type { Command } from "commander";
import { currentTime } from "../../../system/clock/index.ts";
import { parseNodeId } from "../../../protocol/model/index.ts";
import { changeRules, ForumSite, ForumStore, readRules } from "../../../src/servers/forum/index.ts";
import { exists, writeAtomic } from "../../../system/files/index.ts";
import { contestAmong } from "../../support/listed-contest.ts";
import {
  CommandError,
  counted,
  print,
  printable,
  printJson,
  printNote,
  table,
  usageError,
} from "../../support/output.ts";

const ANYONE = "anyone";

interface Output {
  readonly json?: true;
}

export function registerOwnerCommands(forum: Command): void {
  const command = (name: string, description: string): Command =>
    forum
      .command(name)
      .description(description)
      .argument("<folder>", "the forum's folder")
      .option("--json", "print JSON Lines");
  const ORGANIZER = `the node id that \`dikast init\` prints on the organizer's machine, or ${ANYONE}`;
  command("allow", "let an organizer post contests")
    .argument("<organizer>", ORGANIZER)
    .argument("[note]", "who that is, for your own list")
    .action(allow);
  command("deny", "take away the right to post; entries stay until you remove them")
    .argument("<organizer>", ORGANIZER)
    .action(deny);
  command("list", "list who may post, and the entries").action(list);
  command("remove", "remove a contest, and refuse its further posts")
    .argument("<contest>", "the contest's name, or the start of its id")
    .option("--undo", "list it again; give the start of its id")
    .action(remove);
  command("site", "write the forum's page, calendar and directory as static files")
    .argument("<out>", "the folder to write to")
    .action(writeSite);
}

export async function loadForum(folder: string): Promise<ForumStore> {
  await requireForum(folder);
  return await ForumStore.load(folder, (file, reason) =>
    printNote(`warning: ${file} is left out: ${printable(reason)}\n`),
  );
}

async function requireForum(folder: string): Promise<void> {
  if (await exists(path.join(folder, "forum.json"))) return;
  throw usageError(`${folder} is not a forum's folder; \`dikast forum serve\` creates one`);
}

function organizerIn(text: string): string {
  if (text === ANYONE || parseNodeId(text) !== undefined) return text;
  throw usageError(`"${printable(text)}" is neither a node id nor "${ANYONE}"`);
}

async function allow(folder: string, given: string, note: string | undefined, { json }: Output): Promise<void> {
  const organizer = organizerIn(given);
  if (!json && !(await exists(path.join(folder, "forum.json")))) printNote(`creating a forum in ${folder}\n`);
  await changeRules(folder, ({ allowed, denied }) =>
    organizer === ANYONE
      ? { isOpen: true }
      : {
          allowed: { ...allowed, [organizer]: note ?? allowed[organizer] ?? "" },
          denied: denied.filter((id) => id !== organizer),
        },
  );
  if (json) printJson({ type: "forum-allowed", organizer });
  else print(`${organizer} may post now`);
}

async function deny(folder: string, given: string, { json }: Output): Promise<void> {
  const organizer = organizerIn(given);
  await requireForum(folder);
  await changeRules(folder, ({ allowed, denied }) => {
    if (organizer === ANYONE) return { isOpen: false };
    const { [organizer]: _note, ...others } = allowed;
    return { allowed: others, denied: [...new Set([...denied, organizer])] };
  });
  if (json) printJson({ type: "forum-denied", organizer });
  else
    print(
      organizer === ANYONE
        ? "only the organizers that you have allowed may post now"
        : `${organizer} may no longer post`,
    );
}

async function list(folder: string, { json }: Output): Promise<void> {
  const store = await loadForum(folder);
  const { isOpen, allowed, denied, removed } = store.rules;
  const contests = store.listed().map(({ listed, creator }) => ({ ...listed, creator }));
  const announced = store
    .announced(currentTime())
    .map(({ id, name, startsAt, creator }) => ({ id, name, startsAt, creator }));
  if (json) return printJson({ type: "forum-list", ...store.rules, contests, announced });
  const rows = [
    ...(isOpen ? [["allowed", ANYONE]] : []),
    ...Object.entries(allowed).map(([id, note]) => ["allowed", id, printable(note)]),
    ...denied.map((id) => ["denied", id]),
    ...contests.map(({ contest, name, creator }) => ["listed", creator, `${contest.slice(0, 12)} ${printable(name)}`]),
    ...announced.map(({ id, name, creator }) => ["announced", creator, `${id.slice(0, 12)} ${printable(name)}`]),
    ...removed.map((contest) => ["removed", "", contest.slice(0, 12)]),
  ];
  print(rows.length === 0 ? "this forum has no organizers and no entries yet" : table(rows));
}

async function remove(
  folder: string,
  wanted: string,
  { json, undo }: Output & { readonly undo?: true },
): Promise<void> {
  const store = await loadForum(folder);
  const all = undo
    ? readRules(folder).removed.map((id) => ({ id, name: id.slice(0, 12) }))
    : [
        ...store.listed().map(({ listed }) => ({ id: listed.contest, name: listed.name })),
        ...store.announced(currentTime()),
      ];
  const { id, name } = contestAmong(all, wanted, undo ? "removed contest" : "contest");
  await changeRules(folder, ({ removed }) => ({
    removed: undo ? removed.filter((each) => each !== id) : [...removed, id],
  }));
  if (json) printJson({ type: undo ? "forum-restored" : "forum-removed", contest: id });
  else print(undo ? `${name} may be listed again` : `removed ${printable(name)} (${id.slice(0, 12)})`);
}

async function writeSite(folder: string, out: string, { json }: Output): Promise<void> {
  const store = await loadForum(folder);
  const site = new ForumSite(store.rules.title, store.listed(), currentTime(), store.announced(currentTime()));
  await mkdir(out, { recursive: true });
  const before = await readdir(out);
  const foreign = before.includes("forum.js") ? undefined : site.names().find((name) => before.includes(name));
  if (foreign !== undefined)
    throw new CommandError(
      "DIKAST_FILE_EXISTS",
      `${path.join(out, foreign)} is not from an earlier run of this command; choose another folder`,
    );
  for (const name of site.names().toReversed()) await writeAtomic(path.join(out, name), site.file(name)?.body ?? "");
  // A page that is left over would still show a contest that was removed.
  const stale = before.filter((name) => /^page-\d+\.html$/.test(name) && !site.names().includes(name));
  if (before.includes("forum.js")) for (const name of stale) await rm(path.join(out, name));
  const { length } = store.listed();
  if (json) printJson({ type: "forum-site", folder: out, contests: length });
  else print(`wrote ${counted(length, "contest")} to ${out}; upload that folder to any web server`);
}
