/** The secrets of a simulated contest: its keys, the organizer's orders about them, and contestants who pry. */
import { type AdminCommand, type ParticipantReply, type ParticipantState, unloggedOf } from "../../sessions/index.ts";
import {
  codec,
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
import {
  type Grant,
  grants,
  GRANTS_ASKED_MAX,
  type KeyShare,
  keyShares,
  parcel,
  PARCEL_BYTES_MAX,
} from "../../protocol/model/messages/secrecy.ts";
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
export function idealIdOf(secretKey: Uint8Array): NodeId {
  return nodeIdOfPublicKey(concat(Uint8Array.of(2), hashBytesOf(secretKey)));
}

function sharedBy(one: NodeId, other: NodeId): Uint8Array {
  return hashBytesOf(new TextEncoder().encode([one, other].sort().join()));
}

/** Stands in for Diffie-Hellman. It is secret by construction: a machine is only given its own. */
export function idealAgreement(self: NodeId): KeyAgreement {
  const of = (secretKey: Uint8Array, peer: NodeId): Uint8Array => sharedBy(idealIdOf(secretKey), peer);
  return { own: (peer) => sharedBy(self, peer), of, idOf: idealIdOf };
}

export function submitsDecoys({ workload }: Scenario, node: number): boolean {
  return workload.some((planned) => planned.node === node && planned.decoy !== undefined);
}

/** A node that submits decoys names another one-time key than the one that it encrypts with. */
export function agreementIn(scenario: Scenario, node: number, self: NodeId): KeyAgreement {
  const cheats = submitsDecoys(scenario, node);
  return { ...idealAgreement(self), ...(cheats && { idOf: (secretKey) => idealIdOf(hashBytesOf(secretKey)) }) };
}

function plainOf(contest: ContestId, from: NodeId, to: NodeId, { body }: SignedMessage): Uint8Array {
  const sent = codec.decode(parcel, body, body.length);
  const key = sent && deriveKey(sharedBy(sent.from ?? from, to), "keys", `${contest}/${toHex(sent.nonce)}`);
  return (sent && key && decryptOnce(key, sent.box)) ?? new Uint8Array();
}

/** The keys in a `keys` message. */
export function keysIn(contest: ContestId, from: NodeId, to: NodeId, message: SignedMessage): readonly Uint8Array[] {
  const plain = plainOf(contest, from, to, message);
  return nodesFrom(0, plain.length / 32).map((index) => plain.subarray(32 * index, 32 * index + 32));
}

export function sharesIn(contest: ContestId, from: NodeId, to: NodeId, message: SignedMessage): readonly KeyShare[] {
  return codec.decode(keyShares, plainOf(contest, from, to, message), PARCEL_BYTES_MAX) ?? [];
}

export function grantsIn(contest: ContestId, from: NodeId, to: NodeId, message: SignedMessage): readonly Grant[] {
  return codec.decode(grants, plainOf(contest, from, to, message), PARCEL_BYTES_MAX) ?? [];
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

/**
 * The key that a submitter shares with the trusted judges, or undefined if sources are not encrypted. `reader` is the
 * key of its login, after a reset.
 */
export function channelIn(
  scenario: Scenario,
  contest: ContestId,
  problem: string,
  submitter: NodeId,
  keyIndex = 0,
  reader = submitter,
) {
  const root = isSecretLevel(scenario) ? rootKeysOf(scenario).find((each) => each.problem === problem) : undefined;
  return (
    root && channelKeyOf(sharedBy(idealIdOf(sourceKeyOf(root.key, keyIndex)), reader), contest, problem, submitter)
  );
}

/** Checkers see through the freeze. */
export function openedStatement(
  { scenario, contest }: { readonly scenario: Scenario; readonly contest: ContestId },
  {
    problem,
    submitter,
    login,
  }: { readonly problem: string; readonly submitter: NodeId; readonly login?: NodeId | undefined },
  statement: Statement,
): Statement {
  for (let keyIndex = 0; statement.sealed !== undefined && keyIndex <= SPARE_SOURCE_KEYS; keyIndex += 1) {
    const channel = channelIn(scenario, contest, problem, submitter, keyIndex, login);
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

  /** One contestant after the other asks every node for all keys and grants, as a modified client would. */
  #pry(turn: number): void {
    const { scenario, world, keys, contest } = this.#at;
    world.after(PRY_EVERY_MICROS, () => this.#pry(turn + 1));
    const host = world.hosts[scenario.sages + (turn % scenario.participants)];
    if (host?.status !== "up" || !isParticipant(scenario, host.index)) return;
    const body = encodeBody("key-request", { problems: nodesFrom(0, scenario.problems).map(problemId) });
    const messages = [signMessage(keys.signer(host.index), contest, "key-request", body)];
    // A council member has its rivals' encrypted sources.
    const sources = [...(this.#at.stateOf(host)?.live?.bodies.values() ?? [])].slice(0, GRANTS_ASKED_MAX);
    const submissions = sources.flatMap((source) => decodeBody("submission", source.body) ?? []);
    if (submissions.length > 0)
      messages.push(
        signMessage(keys.signer(host.index), contest, "grant-request", encodeBody("grant-request", { submissions })),
      );
    for (const { id } of world.hosts) if (id !== host.id) for (const message of messages) world.send(host, id, message);
  }
}
