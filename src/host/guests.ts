/** Serves the contest's guests. */
import { readFile } from "node:fs/promises";
import path from "node:path";
import { createSecureContext } from "node:tls";
import { isHeldInRoom, isRoomPreset, presetIn, type ServiceOptions } from "../api/service/index.ts";
import { isJudgeToken } from "../../protocol/model/secrecy.ts";
import { contestsIn, GUESTS_PORT, type GuestsAddress, rootOf, type Settings } from "../node/config/index.ts";
import {
  DOWNLOADS_FOLDER,
  Guests,
  type GuestServers,
  type LinkedNode,
  loadGuests,
  type SavedGuests,
} from "../servers/guests/index.ts";
import type { PageBackend } from "../servers/page/index.ts";
import { ApiError } from "../api/client/index.ts";
import { sharedGuestService } from "./carrying.ts";
import { pageClient } from "./page.ts";

export type { Guests };

type EarlierAddress = SavedGuests & { readonly directory: string; readonly isLastRound: boolean };

/** @throws ApiError if the node cannot listen on the requested address */
export async function openGuests(
  options: ServiceOptions & { readonly node: LinkedNode },
  node: PageBackend,
  settings: Settings,
  ownToken: string | null,
  servers: GuestServers,
  {
    isOffline,
    isOptionShared,
    onWarning,
  }: {
    readonly isOffline: boolean;
    readonly isOptionShared: boolean;
    readonly onWarning: ((text: string) => void) | undefined;
  },
): Promise<Guests> {
  // Anyone who has the judges' token gets the hidden tests, so it must never be part of the guests' link.
  const token = isJudgeToken(ownToken) ? null : ownToken;
  const { dataDirectory: directory, guests, guestsUrl, trustedProxies } = settings;
  const url = guestsUrl === "" ? undefined : guestsUrl;
  const place = guests === "off" ? { address: null, port: null } : guests;
  const tls = await tlsOf(settings);
  const service = sharedGuestService(options);
  try {
    const isAsked = guests !== "off" || url !== undefined;
    const downloads = path.join(rootOf(directory), DOWNLOADS_FOLDER);
    const earlier = await earlierAddresses(directory, options.node.organized?.previousRound);
    const staysInRoom = await isBackInRoom(options, earlier[0]);
    const shared = {
      client: pageClient(),
      servers,
      downloads,
      earlier,
      staysInRoom,
      lastRound: earlier.find(({ isLastRound }) => isLastRound),
    };
    // A read-only node has no network, through which it could test a link or offer it to other nodes.
    const linked = options.node.isReadOnly ? {} : { linked: options.node };
    const listening = { place, tls, url, trustedProxies };
    const contest = { node, ...linked, desk: service, directory, token, isReadOnly: isOffline };
    return await Guests.open({ ...shared, ...listening, ...contest, isAsked, isOptionShared, onWarning });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "EADDRINUSE")
      throw new ApiError(
        "DIKAST_PORT_TAKEN",
        `${nameOf(place)} is already in use; choose another port with --guests PORT`,
      );
    if (code === "EADDRNOTAVAIL" || code === "EACCES")
      throw new ApiError(
        "DIKAST_LISTEN_FAILED",
        `this machine cannot serve guests at ${nameOf(place)} (--guests): ${code}`,
      );
    throw error;
  }
}

/** The guests' addresses of the other contests that had one: first the club's last round, and then the latest. */
async function earlierAddresses(own: string, lastRound: string | undefined): Promise<readonly EarlierAddress[]> {
  const others = contestsIn(rootOf(own)).filter(({ directory }) => directory !== own);
  const saved = await Promise.all(
    others.map(async ({ contest, directory }) => ({
      ...(await loadGuests(directory)),
      directory,
      isLastRound: contest === lastRound,
    })),
  );
  return saved.filter(({ port }) => port !== 0).toSorted((a, b) => Number(b.isLastRound) - Number(a.isLastRound));
}

/** A lesson or an exam is for the room. It takes over a public address only from another one, as in a remote course. */
async function isBackInRoom(options: ServiceOptions, previous: EarlierAddress | undefined): Promise<boolean> {
  if (previous?.publicAddress == null || (await loadGuests(options.dataDirectory)).port !== 0) return false;
  return (await isHeldInRoom(options)) && !isRoomPreset(await presetIn(previous.directory));
}

function nameOf(place: GuestsAddress): string {
  return place.address === null ? `port ${place.port ?? GUESTS_PORT}` : `${place.address}:${place.port}`;
}

/** @throws ApiError if the files are not a certificate and its key */
export async function tlsOf({
  tlsCert,
  tlsKey,
}: Settings): Promise<{ readonly cert: string; readonly key: string } | undefined> {
  if (tlsCert === "") {
    if (tlsKey === "") return undefined;
    throw new ApiError("DIKAST_TLS", "--tls-key needs a certificate; give it with --tls-cert FILE");
  }
  try {
    const cert = await readFile(tlsCert, "utf8");
    const key = tlsKey === "" ? cert : await readFile(tlsKey, "utf8");
    createSecureContext({ cert, key });
    return { cert, key };
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    const hint = tlsKey === "" ? "; if the key is in a separate file, give it with --tls-key FILE" : "";
    throw new ApiError(
      "DIKAST_TLS",
      `--tls-cert ${tlsCert} is not a valid certificate with a matching key: ${reason}${hint}`,
    );
  }
}
