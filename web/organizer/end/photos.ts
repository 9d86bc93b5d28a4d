/** Photos of the teams, kept in this browser: they leave it for nowhere, and are there again after a reload. */
const DATABASE = "dikast-photos";
const STORE = "photos";
/** Larger than any hall's wall needs. */
const BYTES_MAX = 30 * 1024 * 1024;

/** `Team Rocket.jpg` and `team_rocket.png` are of `Team Rocket`: not every system can write every name. */
function keyOf(name: string): string {
  return name
    .normalize("NFKC")
    .toLocaleLowerCase("en")
    .replaceAll(/[^\p{L}\p{N}]+/gu, "");
}

/** @returns names of files that fit no team, or are no pictures */
export async function savePhotos(files: readonly File[], teams: readonly string[]): Promise<readonly string[]> {
  const wanted = new Set(teams.map(keyOf));
  const unknown: string[] = [];
  for (const file of files) {
    const key = keyOf(file.name.replace(/\.\w+$/, ""));
    const isPicture = file.size <= BYTES_MAX && (await canBeDrawn(file));
    if (isPicture && key !== "" && wanted.has(key)) await inStore("readwrite", (store) => store.put(file, key));
    else unknown.push(file.name);
  }
  return unknown;
}

async function canBeDrawn(file: Blob): Promise<boolean> {
  try {
    (await createImageBitmap(file)).close();
    return true;
  } catch {
    return false;
  }
}

/** How many of these teams have one. */
export async function knownPhotos(teams: readonly string[]): Promise<number> {
  const keys = new Set(await inStore("readonly", (store) => store.getAllKeys()));
  return teams.filter((team) => keys.has(keyOf(team))).length;
}

export async function photoOf(team: string): Promise<Blob | undefined> {
  const found: unknown = await inStore("readonly", (store) => store.get(keyOf(team)));
  return found instanceof Blob ? found : undefined;
}

/** A browser without a store has no photos; the ceremony goes on without them. */
async function inStore<T>(
  mode: IDBTransactionMode,
  act: (store: IDBObjectStore) => IDBRequest<T>,
): Promise<T | undefined> {
  try {
    const opening = indexedDB.open(DATABASE, 1);
    opening.addEventListener("upgradeneeded", () => opening.result.createObjectStore(STORE));
    const database = await answerOf(opening);
    try {
      return await answerOf(act(database.transaction(STORE, mode).objectStore(STORE)));
    } finally {
      database.close();
    }
  } catch {
    return undefined;
  }
}

async function answerOf<T>(request: IDBRequest<T>): Promise<T> {
  return await new Promise((resolve, reject) => {
    request.addEventListener("success", () => resolve(request.result));
    request.addEventListener("error", () => reject(request.error ?? new Error("the browser's store failed")));
  });
}
