/**
 * A whole contest as its log would be, made without machines: real keys, real signatures, real certificates. For
 * audits: thousands of submissions in seconds.
 */
import { planAssigned } from "../../protocol/ledger/scheduling/scheduler.ts";
import { mapOf } from "../../protocol/ledger/clusters/history.ts";
import { auditCommitted, beginLogAudit, type LogAudit } from "../../sessions/index.ts";
import { boardHashOf } from "../../protocol/ledger/administration/orders.ts";
import { costOf } from "../../protocol/ledger/state.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import { endOf, signedBoardOf } from "../../protocol/contest/index.ts";
import {
  ACK_KIND,
  ack,
  type Action,
  BLOCK_KIND,
  block,
  codec,
  committed,
  contestIdOf,
  encodeMessage,
  encodeMemberList,
  type Hash,
  hashOf,
  type LeaderCertificate,
  requestIdOf,
  type LogEntry,
  type Manifest,
  type NodeId,
  ORDER_KIND,
  order,
  problemKeys,
  QUESTION_KIND,
  question,
  type ProblemEntry,
  RESULT_KIND,
  MEMBER_LIST_VOTE_KIND,
  type MemberListCertificate,
  memberListCertificate,
  memberListVote,
  Seats,
  type SignedMessage,
  type Signer,
  signManifest,
  signMessage,
  statement,
  type StoreWrite,
  SUBMISSION_KIND,
  submission,
  submissionIdOf,
  type Verdict,
  type Verifier,
  VOTE_KIND,
  vote,
  supports,
} from "../../protocol/model/index.ts";
import { plainManifest, plainProblem } from "../../sim/contest/plain-manifest.ts";
import { placeTask } from "../../protocol/ledger/scheduling/placement.ts";
import { fastSigner } from "../../src/node/identity/index.ts";
import { secretKeyFor } from "./keys.ts";
import { hashIn } from "../../protocol/ledger/forks.ts";
import { signSubmission } from "../../protocol/model/submission-header.ts";
import { nextFindings } from "../../protocol/ledger/facts/finalizing.ts";
import { findings, FINDINGS_KIND, stamp, STAMP_KIND } from "../../protocol/model/messages/facts.ts";
import { orderOn } from "./entries.ts";

export const MADE_STARTS_AT = 1_800_000_000_000;
const PROFILE = hashOf(new TextEncoder().encode("made profile"));
const TRUSTING: Verifier = { verify: () => true };

export interface MadeProblem {
  readonly entry: ProblemEntry;
  readonly key: Uint8Array;
}

export interface MakeOptions {
  readonly participants: number;
  readonly submissions: number;
  /** Receipts of one block; verdicts come in blocks of as many. */
  readonly perBlock: number;
  readonly problems?: readonly MadeProblem[];
  readonly finalize?: boolean;
  readonly manifest?: Partial<Manifest>;
  /** For a node that opens it while it runs. */
  readonly startsAt?: number;
  /** A leader that lies: another cluster than the loads say; another time in the receipts. */
  readonly cluster?: (wanted: number) => number;
  readonly receiptLanguage?: string;
  readonly sourceLogin?: { readonly key: NodeId; readonly signature: Uint8Array };
  readonly receiptAt?: (at: number) => number;
  /** Another verdict than AC, by the number of the submission. */
  readonly verdict?: (index: number) => Verdict;
}

export class ContestLogBuilder {
  readonly writes: StoreWrite[] = [];
  readonly contest: Hash;
  readonly audit: LogAudit;
  readonly #options: MakeOptions;
  readonly #signers = new Map<NodeId, Signer>();
  readonly #sage: Signer;
  readonly #leader: Signer;
  readonly #council: readonly NodeId[];
  #at: number;
  #submitted = 0;
  #lastStamp: Hash | null = null;
  readonly #messages = new Map<Hash, SignedMessage>();

  constructor(options: MakeOptions) {
    this.#options = options;
    this.#at = options.startsAt ?? MADE_STARTS_AT;
    this.#sage = fastSigner(secretKeyFor("made sage"));
    const signers = Array.from({ length: options.participants }, (_, index) =>
      fastSigner(secretKeyFor(`made ${index}`)),
    ).sort((a, b) => (a.id < b.id ? -1 : 1));
    for (const signer of signers) this.#signers.set(signer.id, signer);
    const manifest = this.#manifest();
    const message = signManifest(this.#sage, manifest);
    const contest = contestIdOf(message);
    this.contest = contest;
    const certificate = this.#roster(signers, contest);
    const audit = beginLogAudit(TRUSTING, contest, manifest, new Seats(manifest), certificate);
    if (audit === undefined) throw new Error("the made-up roster is invalid");
    this.audit = audit;
    this.#council = audit.chain.committed.councils[0] ?? [];
    this.#leader = this.#signerOf(this.#council[0] as NodeId);
    this.#put("session/manifest", encodeMessage(message));
    this.#put("session/roster", codec.encode(memberListCertificate, certificate));
    const keys = (options.problems ?? []).map(({ entry, key }) => ({ problem: entry.id, key }));
    if (keys.length > 0) {
      this.#put("session/problem-keys", encodeMessage(this.#sign(this.#sage, "problem-keys", problemKeys, { keys })));
    }
    this.#openTerm();
    this.submit(options.submissions);
    if (options.finalize === true) this.finalize();
  }

  #manifest(): Manifest {
    return plainManifest(this.#sage.id, {
      name: "made contest",
      startsAt: this.#at,
      durationMs: 18_000_000,
      sessionMs: 36_000_000,
      problems: this.#options.problems?.map(({ entry }) => entry) ?? [
        plainProblem("sum", { name: "Sum", pointsMicros: 100_000_000 }),
      ],
      languages: ["cpp", "python3"],
      judgeProfile: PROFILE,
      clusterSize: 5,
      councilSize: 5,
      ...this.#options.manifest,
    });
  }

  #roster(signers: readonly Signer[], contest: Hash): MemberListCertificate {
    const { judgeProfile, protocol } = this.#manifest();
    const value = {
      epoch: 0,
      startsAt: this.#at,
      members: signers.map(({ id }, index) => ({
        id,
        displayName: `team ${index}`,
        role: "participant" as const,
        capabilities: { languages: ["cpp" as const, "python3" as const], judgeProfile, slots: 1 },
        region: "",
      })),
      absent: [],
      reveals: [],
    };
    const encoded = encodeMemberList(value, protocol);
    const body = codec.encode(memberListVote, { epoch: 0, ballot: 0, roster: hashOf(encoded) });
    const { signature } = signMessage(this.#sage, contest as never, MEMBER_LIST_VOTE_KIND, body);
    return { roster: encoded, ballot: 0, votes: [{ sage: this.#sage.id, signature }] };
  }

  #openTerm(): void {
    const { head } = this.audit.chain.committed;
    const certificate = this.#certificate(null, this.#leader.id, this.#council, head);
    const clusters = mapOf(this.audit.ledger.maps, 0)?.map.clusters ?? [];
    const leaders = clusters.map((members, cluster): LogEntry => {
      const leader = members[0] as NodeId;
      return { type: "cluster-leader", certificate: this.#certificate(cluster, leader, members, null) };
    });
    this.#commit([{ type: "term", certificate, council: this.#council }, ...leaders]);
  }

  #certificate(
    cluster: number | null,
    leader: NodeId,
    voters: readonly NodeId[],
    head: LeaderCertificate["votes"][number]["head"],
  ): LeaderCertificate {
    const body = { cluster, session: 0, round: 0, candidate: leader, head };
    const votes = voters.slice(0, majorityOf(voters.length)).map((voter) => {
      const { signature } = this.#sign(this.#signerOf(voter), VOTE_KIND, vote, body);
      return { voter, head, signature };
    });
    return { cluster, session: 0, round: 0, leader, votes };
  }

  /** The time of the last block, or of the next one. */
  get at(): number {
    return this.#at;
  }

  pass(ms: number): void {
    this.#at += ms;
  }

  submit(count: number): void {
    const { perBlock } = this.#options;
    const end = this.#submitted + count;
    for (let from = this.#submitted; from < end; from += perBlock) {
      const batch = Array.from({ length: Math.min(perBlock, end - from) }, (_, index) =>
        this.#submission(from + index),
      );
      this.#at += 200;
      this.#receive(batch);
      this.#at += 800;
      this.#settle(batch, from);
    }
    this.#submitted = end;
  }

  /** What a rejudging put back into the queue; `verdict` by the order of their receipts. */
  judgeAgain(verdict: (index: number) => Verdict): void {
    const { ledger } = this.audit;
    const waiting = [...ledger.pending.values()];
    const undo: (() => void)[] = [];
    const entries = waiting.map((submission): LogEntry => {
      const { id, assignments } = submission;
      const cluster = placeTask(ledger, submission, this.#at) ?? 0;
      undo.push(planAssigned(ledger.scheduler, id, cluster, costOf(ledger, submission)));
      return { type: "assignment", submission: id, attempt: assignments.length + 1, session: 0, cluster };
    });
    for (const step of undo.reverse()) step();
    this.#commit(entries);
    this.#at += 800;
    const messages = waiting.map(({ id }) => this.#messages.get(id) as SignedMessage);
    this.#settle(messages, 0, verdict);
  }

  /** By the first participant; what it says is sealed. */
  ask(problem: string | null): Hash {
    const [signer] = this.#signers.values();
    const nonce = new TextEncoder().encode(`${this.#at}`.padStart(16, "0"));
    const content = { type: "sealed", box: new Uint8Array(40) } as const;
    const body = { nonce, at: this.#at, problem, content, again: null };
    const message = this.#sign(signer as Signer, QUESTION_KIND, question, body);
    this.#at += 10;
    this.#commit([{ type: "question", message }]);
    return requestIdOf(message);
  }

  #submission(index: number): SignedMessage {
    const signers = [...this.#signers.values()];
    const signer = signers[index % signers.length] as Signer;
    const { problems } = this.audit.ledger.basis.manifest;
    const problem = problems[index % problems.length]?.id ?? "";
    const source = new TextEncoder().encode(`print(${index})\n`.repeat(20));
    const nonce = new TextEncoder().encode(`${index}`.padStart(16, "0"));
    const body = {
      problem,
      language: "python3",
      filename: "main.py",
      source,
      companions: [],
      nonce,
      at: this.#at,
      ...(this.#options.sourceLogin && { login: this.#options.sourceLogin }),
    } as const;
    const { manifest, contest } = this.audit.ledger.basis;
    if (supports(manifest, "facts")) return signSubmission({ signer, contest, manifest }, body).message;
    return this.#sign(signer, SUBMISSION_KIND, submission, body);
  }

  #receive(batch: readonly SignedMessage[]): void {
    const { ledger } = this.audit;
    const { scheduler } = ledger;
    const undo: (() => void)[] = [];
    const entries: LogEntry[] = [];
    for (const message of batch) {
      const id = submissionIdOf(message);
      const body = codec.decode(submission, message.body, 1_000_000);
      if (body === undefined) throw new Error("malformed");
      const { problem, language, source, header } = body;
      entries.push({
        type: "receipt",
        submission: id,
        submitter: message.signer,
        problem,
        language: (this.#options.receiptLanguage ?? language) as typeof language,
        at: this.#options.receiptAt?.(this.#at) ?? this.#at,
        sourceBytes: source.length,
        ...(header && { header }),
      });
      const wanted = placeTask(ledger, { submitter: message.signer, language }, this.#at);
      if (wanted === undefined) throw new Error("no cluster");
      const cluster = this.#options.cluster?.(wanted) ?? wanted;
      undo.push(planAssigned(scheduler, id, cluster, costOf(ledger, { problem, language })));
      entries.push({ type: "assignment", submission: id, attempt: 1, session: 0, cluster });
      this.#messages.set(id, message);
      this.#put(`session/body/${id}`, encodeMessage(message));
    }
    for (const step of undo.reverse()) step();
    if (supports(ledger.basis.manifest, "facts")) {
      const items = batch.map((message) => ({ fact: submissionIdOf(message), at: this.#at, open: true as const }));
      const message = this.#sign(this.#sage, STAMP_KIND, stamp, { previous: this.#lastStamp, at: this.#at, items });
      this.#lastStamp = requestIdOf(message);
      entries.push({ type: "fact", message });
    }
    this.#commit(entries);
  }

  #settle(batch: readonly SignedMessage[], from: number, verdictOf = this.#options.verdict): void {
    const { ledger } = this.audit;
    const clusters = mapOf(ledger.maps, 0)?.map.clusters ?? [];
    const entries = batch.map((message, index): LogEntry => {
      const id = submissionIdOf(message);
      const assignments = ledger.submissions.get(id)?.assignments ?? [];
      const { cluster } = assignments.at(-1) ?? { cluster: 0 };
      const verdict = verdictOf?.(from + index) ?? "AC";
      const value = {
        submission: id,
        attempt: Math.max(1, assignments.length),
        session: 0,
        cluster,
        verdict,
        scoreMicros: verdict === "AC" ? 1_000_000 : 0,
        groupScoresMicros: [],
        costMax: 1000,
        memoryBytesMax: 1000,
        testsDone: 3,
        witness: null,
        digest: hashOf(new TextEncoder().encode(`${verdict} ${id}`)),
        ...(supports(ledger.basis.manifest, "resultsNameBlock")
          ? { block: hashIn(ledger.history, assignments.at(-1)?.index ?? 0, this.audit.chain.committed.head) as Hash }
          : {}),
      };
      const members = clusters[cluster] ?? [];
      const votes = members
        .filter((member) => member !== message.signer && !ledger.excluded.has(member))
        .slice(0, majorityOf(members.length))
        .map((evaluator) => {
          const { signature } = this.#sign(this.#signerOf(evaluator), RESULT_KIND, statement, value);
          return { evaluator, signature };
        });
      return { type: "verdict", certificate: { statement: value, votes } };
    });
    this.#commit(entries);
  }

  /** The organizer's own key signs an admin command, so no council member is needed. */
  order(action: Action): void {
    const message = this.#sign(this.#sage, ORDER_KIND, order, orderOn(this.audit.ledger, this.#at, action, this.#at));
    this.#at += 10;
    this.#commit([{ type: "order", message }]);
  }

  /** An organizer that lies can sign another scoreboard, or other verdicts than the log has. */
  finalize(otherBoard?: Hash, findingsOf = nextFindings): void {
    const { ledger } = this.audit;
    this.#at = Math.max(this.#at, endOf(ledger.administration.timeline) ?? 0) + 1000;
    const board = otherBoard ?? boardHashOf(signedBoardOf(ledger.standings));
    if (!supports(ledger.basis.manifest, "facts")) return this.order({ type: "finalize", board });
    const parts = findingsOf(ledger, ledger.facts).map((part) => this.#sign(this.#sage, FINDINGS_KIND, findings, part));
    for (const message of parts) this.#commit([{ type: "fact", message }]);
    this.order({ type: "finalize", board, parts: parts.map(requestIdOf), cleared: true });
  }

  #commit(entries: readonly LogEntry[]): void {
    const { head } = this.audit.chain.committed;
    const message = this.#sign(this.#leader, BLOCK_KIND, block, {
      index: head.index + 1,
      term: 0,
      previous: head.hash,
      at: this.#at,
      entries,
    });
    const value = { index: head.index + 1, term: 0, hash: hashOf(message.body) };
    const acks = this.#council.slice(0, majorityOf(this.#council.length)).map((member) => {
      const { signature } = this.#sign(this.#signerOf(member), ACK_KIND, ack, value);
      return { member, signature };
    });
    const body = { blocks: [message], acks };
    const fault = auditCommitted(this.audit, body);
    if (fault !== undefined) throw new Error(`block ${fault.block}: ${fault.code}: ${fault.reason}`);
    this.#put(`session/log/${String(value.index).padStart(10, "0")}`, codec.encode(committed, body));
  }

  #sign<T>(signer: Signer, kind: string, shape: codec.Shape<T>, value: T): SignedMessage {
    return signMessage(signer, this.contest as never, kind, codec.encode(shape, value));
  }

  #signerOf(node: NodeId): Signer {
    return this.#signers.get(node) as Signer;
  }

  #put(key: string, value: Uint8Array): void {
    this.writes.push({ key, value });
  }
}
