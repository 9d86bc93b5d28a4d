/** A log that a test writes block by block, without a leader or a council. The contest lasts for an hour. */
import { boardOf, signedBoardOf } from "../../../../protocol/contest/index.ts";
import { boardHashOf, validateAdminCommand } from "../../../../protocol/ledger/administration/orders.ts";
import { majorityOf } from "../../../../protocol/ledger/certificates/quorum.ts";
import { councilByLot } from "../../../../protocol/ledger/clusters/attendance.ts";
import { nextFindings } from "../../../../protocol/ledger/facts/finalizing.ts";
import { applyBlock } from "../../../../protocol/ledger/fold.ts";
import { newLedger } from "../../../../protocol/ledger/new-ledger.ts";
import { placementOf } from "../../../../protocol/ledger/scheduling/placement.ts";
import {
  codec,
  encodeBody,
  hashOf,
  hashOfText,
  requestIdOf,
  signMessage,
  statement,
  submissionIdOf,
  termOf,
  TRUSTED,
} from "../../../../protocol/model/index.ts";
import { supports } from "../../../../protocol/model/protocol-versions.ts";
import { namedSourceKeys, testsKeyOf } from "../../../../protocol/model/secrecy.ts";
import { idealIdOf } from "../../../../sim/contest/secrets.ts";
import { signSubmission } from "../../../../protocol/model/submission-header.ts";
import { isDecision } from "../../../../protocol/result/reading.ts";
import { plainManifest, plainProblem } from "../../../../sim/contest/plain-manifest.ts";
import { idealKeys } from "../../../../sim/crypto/ideal.ts";
import { memberListOf, PROFILE, STARTS_AT } from "../../../sessions/support/contest.ts";

const keys = idealKeys(77);
const signers = (from, count) =>
  Array.from({ length: count }, (_, index) => keys.signer(from + index)).sort((a, b) => (a.id < b.id ? -1 : 1));

export const { verifier } = keys;
export const contest = hashOfText("written log");
export const MEMBERS = signers(0, 24);
export const [ANN, BOB, CAT] = MEMBERS;
export const [GUS, GWEN] = signers(24, 2);
export const [SAGE, STANDBY, JUDGE, STRANGER, RECOVERY_KEY, LOGIN] = signers(26, 6);
export const MINUTE = 60_000;

export const minute = (minutes) => STARTS_AT + Math.round(minutes * MINUTE);
export const signerOf = (id) => signers(0, 32).find((signer) => signer.id === id);
export const repeated = (length, value) => Array.from({ length }, () => value);
export const idsOf = (items) => items.map(({ id }) => id);
export const sign = (signer, kind, body) => signMessage(signer, contest, kind, encodeBody(kind, body));
export const signResult = (signer, said) => signMessage(signer, contest, "result", codec.encode(statement, said));
export const forged = (message) => ({ ...message, signature: new Uint8Array(64).fill(1) });
export const keyOf = (byte) => new Uint8Array(32).fill(byte);
export const blockHash = (index) => hashOfText(`block ${index}`);

/** Each change as its type, or as the fault that made its entry void. */
export const outcomes = (changes) => changes.map(({ type, fault }) => fault ?? type);

export const rulesWith = (overrides) => ({ rules: { ...plainManifest(SAGE.id).rules, ...overrides } });

/** The problems `a` and `b`. Only the first one has the overrides. */
export const problemsWith = (overrides) => ({
  problems: [plainProblem("a", overrides), plainProblem("b", { label: "B" })],
});

export const ROOT_KEY = keyOf(9);

export function lockedBundle(name) {
  const content = hashOfText(name);
  return { bundle: hashOfText(`${name} bundle`), content, keyHash: hashOf(testsKeyOf(ROOT_KEY, content)) };
}

/** A secret level with the one problem `a`. Its source keys are the simulator's. */
export function secretLevel(evaluators = "organizers", overrides = {}) {
  const locks = { rootKeyHash: hashOf(ROOT_KEY), secretTests: lockedBundle("tests") };
  return {
    evaluators,
    problems: [plainProblem("a", { ...locks, ...namedSourceKeys(ROOT_KEY, idealIdOf), ...overrides })],
  };
}

/** Everyone judges, and the problem `a` has final tests. */
export const withFinalTests = (overrides = {}) =>
  problemsWith({ rootKeyHash: hashOf(ROOT_KEY), finalTests: lockedBundle("final"), ...overrides });

export const EVERYTHING = { submission: null, problem: null, language: null, verdict: null };

export const replacement = (problem = "a", overrides = {}) => ({
  type: "replace",
  problem,
  sealedBundle: hashOfText("new tests"),
  package: null,
  key: keyOf(1),
  reason: "",
  ...overrides,
});

export const override = ({ id }, verdict, pointsMicros = null, reason = "checked by hand") => ({
  type: "override",
  submission: id,
  ruling: { type: "open", verdict, pointsMicros, reason },
});

export const enrolled = ({ id }, overrides = {}) => ({
  type: "teams",
  teams: [{ id, revision: 1, displayName: "Owls", enrolled: true, ...overrides }],
});

export function manifestWith(overrides) {
  return plainManifest(SAGE.id, {
    ...problemsWith({}),
    judgeProfile: PROFILE,
    recoveryKey: RECOVERY_KEY.id,
    ...overrides,
  });
}

export function memberListWith(size, judgeProfile = PROFILE) {
  const guests = [GUS, GWEN].map(({ id }, index) => ({ id, displayName: `guest ${index}` }));
  const list = memberListOf(MEMBERS.slice(0, size));
  const members = list.members.map((each) => ({ ...each, capabilities: { ...each.capabilities, judgeProfile } }));
  return { ...list, members, guests };
}

export function newLog(overrides = {}, size = 6) {
  const manifest = manifestWith(overrides);
  const rosterHash = hashOfText(`${size} ${manifest.clusterSize} ${manifest.evaluators}`);
  return new Log(newLedger({ contest, manifest, roster: memberListWith(size), rosterHash, startsAt: STARTS_AT }));
}

export class Log {
  now = STARTS_AT;
  blocks = [];
  #index = -1;
  #session = 0;
  #serial = 0;
  #lastDecisions = new Map();
  #onBlock;

  constructor(ledger, onBlock) {
    this.#onBlock = onBlock;
    this.ledger = ledger;
    this.administration = ledger.administration;
    this.manifest = ledger.basis.manifest;
    this.beginSession(0);
  }

  get head() {
    return { index: this.#index, term: termOf(this.#session, 0), hash: blockHash(this.#index) };
  }

  at(minutes) {
    this.now = minute(minutes);
    return this;
  }

  commit(...entries) {
    const { term, hash: previous } = this.head;
    this.#index += 1;
    const block = { index: this.#index, term, previous, at: this.now, entries };
    this.blocks.push(block);
    this.#onBlock?.(entries, this.head, this.now);
    return applyBlock(this.ledger, block, verifier);
  }

  /** Logs a signed message in the entry that is named after its kind. */
  carry(message, type = message.kind) {
    return this.commit({ type, message });
  }

  beginSession(session) {
    this.#session = session;
    this.now = Math.max(this.now, STARTS_AT + session * this.manifest.sessionMs);
    const council = councilByLot(this.ledger, session);
    const certificate = { cluster: null, session, round: 0, leader: SAGE.id, votes: [] };
    return this.commit({ type: "term", certificate, council }).filter(({ type }) => type !== "term");
  }

  nonce() {
    this.#serial += 1;
    return new TextEncoder().encode(`${this.#serial}`.padStart(16, "0"));
  }

  source(signer, { login, ...overrides } = {}) {
    const program = { problem: "a", language: "cpp", filename: "a.cpp", source: Uint8Array.of(1), companions: [] };
    const author = { signer, login, contest, manifest: this.manifest };
    return signSubmission(author, { ...program, nonce: this.nonce(), at: this.now, ...overrides });
  }

  receiptFor({ message, body: { problem, language, header, login } }) {
    const names = { submission: submissionIdOf(message), submitter: message.signer, problem, language };
    const proofs = { ...(header && { header }), ...(login && { login: login.key }) };
    return { type: "receipt", ...names, at: this.now, sourceBytes: 1, ...proofs };
  }

  receipt(signer, overrides = {}) {
    return this.receiptFor(this.source(signer, overrides));
  }

  /** Returns the ledger's record, which later blocks update. */
  submit(signer, overrides = {}, inReceipt = {}) {
    const receipt = { ...this.receipt(signer, overrides), ...inReceipt };
    this.commit(receipt);
    return this.ledger.submissions.get(receipt.submission);
  }

  assignment(submission, overrides = {}) {
    const { cluster, solverCluster } = placementOf(this.ledger, submission, this.now, false);
    const solvers = solverCluster !== undefined && overrides.cluster === undefined && { solverCluster };
    const attempt = submission.assignments.length + 1;
    return {
      type: "assignment",
      submission: submission.id,
      attempt,
      session: this.#session,
      cluster,
      ...solvers,
      ...overrides,
    };
  }

  assign(submission, overrides = {}) {
    return this.commit(this.assignment(submission, overrides));
  }

  /** A result for the submission's last attempt. */
  statement({ id, assignments }, verdict, overrides = {}) {
    const { session, cluster, index, jury } = assignments.at(-1);
    return {
      submission: id,
      attempt: assignments.length,
      session,
      cluster,
      verdict,
      scoreMicros: verdict === "AC" ? 1_000_000 : 0,
      groupScoresMicros: [],
      costMax: 1,
      memoryBytesMax: 1,
      testsDone: 1,
      digest: hashOfText(verdict),
      witness: jury === null ? null : hashOfText("witness"),
      ...(supports(this.manifest, "resultsNameBlock") && { block: blockHash(index) }),
      ...overrides,
    };
  }

  /** Those who are asked for the last attempt. */
  judgesOf({ assignments, submitter }) {
    const { cluster, jury, members } = assignments.at(-1);
    return (jury ?? (cluster === TRUSTED ? [SAGE.id] : members)).filter((node) => node !== submitter);
  }

  certificate(said, voters) {
    const votes = voters.map((evaluator) => ({
      evaluator,
      signature: signResult(signerOf(evaluator), said).signature,
    }));
    return { statement: said, votes };
  }

  /** A whole panel signs, but only the smallest majority of a cluster. */
  settle(submission, verdict, overrides = {}, voters) {
    const asked = this.judgesOf(submission);
    const { jury, members = asked } = submission.assignments.at(-1);
    const enough = jury === null ? asked.slice(0, majorityOf(members.length)) : asked;
    const said = this.statement(submission, verdict, overrides);
    return this.commit({ type: "verdict", certificate: this.certificate(said, voters ?? enough) });
  }

  judge(submission, verdict, overrides = {}) {
    this.assign(submission);
    this.settle(submission, verdict, overrides);
    return submission;
  }

  judged(signer, verdict, overrides = {}, inStatement = {}) {
    return this.judge(this.submit(signer, overrides), verdict, inStatement);
  }

  /** Uses up the submission's attempts, and logs that it has no verdict. */
  giveUp(submission, overrides = {}) {
    for (let attempt = 0; attempt < this.manifest.attemptsMax; attempt += 1) this.assign(submission);
    return this.commit({ type: "dead-letter", submission: submission.id, reason: "crashed", ...overrides });
  }

  /** In protocol 7 the command is a decision whose signer knew only its own earlier ones. */
  command(action, signer = SAGE, replaces = []) {
    const order = { nonce: this.nonce(), at: this.now, action };
    if (!supports(this.manifest, "facts") || !isDecision(action)) return sign(signer, "order", order);
    const { durationMs, pauses } = this.ledger.facts.result.timeline;
    if (action.type === "extend") order.action = { durationMs: durationMs + action.byMs, ...action };
    if (action.type === "resume") order.action = { from: pauses?.at(-1)?.from ?? this.now, ...action };
    const decision = { counter: this.#serial, previous: this.#lastDecisions.get(signer) ?? null, replaces };
    const message = sign(signer, "order", { ...order, decision });
    this.#lastDecisions.set(signer, requestIdOf(message));
    return message;
  }

  /** Returns the command's id. */
  order(action, signer = SAGE, replaces = []) {
    const message = this.command(action, signer, replaces);
    const fault = this.carry(message).find((change) => change.fault != null)?.fault;
    if (fault !== undefined) throw new Error(`the command ${action.type} is void: ${fault}`);
    return requestIdOf(message);
  }

  refusal(action) {
    return validateAdminCommand(this.ledger, action, this.now);
  }

  finalize(overrides = {}) {
    const { ledger } = this;
    const action = { type: "finalize", board: boardHashOf(signedBoardOf(ledger.standings)), ...overrides };
    if (!supports(this.manifest, "facts")) return this.order(action);
    const parts = nextFindings(ledger, ledger.facts).map((part) => sign(SAGE, "findings", part));
    for (const part of parts) this.carry(part, "fact");
    return this.order({ ...action, parts: parts.map(requestIdOf) });
  }

  question(signer, overrides = {}) {
    const asked = { problem: null, content: { type: "open", text: "Why?" }, again: null };
    return sign(signer, "question", { nonce: this.nonce(), at: this.now, ...asked, ...overrides });
  }

  /** Returns the question's id. */
  ask(signer, overrides = {}) {
    const message = this.question(signer, overrides);
    this.carry(message);
    return requestIdOf(message);
  }

  start(signer) {
    return this.carry(sign(signer, "start", { at: this.now }));
  }

  admission({ id }, overrides = {}, signer = SAGE) {
    const capabilities = { languages: ["cpp"], judgeProfile: PROFILE, slots: 1 };
    const person = { displayName: "Latecomer", role: "participant", capabilities, region: "" };
    return sign(signer, "admission", { node: id, at: this.now, ...person, ...overrides });
  }

  dispute(signer, { id, verdict }, overrides = {}) {
    const attempt = verdict?.statement.attempt ?? 1;
    return this.carry(sign(signer, "dispute", { submission: id, attempt, at: this.now, reason: "", ...overrides }));
  }

  /** The recovery key signs it. */
  transfer({ id }, overrides) {
    const serial = this.administration.seats.nextStandbySerial(id);
    const body = { seat: SAGE.id, serial, to: id, addresses: [], at: this.now, roster: null, ...overrides };
    return sign(RECOVERY_KEY, "authority", body);
  }

  addStandby(signer = STANDBY) {
    return this.carry(this.transfer(signer, { standby: true }));
  }

  removeStandby(signer = STANDBY, accepts = []) {
    const named = { head: this.head, ...(supports(this.manifest, "facts") && { accepts }) };
    return this.carry(this.transfer(signer, { standby: false, ...named }));
  }

  /** What a sage carries over from a branch that left this log after its first block. */
  merge(facts, overrides = {}, signer = SAGE) {
    this.#serial += 1;
    const body = { fork: 1, at: this.now, part: this.#serial, frozenFrom: null, facts, ...overrides };
    return this.carry(sign(signer, "merge", body));
  }

  /** A submission of that branch. */
  lostReceipt(signer, minutes, overrides = {}) {
    const { submission, submitter, problem, language } = this.receipt(signer);
    return {
      type: "receipt",
      submission,
      submitter,
      problem,
      language,
      at: minute(minutes),
      council: [],
      ...overrides,
    };
  }

  lostCommand(minutes, action, signer = SAGE) {
    return lost(minutes, sign(signer, "order", { nonce: this.nonce(), at: minute(minutes), action }));
  }

  /** Undefined if the team is not on the scoreboard. */
  row({ id }) {
    return boardOf(this.ledger.standings, null).rows.find(({ team }) => team === id);
  }
}

export const lost = (minutes, message) => ({ type: "signed", at: minute(minutes), message });
