/** One sage, for which a test plays everyone else. Each step returns its effects as lines of text. */
import { contestIdOf, decodeBody, encodeBody, signManifest, signMessage } from "../../protocol/model/index.ts";
import { beaconChain, handleSageEvent, restoreSage, viewOfSage } from "../../sage/index.ts";
import { plainManifest } from "../../sim/contest/plain-manifest.ts";
import { idealKeys } from "../../sim/index.ts";
import { PROFILE, STARTS_AT } from "../sessions/support/contest.ts";

const keys = idealKeys(1);
const NAMES = ["A", "B", "C", "ada", "bea", "cyd", "dan", "eve"];
const SIGNERS = NAMES.map((_, index) => keys.signer(index)).sort((a, b) => (a.id < b.id ? -1 : 1));
/** The sages and the contestants. Their ids are in this order. */
export const [A, B, C, ada, bea, cyd, dan, eve] = SIGNERS;
export const BEGINS_AT = STARTS_AT - 60_000;
export const CHAIN = beaconChain(new Uint8Array(32), 4);
export const CAPABILITIES = { languages: ["cpp"], judgeProfile: PROFILE, slots: 1 };

export const stranger = (number) => keys.signer(100 + number);
export const named = (text) => SIGNERS.reduce((result, { id }, index) => result.replaceAll(id, NAMES[index]), text);

export class LoneSage {
  now = BEGINS_AT;
  records = new Map();
  /** These three describe the latest step. */
  effects = [];
  validity = null;
  reply = undefined;

  constructor({ self = A, sages = [A], needsMajority = sages.length > 1, manifest = {}, ...config } = {}) {
    const seats = {
      sages: sages.map(({ id }) => ({ id, addresses: [] })),
      ...(needsMajority && { sageMajority: true }),
    };
    const signed = signManifest(A, plainManifest(A.id, { judgeProfile: PROFILE, ...seats, ...manifest }));
    this.contest = contestIdOf(signed);
    this.config = {
      signer: self,
      verifier: keys.verifier,
      seed: 7n,
      manifest: signed,
      addresses: [],
      chain: CHAIN,
      openAtRegistered: null,
      leadMs: 2000,
      problemKeys: [],
      ...config,
    };
    this.atStart = this.restart();
  }

  get view() {
    return viewOfSage(this.state);
  }

  restart(config = {}) {
    const records = Array.from(this.records, ([key, value]) => ({ key, value })).filter(({ value }) => value);
    this.state = restoreSage({ ...this.config, ...config }, records);
    return this.step({ type: "started" });
  }

  step(event) {
    ({ effects: this.effects, validity: this.validity } = handleSageEvent(this.state, { at: this.now, ...event }));
    for (const { writes = [] } of this.effects) for (const { key, value } of writes) this.records.set(key, value);
    this.reply = this.effects.find(({ type }) => type === "reply")?.body;
    return this.effects.filter(({ type }) => type !== "reply").map((effect) => named(this.#describe(effect)));
  }

  sign(signer, kind, body) {
    return signMessage(signer, this.contest, kind, encodeBody(kind, body));
  }

  receive(message, from = message.signer) {
    return this.step({ type: "message-received", from, via: "direct", message });
  }

  hear(signer, kind, body) {
    return this.receive(this.sign(signer, kind, body));
  }

  fire(timer, at = this.now) {
    this.now = at;
    return this.step({ type: "timer-fired", timer: `sage/${timer}` });
  }

  command(command) {
    return this.step({ type: "command-received", request: "request", command });
  }

  open(inMs = null) {
    return this.command({ type: "open-contest", inMs });
  }

  register(signer, request = {}) {
    return this.hear(signer, "register", { ...this.#entry(signer), token: null, addresses: [], ...request });
  }

  /** The admission of `node` by another sage. */
  admission(sage, node, fields = {}) {
    return this.sign(sage, "admission", { ...this.#entry(node), node: node.id, ...fields });
  }

  registrations() {
    this.command({ type: "registrations" });
    return this.reply.registrations;
  }

  /** The body of the latest step's first message of this kind. */
  sent(kind) {
    return decodeBody(kind, this.effects.find(({ message }) => message?.kind === kind).message.body);
  }

  /** How soon the timer that the latest step set last will fire. */
  timerIn(timer) {
    return this.effects.findLast((effect) => effect.timer === `sage/${timer}`).at - this.now;
  }

  #entry({ id }) {
    const displayName = named(id).slice(-12);
    return { at: this.now, displayName, role: "participant", capabilities: CAPABILITIES, region: "" };
  }

  #describe({ type, message, to, writes, timer, at, notice }) {
    if (type === "send" || type === "publish") return `${message.kind} → ${to ?? "all"}`;
    if (type === "store") return writes.map(({ key, value }) => `${value ? "store" : "delete"} ${key}`).join();
    if (type === "notify") return `notice ${Object.values(notice).join(" ")}`;
    // The wait for a ballot is random.
    return timer === "sage/ballot" ? `timer ${timer}` : `timer ${timer} in ${at - this.now} ms`;
  }
}
