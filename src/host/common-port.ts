/** A new contest listens where the data directory's other contests do, because that port is known to be open. */
import { createServer } from "node:net";
import { isDeepStrictEqual } from "node:util";
import { FILE_ERRORS, logRoutine } from "../../system/errors/index.ts";
import { isRoomPreset, presetIn, presetOfFolder } from "../api/service/index.ts";
import { contestsIn, rootOf, type Settings } from "../node/config/index.ts";
import { endpointOf, isPublic } from "../node/network/index.ts";
import { loadOrganized } from "../node/organizer/index.ts";
import { chosenSettings, savedSettings, withFreePorts } from "./saved-settings.ts";

/** These say how a port is reached from outside. */
const OF_PORT = ["announce", "internet", "websocket", "websocketUrl"] as const;

export interface NewContest {
  /** Its contest.yaml. */
  readonly source: string | null;
  readonly staysInRoom: boolean;
}

export interface CommonPort {
  /** The name of a contest that has the port. */
  readonly name: string;
  readonly settings: Partial<Settings>;
}

/** Undefined if the settings ask for another port or address, or if there is no earlier contest. */
export async function commonPort(given: Settings, contest?: NewContest): Promise<CommonPort | undefined> {
  for (const { role, name, directory, isRunning } of contestsIn(rootOf(given.dataDirectory))) {
    const { listen = [] } =
      (role === "sage"
        ? await loadOrganized(directory).catch(logRoutine(FILE_ERRORS, "read another contest's port"))
        : null) ?? {};
    const fits = [listen, withFreePorts(listen)].some((each) => isDeepStrictEqual(each, given.listen));
    if (listen.length === 0 || !fits) continue;
    if (!isRunning && !(await Promise.all(listen.map(canListen))).every(Boolean)) continue;
    // What a stopped contest was once started with may be long out of date.
    const saved = isRunning ? await savedSettings(directory) : {};
    const own = new Set([...(given.explicit ?? []), ...Object.keys(chosenSettings(given))]);
    const kept = contest !== undefined && (await isKeptInRoom(contest, directory)) ? withinRoom(saved) : saved;
    const taken = OF_PORT.filter((key) => kept[key] !== undefined && !own.has(key)).map((key) => [key, kept[key]]);
    return {
      name: name ?? "another contest",
      settings: { ...(Object.fromEntries(taken) as Partial<Settings>), listen },
    };
  }
  return undefined;
}

/** A private address may be the only way in from the room, as it is for a container. */
function withinRoom({ announce = [], websocket }: Partial<Settings>): Partial<Settings> {
  const inRoom = announce.filter((address) => !isPublic(address));
  return { ...(inRoom.length > 0 && { announce: inRoom }), ...(websocket !== undefined && { websocket }) };
}

/** A lesson or an exam takes over a public address only from another one, as in a remote course. */
async function isKeptInRoom({ source, staysInRoom }: NewContest, other: string): Promise<boolean> {
  if (staysInRoom) return true;
  return source !== null && isRoomPreset(await presetOfFolder(source)) && !isRoomPreset(await presetIn(other));
}

export async function canListen(address: string): Promise<boolean> {
  const { host, port = 0 } = endpointOf(address) ?? {};
  const server = createServer();
  return await new Promise((resolve) => {
    server.once("error", () => resolve(false));
    server.listen(port, host, () => server.close(() => resolve(true)));
  });
}
