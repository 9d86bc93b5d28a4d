/** Finds, verifies and reads what a backup copies. Nothing here writes to the data directory, or locks it. */
import { hash } from "node:crypto";
import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { ApiError } from "../../api/client/index.ts";
import { attempt, decodeState, ifUnreadable, readStateText, SPARE } from "../../../system/files/index.ts";
import { type Hash, parseHash } from "../../../protocol/model/index.ts";
import { BundleFiles } from "../../node/bundles/index.ts";
import { isIntactJournal, readRegistry } from "../../classroom/store/index.ts";
import { contestsIn, type KnownContest, PEOPLE_FILE } from "../../node/config/index.ts";
import { loadKey } from "../../node/identity/index.ts";
import { FINDINGS_FILE } from "../../node/runtime/index.ts";
import { PROGRESS_FILE, type Store } from "../../node/store/index.ts";
import { keyOf } from "../key.ts";
import { isOfFirstContest } from "../removal.ts";
import { filesAt, type FoundFile, framesOfFiles, stampOf, unreadableAmong } from "./files.ts";
import type { Item } from "./format.ts";
import { MADE_FOLDER, type Outside, outsideOf } from "./outside.ts";
import { readStore } from "./stores.ts";
import type { Failures, UnreadableFile } from "./unreadable.ts";

/** The contests that this process has open. Their stores are read in place. */
export interface OpenContests {
  readonly runs: readonly {
    readonly directory: string;
    readonly store: Store | undefined;
    readonly end: (reason: unknown) => void;
    readonly ended: Promise<unknown>;
    readonly isEnding: boolean;
  }[];
}

/** Data that is verified and read as a whole: a store, a bundle, or the other files of a folder. */
export interface Part {
  readonly name: string;
  /** Changes whenever one of its files does, or turns out to be unreadable. */
  readonly stamp: string;
  /** The files that its frames lack. This is complete only after they have been read. */
  readonly unreadable?: readonly UnreadableFile[];
  read(): Promise<{ readonly damage: string | undefined; readonly frames: AsyncIterable<Buffer> | Iterable<Buffer> }>;
}

/** A contest, a folder from outside the data directory, or the data directory's own files. */
export interface Group {
  readonly id: string;
  readonly title: string;
  readonly items: readonly Item[];
  parts(): AsyncIterable<Part>;
}

export interface Sources extends Outside {
  readonly groups: readonly Group[];
}

export const ROOT_GROUP = "root";
export const isBundlePart = ({ name }: { readonly name: string }): boolean => name.startsWith("bundles/");

/** In the data directory and in a contest's folder, these are caches, or belong to this machine or process. */
const LEFT_OUT =
  /^(?:backup-(?:folder|state|time)\.json.*|local-backup|store(?:\.rebuilt)?|damaged|damage\.json.*|problems|practice-problems|log|downloads|languages|process|for-guests|own-contestant|contest-source|page\.json|proxies\.json|dikast-page-.*|lock(?:\..*)?|\.cache|\.restoring-.*|restored-backups|replaced-files|.*\.(?:sock|partial))$/;
const LEFT_OUT_EVERYWHERE = /^(?:\.git|node_modules|lost\+found|.*\.dikast-backup(?:\..*\.partial)?)$/;
const STATE_FILE = /\.json\.spare$|^(?:contests\/[^/]+\/)?(?:classes|contest)\.json$|^bank\/bank\.json$/;
const BANK_PACKAGES = "bank/problems";
/** Drafts and packages can be large, and should not be read again whenever a class changes. */
const OWN_PART = /^(?:made\/[^/]+|bank\/problems\/[^/])/u;

/** @throws ApiError */
export function assertHasData(root: string): void {
  const hasFiles = ["key", "made.json", PEOPLE_FILE, "classes.json", "bank"].some((name) =>
    existsSync(path.join(root, name)),
  );
  if (!hasFiles && contestsIn(root).length === 0)
    throw new ApiError("DIKAST_NO_CONTEST", `there is nothing to back up in ${root}`);
}

/** `skipped` are further paths to leave out. @throws ApiError */
export async function sourcesOf(
  root: string,
  running: OpenContests,
  skipped: readonly string[],
  failures: Failures,
  includesOutside = true,
): Promise<Sources> {
  assertHasData(root);
  const contests = contestsIn(root).toSorted((a, b) => (a.directory < b.directory ? -1 : 1));
  const key = contests.length > 0 ? await keyOf(root) : await loadKey(root);
  const places = new Set([root, ...contests.map(({ directory }) => directory)]);
  const hasFirstContest = contests.some(({ directory }) => directory === root);
  const isOfContest = (file: string): boolean => hasFirstContest && isOfFirstContest(path.basename(file));
  const isLeftOut = (file: string): boolean => {
    if (places.has(file) || skipped.includes(file) || LEFT_OUT_EVERYWHERE.test(path.basename(file))) return true;
    return places.has(path.dirname(file)) && LEFT_OUT.test(path.basename(file));
  };
  const groups = contests.map((known) =>
    contestGroup(
      root,
      known,
      running,
      failures,
      (file) => isLeftOut(file) || (path.dirname(file) === root && !isOfContest(file)),
    ),
  );
  groups.push({
    id: ROOT_GROUP,
    title: "the data directory",
    items: [...rootItems(root, key), ...draftItems(root), ...bankItems(root)],
    async *parts() {
      const files = await filesAt(
        root,
        "",
        (file) => isLeftOut(file) || (path.dirname(file) === root && isOfContest(file)),
      );
      for (const [name, own] of Map.groupBy(files, (file) => OWN_PART.exec(file.name)?.[0] ?? "files"))
        yield filesPart(name, own, failures, async () => damagedStateFile(own));
    },
  });
  const outside: Outside = includesOutside ? await outsideOf(root) : { names: {}, missing: [] };
  for (const [folder, name] of Object.entries(outside.names)) {
    groups.push({
      id: folder,
      title: folder,
      items: isEmptyFolder(folder) ? [] : [{ type: "folder", id: folder, name: folder }],
      async *parts() {
        yield filesPart(name, await filesAt(folder, name, isLeftOut), failures);
      },
    });
  }
  return { ...outside, groups };
}

/** That is all that a missing drive leaves at its mount point. A packed contest is a file, and so is never one. */
function isEmptyFolder(folder: string): boolean {
  return attempt(() => readdirSync(folder).length === 0, ifUnreadable(false));
}

function draftItems(root: string): readonly Item[] {
  return attempt(() => readdirSync(path.join(root, MADE_FOLDER)), ifUnreadable<string[]>([]))
    .filter((name) => !name.startsWith(".") && !isEmptyFolder(path.join(root, MADE_FOLDER, name)))
    .sort()
    .map((name) => ({ type: "folder", id: `${MADE_FOLDER}/${name}`, name: `${MADE_FOLDER}/${name}` }));
}

function bankItems(root: string): readonly Item[] {
  const packages = attempt(() => readdirSync(path.join(root, BANK_PACKAGES)), ifUnreadable<string[]>([]));
  return packages.length === 0 ? [] : [{ type: "folder", id: BANK_PACKAGES, name: BANK_PACKAGES }];
}

function rootItems(root: string, key: Uint8Array | undefined): readonly Item[] {
  // A damaged list of classes is reported when its file is read.
  const classes = attempt(() => [...readRegistry(root).classes.values()], ifUnreadable([]));
  const items = classes.map(({ id, name }): Item => ({ type: "class", id, name }));
  return key === undefined ? items : [...items, { type: "key", id: hash("sha256", key), name: "a machine's key" }];
}

function contestGroup(
  root: string,
  known: KnownContest,
  running: OpenContests,
  failures: Failures,
  isLeftOut: (file: string) => boolean,
): Group {
  const { contest, directory } = known;
  const title = known.name ?? (contest as string).slice(0, 8);
  const place = path.relative(root, directory).replaceAll(path.sep, "/");
  const store = path.join(directory, "store");
  const bundles = path.join(directory, "bundles");
  const blocks = attempt(() => PROGRESS_FILE.read(store)?.blocks, ifUnreadable(undefined));
  const items: Item[] = [{ type: "contest", id: contest, name: title, count: blocks ?? -1 }];
  // A file that has vanished without a trace can be noticed only by comparing two backups.
  const hasKeys = ["contest.json", `contest.json${SPARE}`].some((name) => existsSync(path.join(directory, name)));
  const bundleCount = attempt(() => readdirSync(bundles), ifUnreadable([])).filter((name) =>
    name.endsWith(".bundle"),
  ).length;
  items.push({ type: "problems", id: contest, name: title, count: bundleCount + Number(hasKeys) });
  return {
    id: `${contest}/${place}`,
    title,
    items,
    // The store comes first, so that every bundle that it names is there when the files are listed.
    async *parts() {
      const name = path.posix.join(place, "store");
      const open = (): Store | undefined =>
        running.runs.find((run) => run.directory === directory && !run.isEnding)?.store;
      const read: Part["read"] = async () => await readStore(store, name, open, known.name != null, failures);
      yield { name: "store", stamp: stampOf(await filesAt(store, name)), read };
      const files = await filesAt(directory, place, isLeftOut);
      const others = files.filter(({ file }) => path.dirname(file) !== bundles);
      yield filesPart("files", others, failures, async () => damagedStateFile(others));
      const bundled = files.filter(({ file }) => path.dirname(file) === bundles);
      for (const [id, own] of Map.groupBy(bundled, ({ file }) => parseHash(path.basename(file).slice(0, 64))))
        if (id !== undefined)
          yield filesPart(`bundles/${id}`, own, failures, async () => await damagedBundle(directory, id, own));
    },
  };
}

function filesPart(
  name: string,
  files: readonly FoundFile[],
  failures: Failures,
  verify?: () => Promise<string | undefined>,
): Part {
  const stamp = stampOf(files);
  return {
    name,
    get stamp() {
      const lacking = unreadableAmong(files, failures).map(({ file }) => file);
      return lacking.length === 0 ? stamp : `${stamp} ${hash("sha256", lacking.join("\0"), "base64")}`;
    },
    get unreadable() {
      return unreadableAmong(files, failures);
    },
    read: async () => ({ damage: await verify?.(), frames: framesOfFiles(files, failures) }),
  };
}

async function damagedBundle(directory: string, id: Hash, files: readonly FoundFile[]): Promise<string | undefined> {
  if (await new BundleFiles(path.join(directory, "bundles")).verify(id).catch(ifUnreadable(false))) return undefined;
  const isDownloading = files.some(({ name }) => name.endsWith(".partial"));
  const wasLost = FINDINGS_FILE.read(directory)?.some(({ bundle, outcome }) => bundle === id && outcome === "fetching");
  return isDownloading && wasLost !== true ? undefined : `the bundle ${id.slice(0, 8)} is damaged`;
}

const isIntact = (file: string): boolean =>
  attempt(() => decodeState(readStateText(file) ?? "", file) !== undefined, ifUnreadable(false));

const isIntactCopy = ({ file }: FoundFile): boolean =>
  attempt(() => isIntactJournal(file), ifUnreadable(false)) ?? true;

/** One intact copy of a state file is enough, because a restored machine reads either. */
function damagedStateFile(files: readonly FoundFile[]): string | undefined {
  const journals = files.filter(({ name }) => name === PEOPLE_FILE || name === PEOPLE_FILE + SPARE);
  if (journals.length > 0 && !journals.some(isIntactCopy)) return `${PEOPLE_FILE} is damaged`;
  for (const { file } of files.filter(({ name }) => STATE_FILE.test(name))) {
    const main = file.endsWith(SPARE) ? file.slice(0, -SPARE.length) : file;
    if (!isIntact(main) && !isIntact(main + SPARE) && existsSync(file)) return `${path.basename(main)} is damaged`;
  }
  return undefined;
}

export function damageText({ title }: Group, damage: string): string {
  return `${title} has lost data (${damage})`;
}
