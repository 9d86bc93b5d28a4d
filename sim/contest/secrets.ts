/** The secrets of a simulated contest: its keys, the organizer's orders about them, and contestants who pry. */
import { type AdminCommand, type ParticipantReply, type ParticipantState, unloggedOf } from "../../sessions/index.ts";
import {
  concat,
  type ContestId,
  decodeBody,
  encodeBody,
  hashBytesOf,
  hashOf,
  hashOfText,
  type NodeId,
  nodeIdOfPublicKey,
  type ProblemEntry,
  type SignedMessage,
  signMessage,
  type Statement,
  toHex,
} from "../../protocol/model/index.ts";
import { SPARE_SOURCE_KEYS } from "../../protocol/model/messages/manifest.ts";
import { openFinding, resultKeyOf } from "../../protocol/model/sealed-verdict.ts";
import {
  channelKeyOf,
  decryptOnce,
  deriveKey,
  isSecretLevel,
  type KeyAgreement,
  namedSourceKeys,
  sourceKeyOf,
  testsKeyOf,
} from "../../protocol/model/secrecy.ts";
import type { IdealKeys } from "../crypto/ideal.ts";
import { Randomness } from "../engine/random.ts";
import type { Host } from "../world/host.ts";
import type { World } from "../world/world.ts";
import { isParticipant, nodesFrom, type Scenario } from "./scenario.ts";

export function problemId(index: number): string {
  return `p${index}`;
}

function hasSecrets(scenario: Scenario): boolean {
  return isSecretLevel(scenario) || scenario.finalTests === true;
}

/** Empty if the contest has no secrets, and no lobby in which its problems are sealed. */
export function rootKeysOf(scenario: Scenario): readonly { readonly problem: string; readonly key: Uint8Array }[] {
  return nodesFrom(0, hasSecrets(scenario) || scenario.lobby !== undefined ? scenario.problems : 0).map((index) => ({
    problem: problemId(index),
    key: new Randomness(scenario.seed).stream(index, "root-key").bytes(32),
  }));
}

/** Looks like a node id, but need not be a point of the curve. */
function idealIdOf(secretKey: Uint8Array): NodeId {
  return nodeIdOfPublicKey(concat(Uint8Array.of(2), hashBytesOf(secretKey)));
}

function sharedBy(one: NodeId, other: NodeId): Uint8Array {
  return hashBytesOf(new TextEncoder().encode([one, other].sort().join()));
}

/** Stands in for Diffie-Hellman. It is secret by construction: a machine is only given its own. */
export function idealAgreement(self: NodeId): KeyAgreement {
  return { own: (peer) => sharedBy(self, peer), of: (secretKey, peer) => sharedBy(idealIdOf(secretKey), peer) };
}

/** The keys in a `keys` message. */
export function keysIn(contest: ContestId, from: NodeId, to: NodeId, message: SignedMessage): readonly Uint8Array[] {
  const body = decodeBody("keys", message.body);
  const key = body && deriveKey(sharedBy(from, to), "keys", `${contest}/${toHex(body.nonce)}`);
  const plain = (body && key && decryptOnce(key, body.box)) ?? new Uint8Array();
  return nodesFrom(0, plain.length / 32).map((index) => plain.subarray(32 * index, 32 * index + 32));
}

/** What the manifest says about a problem's secrets. */
export function secretsOfProblem(scenario: Scenario, index: number): Partial<ProblemEntry> {
  const root = rootKeysOf(scenario)[index]?.key;
  if (root === undefined || !hasSecrets(scenario)) return {};
  const locked = (name: string) => {
    const content = hashOfText(`${index}/${name}`);
    return { bundle: hashOfText(`${content}/bundle`), content, keyHash: hashOf(testsKeyOf(root, content)) };
  };
  const secret = { ...namedSourceKeys(root, idealIdOf), secretTests: locked("secret") };
  return {
    rootKeyHash: hashOf(root),
    ...(isSecretLevel(scenario) ? secret : {}),
    ...(scenario.finalTests === true ? { finalTests: locked("final") } : {}),
  };
}

/** The key that a submitter shares with a problem's judges, or undefined if sources are not encrypted. */
export function channelIn(scenario: Scenario, contest: ContestId, problem: string, submitter: NodeId, keyIndex = 0) {
  const root = isSecretLevel(scenario) ? rootKeysOf(scenario).find((each) => each.problem === problem) : undefined;
  return (
    root && channelKeyOf(sharedBy(idealIdOf(sourceKeyOf(root.key, keyIndex)), submitter), contest, problem, submitter)
  );
}

/** Checkers see through the freeze. */
export function openedStatement(
  { scenario, contest }: { readonly scenario: Scenario; readonly contest: ContestId },
  { problem, submitter }: { readonly problem: string; readonly submitter: NodeId },
  statement: Statement,
): Statement {
  for (let keyIndex = 0; statement.sealed !== undefined && keyIndex <= SPARE_SOURCE_KEYS; keyIndex += 1) {
    const channel = channelIn(scenario, contest, problem, submitter, keyIndex);
    const finding = channel && openFinding(statement.sealed, resultKeyOf(channel, statement.submission));
    if (finding !== undefined) return { ...statement, ...finding };
  }
  return statement;
}

const RETRY_MICROS = 500_000;
const PRY_EVERY_MICROS = 2_000_000;

interface SecretsWorld {
  readonly scenario: Scenario;
  readonly world: World;
  readonly contest: ContestId;
  readonly keys: IdealKeys;
  stateOf(host: Host): ParticipantState | undefined;
}

/** Gives the scenario's orders at the first sage, one after the other. */
export class SecretsScript {
  readonly #at: SecretsWorld;
  #given = 0;

  constructor(at: SecretsWorld) {
    this.#at = at;
  }

  get isDone(): boolean {
    return this.#given >= (this.#at.scenario.orders?.length ?? 0);
  }

  begin(): void {
    const { scenario, world } = this.#at;
    if (!this.isDone) world.after(RETRY_MICROS, () => this.#order());
    if (scenario.prying === true) world.after(PRY_EVERY_MICROS, () => this.#pry(0));
  }

  /** An order that is already in force fails, so repeating one after a crash is harmless. */
  #order(): void {
    const { scenario, world, keys } = this.#at;
    const index = this.#given;
    const planned = scenario.orders?.[index];
    if (planned === undefined) return;
    world.after(4 * RETRY_MICROS, () => this.#order());
    const [sage] = world.hosts;
    if (world.now < planned.atMs * 1000 || sage?.status !== "up") return;
    // A second copy of an order that is still on its way could be logged after the next order, and undo it.
    const sageState = this.#at.stateOf(sage);
    if (sageState !== undefined && unloggedOf(sageState, "request").length > 0) return;
    const { order } = planned;
    const command: AdminCommand =
      order.type === "judge"
        ? { ...order, node: keys.signer(order.node).id, name: `node ${order.node}` }
        : order.type === "disqualify"
          ? { ...order, node: keys.signer(order.node).id, out: true, reason: "" }
          : order;
    world.command(0, { type: "order", wish: command } as { readonly type: string }, (body) => {
      const reply = body as ParticipantReply;
      const isInForce =
        reply.type === "failed" && ["frozen", "not-frozen", "unknown-judge", "unknown-node"].includes(reply.code);
      if (this.#given === index && (reply.type === "ordered" || isInForce)) this.#given += 1;
    });
  }

  /** One contestant after the other asks every node for all keys, as a modified client would. */
  #pry(turn: number): void {
    const { scenario, world, keys, contest } = this.#at;
    world.after(PRY_EVERY_MICROS, () => this.#pry(turn + 1));
    const host = world.hosts[scenario.sages + (turn % scenario.participants)];
    if (host?.status !== "up" || !isParticipant(scenario, host.index)) return;
    const body = encodeBody("key-request", { problems: nodesFrom(0, scenario.problems).map(problemId) });
    const message = signMessage(keys.signer(host.index), contest, "key-request", body);
    for (const { id } of world.hosts) if (id !== host.id) world.send(host, id, message);
  }
}
