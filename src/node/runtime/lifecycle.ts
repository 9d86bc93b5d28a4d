/** The order in which a node's parts start and stop, and what they do when the contest changes. */
import { logFailure } from "../../../system/errors/index.ts";
import type { ParticipantState } from "../../../sessions/index.ts";
import { Driver } from "../driver/index.ts";
import type { Libp2pNetwork } from "../network/index.ts";
import type { Authority } from "./authority.ts";
import { NetworkWatch } from "./network-watch.ts";
import { type NodeMachine } from "../../../sessions/core/index.ts";
import { ProblemLibrary } from "./problem-library.ts";
import { DiskWatch } from "../readiness/index.ts";
import type { NodeNotice, NodeOptions } from "./options.ts";
import { SuccessorSearch } from "./successor-search.ts";
import type { MissingReports } from "./missing-reports.ts";
import { StoredResults } from "./stored-results.ts";
import type { StoredContest } from "./stored-contest.ts";
import type { Escrow } from "../escrow/index.ts";
import { storedProfile } from "./judge-record.ts";
import { ForumPoster } from "./forum-poster.ts";
import { CopyWatch } from "./copy-watch.ts";
import { type ConnectedNode, rememberSages } from "./contacts.ts";
import { Preparation } from "./preparation.ts";
import { LoadWatch } from "./load-watch.ts";
import { networkHandlers } from "./driving.ts";
import type { PublishedSolutions } from "./published-solutions.ts";
import { ProblemServices } from "./problem-services.ts";
import { updateProblems } from "./problem-notices.ts";

/** The parts that only the node itself uses. */
export interface NodeParts {
  readonly options: NodeOptions;
  readonly machine: NodeMachine;
  readonly network: Libp2pNetwork;
  readonly results: StoredResults;
  readonly driver: Driver;
  readonly content: ProblemServices;
  readonly preparation: Preparation;
  readonly authority: Authority;
  readonly disk: DiskWatch;
  readonly copies: CopyWatch;
  readonly networkWatch: NetworkWatch;
}

interface AssembledNode extends ConnectedNode {
  readonly isReadOnly: boolean;
  readonly archived: StoredContest;
  readonly library: ProblemLibrary;
  readonly escrow: Escrow;
  readonly successors: SuccessorSearch;
  readonly forum: ForumPoster;
  readonly solutions: PublishedSolutions;
  readonly load: LoadWatch;
  readonly reports: MissingReports;
  stateNow(): ParticipantState;
  emit(notice: NodeNotice): void;
}

export async function startParts(node: AssembledNode, parts: NodeParts, sages: NodeOptions["sages"]): Promise<void> {
  const { options, machine, network, driver, content, preparation } = parts;
  await parts.results.load(node.archived.store);
  content.packs.original = await storedProfile(node.archived.store, machine.manifest()?.judgeProfile ?? "");
  if (node.isReadOnly) return await startReading(node, parts);
  await node.organizing.start();
  await node.escrow.start();
  await node.reports.start();
  await node.solutions.start();
  await parts.copies.start();
  driver.start();
  if (node.settings.warmUp === "on") void preparation.warmUp();
  parts.disk.start();
  node.load.start(node, (notice) => {
    for (const warning of notice.warnings) options.logger.warn(warning);
    node.emit(notice);
  });
  parts.networkWatch.start((notice) => node.emit(notice));
  await network.start(networkHandlers(options, driver, node.library));
  for (const { id, addresses } of sages) network.remember(id, addresses, true);
  rememberSages(node, machine, network);
  node.successors.start();
  content.expect();
  content.fetchDamagedBundles();
  // Fetches everything, in case another sage fails.
  if (node.organized !== undefined) content.problems.keepOpenBundles(0);
  void parts.authority.takeOver();
  if (node.organized?.authorities !== undefined || node.sages().length > 1) await node.organizing.introduce();
  if (node.organized?.pointsPerTest === true) await node.organizing.sharePointsPerTest();
  await content.practice.submissions.load();
  await node.organizing.resume();
  node.forum.start();
  node.organizing.mail.start();
  preparation.start();
}

async function startReading({ organizing, solutions }: AssembledNode, { driver, content }: NodeParts): Promise<void> {
  organizing.roster.stop();
  await organizing.load();
  await solutions.load();
  driver.start();
  content.expect();
  await content.practice.submissions.load();
  await organizing.classLink.start();
}

export function updateParts(node: AssembledNode, parts: NodeParts, notice: NodeNotice): void {
  const { machine, network, content } = parts;
  if (notice.type === "contest-known" || notice.type === "registered" || notice.type === "roster") {
    if (!node.isReadOnly) rememberSages(node, machine, network);
    content.expect();
  }
  if (notice.type === "leader-elected" && "scope" in notice && notice.scope === "central") node.library.settled();
  if (notice.type === "authority-passed" && !node.isReadOnly) {
    rememberSages(node, machine, network);
    // Deferred, because the machine is in the middle of a step.
    setImmediate(() => void parts.authority.takeOver());
    setImmediate(() => void node.organizing.introduce());
  }
  updateProblems(content.problems, notice);
}

/** The node stops taking work, stores and sends what was decided, and only then closes its connections. */
export async function stopParts(node: AssembledNode, parts: NodeParts): Promise<void> {
  const { content } = parts;
  parts.preparation.stop();
  node.solutions.stop();
  await node.forum.stop();
  await node.organizing.mail.stop();
  await node.organizing.roster.finish().catch(logFailure("save the roster's copy"));
  await content.practice.submissions.stop();
  await content.problems.stop();
  parts.authority.stop();
  node.organizing.stop();
  node.escrow.stop();
  node.reports.stop();
  node.successors.stop();
  parts.copies.stop();
  content.damage.stop();
  parts.disk.stop();
  parts.networkWatch.stop();
  node.load.stop();
  node.library.close();
  await parts.driver.stop();
  await parts.network.stop();
  await (await content.packs.sandbox()).close();
}
