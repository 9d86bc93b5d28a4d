/** A contest with an organizer's node in it, and commands that wait for their answers. */
import type {
  AdminCommand,
  AdministrationView,
  LetterBox,
  ParticipantCommand,
  ParticipantReply,
  ParticipantState,
  SubmissionView,
} from "../../../sessions/index.ts";
import { idealKeys } from "../../../sim/index.ts";
import type { Board } from "../../../protocol/contest/index.ts";
import {
  AUTHORITIES_KIND,
  authorities,
  AUTHORITY_KIND,
  authority,
  codec,
  type ContestId,
  contestIdOf,
  type Hash,
  hashOf,
  type JudgeResult,
  type Manifest,
  type NodeId,
  memberList,
  type SignedMessage,
  type Signer,
  signManifest,
  signMessage,
  type Verdict,
} from "../../../protocol/model/index.ts";
import { manifestOf, PROFILE, memberListOf, STARTS_AT } from "../support/contest.ts";
import { TestWorld } from "../support/world.ts";

export interface Machine {
  readonly signer: Signer;
  readonly state: ParticipantState;
  readonly store: ReadonlyMap<string, Uint8Array>;
}

export class AdministeredContest extends TestWorld {
  readonly machines: readonly Machine[];
  /** The organizer's. */
  readonly sage: number;
  /** What evaluators find, by the source's text; undefined: they abstain. */
  judge: (source: string, revision: number) => Verdict | undefined = () => "AC";
  readonly contest: ContestId;
  readonly transfers: SignedMessage[] = [];
  readonly manifest: SignedMessage;
  /** In the member list, without a machine. */
  readonly guests: readonly Signer[];
  readonly keys: ReturnType<typeof idealKeys>;

  /** `strangers`: participants that the member list does not know; they come behind the sage. */
  constructor(size: number, overrides: Partial<Manifest> = {}, strangers = 0, guests = 0) {
    const keys = idealKeys(1);
    const signers = Array.from({ length: size }, (_, index) => keys.signer(index));
    const sage = keys.signer(size);
    const settled = { durationMs: 600_000, organizer: sage.id, sages: [{ id: sage.id, addresses: [] }], ...overrides };
    const manifest = signManifest(sage, manifestOf(settled));
    const withoutMachine = Array.from({ length: guests }, (_, index) => keys.signer(1000 + index));
    const listed = withoutMachine
      .map(({ id }, index) => ({ id, displayName: `guest ${index}` }))
      .sort((a, b) => (a.id < b.id ? -1 : 1));
    const certificate = {
      roster: codec.encode(memberList, { ...memberListOf(signers), ...(guests === 0 ? {} : { guests: listed }) }),
      ballot: 0,
      votes: [{ sage: sage.id, signature: new Uint8Array(64) }],
    };
    const contest = contestIdOf(manifest);
    const late = Array.from({ length: strangers }, (_, index) => keys.signer(size + 1 + index));
    const everybody = [...signers, sage, ...late];
    let nonces = 0;
    super(
      everybody.map((signer, index) => ({
        config: () => ({
          contest,
          signer,
          verifier: keys.verifier,
          seed: BigInt(index + 7),
          // An hour of heartbeats is not what these tests are about.
          timing: { heartbeatMs: 2000, suspectMs: 8000, deadMs: 20_000 },
          secretBytes: (length) => {
            nonces += 1;
            return new TextEncoder().encode(`${nonces}`.padStart(length, "0"));
          },
          letterBox: readableBy(signer.id),
          // Its session machine alone: tests speak for the sage.
          role: signer === sage ? "sage" : "participant",
          displayName: `team ${index}`,
          token: null,
          region: "",
          addresses: [],
          capabilities: { languages: ["cpp"], judgeProfile: PROFILE, slots: 1 },
          sages: [sage.id],
          manifest,
          roster: certificate,
        }),
      })),
      {
        judge: ({ files, revision }) => {
          const verdict = this.judge(new TextDecoder().decode(files[0]?.source), revision);
          return verdict === undefined
            ? { type: "abstained", reason: "test" }
            : { type: "judged", result: resultOf(verdict) };
        },
      },
    );
    this.sage = size;
    this.contest = contest;
    this.manifest = manifest;
    this.guests = withoutMachine;
    this.keys = keys;
    this.startAll();
    this.machines = everybody.map((signer, index) => {
      const { disk } = this.host(index);
      return {
        signer,
        state: this.state(index),
        get store() {
          return new Map(disk.read());
        },
      };
    });
    this.run(STARTS_AT + 2000);
  }

  /** Everything that is answered within `waitMs`. */
  ask(machine: number, command: ParticipantCommand, waitMs = 500): readonly ParticipantReply[] {
    const replies = this.command(machine, command);
    this.wait(waitMs);
    return replies;
  }

  order(wish: AdminCommand, machine = this.sage): ParticipantReply | undefined {
    return this.ask(machine, { type: "order", wish }).at(-1);
  }

  /** `from` transfers the sage's seat to `to`. Only `heardBy` learns of it. */
  passSeat(serial: number, from: number, to: number, heardBy: readonly number[]): SignedMessage {
    const [giver, taker, sage] = [from, to, this.sage].map((index) => (this.machines[index] as Machine).signer);
    if (giver === undefined || taker === undefined || sage === undefined) throw new Error("no such machine");
    const body = { seat: sage.id, serial, to: taker.id, addresses: [], at: this.now, roster: null };
    const transfer = signMessage(giver, this.contest, AUTHORITY_KIND, codec.encode(authority, body));
    this.transfers.push(transfer);
    const told = codec.encode(authorities, { messages: this.transfers });
    const message = signMessage(giver, this.contest, AUTHORITIES_KIND, told);
    for (const machine of heardBy) {
      this.feed(machine, { type: "message-received", at: this.now, from: giver.id, via: "direct", message });
    }
    this.wait(500);
    return transfer;
  }

  submit(machine: number, source: string): Hash {
    const body = { type: "submit", problem: "hello", language: "cpp", filename: "a.cpp" } as const;
    const [reply] = this.ask(machine, { ...body, source: new TextEncoder().encode(source) }, 0);
    if (reply?.type !== "submitted") throw new Error(JSON.stringify(reply));
    return reply.submission;
  }

  submission(machine: number, submission: Hash): SubmissionView {
    const [reply] = this.ask(machine, { type: "submission", submission }, 0);
    if (reply?.type !== "submission") throw new Error(JSON.stringify(reply));
    return reply.submission;
  }

  administration(machine: number = this.sage): AdministrationView {
    const [reply] = this.ask(machine, { type: "life" }, 0);
    if (reply?.type !== "life") throw new Error(JSON.stringify(reply));
    return reply.life;
  }

  board(machine = 0, full = false): Board {
    const [reply] = this.ask(machine, { type: "board", full }, 0);
    if (reply?.type !== "board" || reply.board === null) throw new Error(JSON.stringify(reply));
    return reply.board;
  }
}

function resultOf(verdict: Verdict): JudgeResult {
  return {
    verdict,
    scoreMicros: verdict === "AC" ? 1_000_000 : 0,
    tests: [{ id: "secret/1", verdict, cost: 5, memoryBytes: 1000 }],
    compileLog: "",
    digest: hashOf(new TextEncoder().encode(verdict)),
  };
}

/** A fake encryption that lists its readers in plain text. */
export function readableBy(self: NodeId): LetterBox {
  return {
    seal: (readers, plain) => new TextEncoder().encode(JSON.stringify([readers, new TextDecoder().decode(plain)])),
    open(box) {
      const [readers, plain] = JSON.parse(new TextDecoder().decode(box)) as [readonly NodeId[], string];
      return readers.includes(self) ? new TextEncoder().encode(plain) : undefined;
    },
  };
}
