/** Connects the services for organizers to a node. Any node may become a sage, so all nodes have them. */
import { logFailure } from "../../../system/errors/index.ts";
import { contestIdOf } from "../../../protocol/model/messages/manifest.ts";
import type { SageConfig } from "../../../sage/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import type { Signer } from "../../../protocol/model/index.ts";
import { publicIdOf } from "../../../protocol/model/secrecy.ts";
import { SETTINGS } from "../config/index.ts";
import { Escrow, limitsGuests } from "../escrow/index.ts";
import type { Driver } from "../driver/index.ts";
import type { Libp2pNetwork } from "../network/index.ts";
import type { OrganizedContest } from "../organizer/index.ts";
import { type DiskWatch, reachOf, runtimeCheck } from "../readiness/index.ts";
import { section } from "../store/index.ts";
import { Tracing } from "../tracing/index.ts";
import { Authority, speaksForContest } from "./authority.ts";
import type { ContestProblems } from "./contest-problems.ts";
import type { NodeNotice, NodeOptions } from "./options.ts";
import { Organizing } from "./organizing.ts";
import type { StoredContest } from "./stored-contest.ts";

interface NodeParts {
  readonly machine: NodeMachine;
  readonly network: Libp2pNetwork;
  readonly driver: Driver;
  readonly signer: Signer;
  readonly slots: number;
  readonly problems: ContestProblems;
  readonly files: StoredContest["files"];
  readonly disk: DiskWatch;
  readonly sageConfig: (organized: OrganizedContest) => SageConfig;
  readonly emit: (notice: NodeNotice) => void;
  readonly now: () => number;
}

export function organizerServices(
  { contest, settings, store, logger, organized, secretKey, otherRounds, isReadOnly = false }: NodeOptions,
  { machine, network, driver, signer, slots, problems, files, disk, sageConfig, emit, now }: NodeParts,
): {
  readonly organizing: Organizing;
  readonly tracing: Tracing;
  readonly authority: Authority;
  readonly escrow: Escrow;
} {
  const { dataDirectory, name } = settings;
  /** Resolves with the final reply. */
  const command = async <Reply>(body: { readonly type: string }): Promise<Reply> => {
    const { promise, resolve, reject } = Promise.withResolvers<Reply>();
    if (driver.command(body, (reply, isFinal) => void (isFinal && resolve(reply as Reply))) === undefined)
      reject(new Error("the node has too many commands in progress"));
    return await promise;
  };
  const shared = { contest, machine, dataDirectory, command };
  const organizing = new Organizing({
    ...shared,
    network,
    store: section(store, "desk/"),
    name,
    isReadOnly,
    now,
    problems: () => problems.views(),
    files,
    predecessors: organized?.nodeKeys === undefined ? [] : [...organized.nodeKeys.slice(1), secretKey].map(publicIdOf),
    formerContests: organized?.predecessors?.map(contestIdOf),
    onNotesChanged: () => emit({ type: "desk-changed" }),
    onError: (error) => logger.warn({ err: error }, "the roster could not be published"),
  });
  network.guestChannels.stun.follow(() => {
    const choice = organizing.desk.setting("stun").get();
    return choice === undefined ? undefined : (SETTINGS.stun.read(choice) ?? []);
  });
  const tracing = new Tracing({ contest, machine, network, isOrganizer: (node) => speaksForContest(machine, node) });
  const authority = new Authority(
    {
      ...shared,
      signer,
      host: network.host,
      logger,
      addressesOf: (node) => network.peers().find(({ id }) => id === node)?.addresses ?? [],
      ownAddresses: () => network.addresses(),
      listening: () => network.listening(),
      deliver: (message) => driver.onMessage(network.id, message),
      sageConfig,
      hasBundles: async () => await problems.hasBundles(),
      otherRounds,
      desk: organizing.desk,
      fetchDesk: async (from) => await organizing.deskSync.catchUpWith(from),
      publicName: () => (organizing.isOrganizer ? organizing.publicName() : ""),
      condition: () => ({
        disk: disk.level,
        isShortOfMemory: runtimeCheck(slots).state === "warn",
        reach: reachOf(network.reach(), machine.sage()?.holdsSeat === true),
      }),
      onAttached: () => {
        void network.serveOthers().catch(logFailure("start relaying for other nodes"));
        problems.keepOpenBundles(0);
        problems.unlock();
        emit({ type: "sage-attached" });
      },
    },
    organized,
  );
  const escrow = new Escrow({
    ...shared,
    network,
    organized: () => authority.organized,
    limitsGuests: limitsGuests(settings),
    store: section(store, "escrow/"),
    desk: organizing.desk,
    problems: { files, needed: () => problems.bundles() },
    // An archive needs these bundles too, and otherwise only the sages have them before the start.
    onStored: () => problems.keepOpenBundles(0),
    onError: (error) => logger.warn({ err: error }, "the escrow could not be updated"),
  });
  return { organizing, tracing, authority, escrow };
}
